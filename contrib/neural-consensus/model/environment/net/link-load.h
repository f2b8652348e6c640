// SPDX-License-Identifier: MIT
#ifndef LINK_LOAD_H
#define LINK_LOAD_H

#include "ns3/nstime.h"

#include <algorithm>
#include <cstdint>

namespace ns3
{

/** Tells at little cost whether a link has lately sent for over a quarter of the time. */
class LinkLoad
{
  public:
    /** A frame begins now, and occupies the link for `sending`. */
    void Add(Time now, Time sending)
    {
        // The backlog that a link with a quarter of the rate would have.
        m_idleAt = std::min(std::max(m_idleAt, now.GetNanoSeconds()) + 4 * sending.GetNanoSeconds(),
                            now.GetNanoSeconds() + LONGEST_BACKLOG_NS);
        m_isLoaded = m_idleAt - now.GetNanoSeconds() > BACKLOG_OF_LOAD_NS;
    }

    /** @return the answer at the last frame */
    bool IsLoaded() const
    {
        return m_isLoaded;
    }

  private:
    static constexpr int64_t BACKLOG_OF_LOAD_NS = 20'000'000;
    static constexpr int64_t LONGEST_BACKLOG_NS = 1'000'000'000;

    int64_t m_idleAt{0};
    bool m_isLoaded{false};
};

} // namespace ns3

#endif /* LINK_LOAD_H */
