#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "model/faults/fault-draw.h"

#include <utility>
#include <variant>

namespace ns3::faults
{

namespace
{

/** Keeps its votes from some, in Raft from candidates among them; correct otherwise. */
class VoteWithholdingBehaviour : public ByzantineBehaviour
{
  public:
    VoteWithholdingBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::HALF)
    {
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        return !std::holds_alternative<raft::RequestVoteReply>(message.body);
    }

    bool DeviateTendermint(TendermintMessage& message, uint32_t /* to */) override
    {
        return !std::holds_alternative<TendermintVotes>(message);
    }

    bool DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */) override
    {
        return true;
    }
};

KindDescription
DescribeVoteWithholding()
{
    KindDescription lie =
        DescribeLie(FaultKind::BYZANTINE_VOTE_WITHHOLDING, "byzantine-vote-withholding", {});
    lie.weight = 0.5;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.to = draw.Peers(fault.parameters.node.id);
    };
    return lie;
}

const LieRegistration VOTE_WITHHOLDING(FaultKind::BYZANTINE_VOTE_WITHHOLDING,
                                       LieRegistration::Protocols::ALL,
                                       &MakeLie<VoteWithholdingBehaviour>,
                                       &DescribeVoteWithholding);

} // namespace

} // namespace ns3::faults
