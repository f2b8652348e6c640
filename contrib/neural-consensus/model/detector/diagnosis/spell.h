// SPDX-License-Identifier: MIT
#ifndef SPELL_H
#define SPELL_H

#include "cluster-view.h"

namespace ns3::neural
{

/** A time in which observers report one finding, with its short breaks closed. */
class Spell
{
  public:
    /**
     * @param now the time of this step
     * @param since when the present run of the finding has begun; nothing if it does not hold
     */
    void Take(Nanos now, std::optional<Nanos> since);

    /** @return whether the finding held at the last step */
    bool Holds() const;
    /** @return whether the spell goes on, and is more than flickers */
    bool IsConfirmed() const;
    /** @return from its first report to its last one */
    TimeSpan Span() const;

  private:
    TimeSpan m_span;
    std::optional<Nanos> m_steadySince;
    bool m_goesOn{false};
    bool m_isConfirmed{false};
};

} // namespace ns3::neural

#endif /* SPELL_H */
