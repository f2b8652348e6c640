// SPDX-License-Identifier: MIT
#ifndef OWN_DIAGNOSIS_H
#define OWN_DIAGNOSIS_H

#include "costs.h"
#include "fitness.h"

#include <optional>

namespace ns3::leadership
{

/**
 * Turns what a majority reports of a server into the Condition that this server tells its peers.
 * A single observer cannot do that: behind a bad link, it finds all peers slow.
 */
class OwnDiagnosis
{
  public:
    /**
     * Called once a period.
     * @param now the time
     * @param report of the majority: `healthy`, `slow` or `pre-failure`
     */
    Condition Review(Nanos now, detection::FailureClass report);

  private:
    std::optional<Nanos> m_reportedAt; //!< the last time; nothing while the server is healthy
    Nanos m_failingUntil{};
};

} // namespace ns3::leadership

#endif /* OWN_DIAGNOSIS_H */
