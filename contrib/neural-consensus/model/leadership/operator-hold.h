// SPDX-License-Identifier: MIT
#ifndef OPERATOR_HOLD_H
#define OPERATOR_HOLD_H

#include "cluster-estimate.h"

#include <optional>

namespace ns3::leadership
{

/** Keeps a leader that the operator has chosen from leaving for a better server. Pure. */
class OperatorHold
{
  public:
    /** Within this time, a transfer has succeeded or failed. */
    static constexpr Nanos TRANSFER_TIME = std::chrono::seconds(3);

    /** The operator has asked this server to lead. */
    void Begin(Nanos now);

    /** Call it once a period. @return why the hold ends now; null if it goes on, or there is none
     */
    const char* Review(const ClusterEstimate& estimate, Nanos now);

    bool Holds() const;

  private:
    std::optional<Nanos> m_since;
};

} // namespace ns3::leadership

#endif /* OPERATOR_HOLD_H */
