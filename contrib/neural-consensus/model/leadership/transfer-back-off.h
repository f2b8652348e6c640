// SPDX-License-Identifier: MIT
#ifndef TRANSFER_BACK_OFF_H
#define TRANSFER_BACK_OFF_H

#include "recurring-reason.h"
#include "transfer-rule.h"

#include <cstdint>
#include <map>

namespace ns3::leadership
{

/** Delays a leader's transfers for a motive that keeps coming back, unless clients need them. */
class TransferBackOff
{
  public:
    /** @param period of the heartbeats */
    explicit TransferBackOff(Nanos period);

    /** Takes the advice of each period. @return that advice, or the advice to stay for now */
    Advice Restrain(const Advice& advice, const ClusterEstimate& estimate, Nanos now);

    /** Called once a period. Transfers of peers count, too, or each server would have its turn. */
    void WatchLeaders(const ClusterEstimate& estimate, Nanos now);

    /** The server has begun a transfer. */
    void OnTransfer(Motive motive, Nanos now);

    /** @return the Fitness::motive to tell the peers; DOWNTIME without a recent transfer */
    Motive RecentMotive(Nanos now) const;

  private:
    void CountMove(Motive motive, Nanos now);

    RecurringReason m_lostClients;
    RecurringReason m_latency;
    //! The terms in which peers have claimed to lead, until their moves are counted
    std::map<uint32_t, uint64_t> m_terms;
    Motive m_motive{Motive::DOWNTIME}; //!< of the last own transfer
    Nanos m_transferredAt{};
    Nanos m_toldFor; //!< how long heartbeats carry that motive
};

} // namespace ns3::leadership

#endif /* TRANSFER_BACK_OFF_H */
