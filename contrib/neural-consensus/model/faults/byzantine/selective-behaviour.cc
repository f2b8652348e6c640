#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "model/consensus/server/protocol-interceptor.h"
#include "model/faults/fault-draw.h"

#include <utility>

namespace ns3::faults
{

namespace
{

/** Silent towards some, normal to the others. */
class SelectiveBehaviour : public ByzantineBehaviour, public ProtocolInterceptor
{
  public:
    SelectiveBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::HALF)
    {
    }

    bool OnProtocolMessage(std::string& /* message */, uint32_t to) override
    {
        const bool withholds = IsDue(to);
        if (withholds)
        {
            Report(to, true, 0);
        }
        return !withholds;
    }

  protected:
    bool DeviateMessage(raft::Message& /* message */) override
    {
        return false;
    }

    bool DeviateTendermint(TendermintMessage& /* message */, uint32_t /* to */) override
    {
        return false;
    }

    bool DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */) override
    {
        return false;
    }
};

KindDescription
DescribeSelective()
{
    KindDescription lie = DescribeLie(FaultKind::BYZANTINE_SELECTIVE, "byzantine-selective", {});
    lie.weight = 2;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.to = draw.Peers(fault.parameters.node.id);
        fault.parameters.share = draw.Between(0.3, 1);
    };
    return lie;
}

const LieRegistration SELECTIVE(FaultKind::BYZANTINE_SELECTIVE,
                                LieRegistration::Protocols::ALL,
                                &MakeLie<SelectiveBehaviour>,
                                &DescribeSelective);

} // namespace

} // namespace ns3::faults
