#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "distortion.h"
#include "model/faults/fault-draw.h"
#include "tendermint-second-story.h"

#include <cmath>
#include <utility>

namespace ns3::faults
{

namespace
{

/** Tells one half of the others one thing and the other half another. */
class EquivocatingBehaviour : public ByzantineBehaviour
{
  public:
    EquivocatingBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::BOTH_HALVES),
          m_secondStory(GetContext().self)
    {
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        DistortMessage(message, VersionFor(message.to));
        return true;
    }

    bool DeviateTendermint(TendermintMessage& message, uint32_t to) override
    {
        return IsTarget(to) || m_secondStory.Tell(message);
    }

    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t to) override
    {
        DistortHeartbeat(header, VersionFor(to));
        return true;
    }

  private:
    /** The targets hear that it is ahead, the others that it is behind. */
    Distortion VersionFor(uint32_t to) const
    {
        const auto size = static_cast<int64_t>(GetParameters().magnitude);
        Distortion distortion;
        distortion.entries = IsTarget(to) ? size : -size;
        distortion.vote = IsTarget(to) ? Distortion::Vote::GRANTED : Distortion::Vote::REFUSED;
        distortion.otherCommands = !IsTarget(to);
        return distortion;
    }

    TendermintSecondStory m_secondStory;
};

KindDescription
DescribeEquivocating()
{
    KindDescription lie =
        DescribeLie(FaultKind::BYZANTINE_EQUIVOCATING, "byzantine-equivocating", {keys::MAGNITUDE});
    lie.defaults.magnitude = 50;
    lie.weight = 2;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.share = draw.Between(0.3, 1);
        fault.parameters.magnitude = std::llround(draw.LogBetween(5, 500));
    };
    return lie;
}

const LieRegistration EQUIVOCATING(FaultKind::BYZANTINE_EQUIVOCATING,
                                   LieRegistration::Protocols::ALL,
                                   &MakeLie<EquivocatingBehaviour>,
                                   &DescribeEquivocating);

} // namespace

} // namespace ns3::faults
