#ifndef TENDERMINT_TWIN_BEHAVIOUR_H
#define TENDERMINT_TWIN_BEHAVIOUR_H

#include "byzantine-behaviour.h"

#include "ns3/deadline-timer.h"
#include "ns3/event-id.h"
#include "ns3/tendermint-block-pool.h"
#include "ns3/tendermint-core.h"

#include <cstdint>
#include <deque>
#include <memory>

namespace ns3
{
class TendermintApplication;
} // namespace ns3

namespace ns3::faults
{

/**
 * Two validators with one key, as where a spare comes to life beside the one that it was to replace
 * (Bano et al., "Twins: BFT Systems Made Robust", 2020). When the fault starts, the second one
 * begins from what the first has on stable storage. Both hear everything; the targets hear the
 * second alone, the others the first. Each is correct in itself: they differ, and so vote twice,
 * from the first block on that they propose.
 *
 * They share processor and clock, so that what befalls the host befalls both. The second one's disk
 * takes no time, its blocks have no commands, and it helps nobody who lacks something.
 */
class TendermintTwinBehaviour : public ByzantineBehaviour
{
  public:
    TendermintTwinBehaviour(const FaultParameters& parameters, ByzantineContext context);
    ~TendermintTwinBehaviour() override;

    bool OnTendermintArrival(const TendermintMessage& message, uint32_t from) override;

  protected:
    bool DeviateMessage(raft::Message& message) override;
    bool DeviateTendermint(TendermintMessage& message, uint32_t to) override;
    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t to) override;

  private:
    using Happening = decltype(tendermint::Event::what);

    void OnLife(uint32_t server, bool up);
    void Wake();
    void Step(Happening happening);
    void CarryOut(const tendermint::Update& update);
    void Say(tendermint::Message message);
    void Send(const TendermintMessage& message);

    Ptr<TendermintApplication> m_first;
    Ptr<NodeClock> m_clock;
    DeadlineTimer m_timer;
    EventId m_wake;
    bool m_cloned{false};                               //!< m_durable is the second one's own
    tendermint::DurableState m_durable;                 //!< survives a crash
    std::unique_ptr<tendermint::TendermintCore> m_core; //!< null while the process is down
    TendermintBlockPool m_blocks;
    std::deque<Happening> m_work; //!< not yet stepped
    bool m_stepping{false};       //!< inside Step()
};

} // namespace ns3::faults

#endif /* TENDERMINT_TWIN_BEHAVIOUR_H */
