#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "model/faults/fault-draw.h"

#include "ns3/heartbeat-header.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <random>
#include <utility>

namespace ns3::faults
{

namespace
{

/**
 * Claims terms that nobody stood for: in steps, as a server does that keeps losing elections. Each
 * step makes a leader that hears of it step down, for no pre-vote stands before an answer.
 */
class TermInflationBehaviour : public ByzantineBehaviour
{
  public:
    TermInflationBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL),
          m_schedule(static_cast<uint64_t>(Uniform() * 0x1p53))
    {
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        message.term = Inflate(message.term);
        return true;
    }

    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t /* to */) override
    {
        detection::PeerStatus status = header.GetStatus();
        status.attempt = Inflate(status.attempt);
        header.SetStatus(status);
        return true;
    }

  private:
    /** @return the term claimed now, at least the true one */
    raft::Term Inflate(raft::Term term)
    {
        while (Elapsed() >= m_nextStep)
        {
            const auto most = static_cast<double>(GetParameters().magnitude);
            m_claim = std::max(m_claim, term) + 1 + static_cast<raft::Term>(Draw() * most);
            const double wait = -std::log1p(-Draw());
            m_nextStep +=
                Nanos(std::llround(wait * static_cast<double>(GetParameters().period.count())));
        }
        return std::max(m_claim, term);
    }

    /** @return uniform in [0, 1), from draws of the steps' own: messages draw from the others */
    double Draw()
    {
        return static_cast<double>(m_schedule() >> 11) * 0x1p-53;
    }

    std::mt19937_64 m_schedule; //!< so that the times of steps don't depend on traffic
    raft::Term m_claim{0};      //!< never falls
    Nanos m_nextStep{};         //!< after the fault's start
};

KindDescription
DescribeTermInflation()
{
    KindDescription lie = DescribeLie(FaultKind::BYZANTINE_TERM_INFLATION,
                                      "byzantine-term-inflation",
                                      {keys::MAGNITUDE, keys::PERIOD});
    lie.defaults.magnitude = 2;
    lie.defaults.period = std::chrono::seconds(2);
    lie.weight = 1;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.magnitude = 1 + draw.Pick(5);
        fault.parameters.period = draw.Length(0.5, 5);
    };
    return lie;
}

const LieRegistration TERM_INFLATION(FaultKind::BYZANTINE_TERM_INFLATION,
                                     LieRegistration::Protocols::RAFT,
                                     &MakeLie<TermInflationBehaviour>,
                                     &DescribeTermInflation);

} // namespace

} // namespace ns3::faults
