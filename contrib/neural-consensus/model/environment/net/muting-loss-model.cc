// SPDX-License-Identifier: MIT
#include "muting-loss-model.h"

#include "ns3/channel.h"
#include "ns3/node.h"
#include "ns3/pointer.h"

namespace ns3
{

TypeId
MutingLossModel::GetTypeId()
{
    static TypeId tid = TypeId("ns3::MutingLossModel")
                            .SetParent<PropagationLossModel>()
                            .SetGroupName("NeuralConsensus");
    return tid;
}

Ptr<MutingLossModel>
MutingLossModel::AppendFor(Ptr<NetDevice> device, Ptr<Channel> channel, bool canLowerPower)
{
    PointerValue first;
    if (!channel || !channel->GetAttributeFailSafe("PropagationLossModel", first) ||
        !first.Get<PropagationLossModel>())
    {
        return nullptr;
    }
    Ptr<PropagationLossModel> last = first.Get<PropagationLossModel>();
    while (last->GetNext())
    {
        canLowerPower = canLowerPower && !DynamicCast<FixedRssLossModel>(last);
        last = last->GetNext();
    }
    if (canLowerPower && !DynamicCast<FixedRssLossModel>(last))
    {
        return nullptr;
    }
    const auto model = CreateObject<MutingLossModel>();
    model->m_radio = PeekPointer(device->GetNode()->GetObject<MobilityModel>());
    last->SetNext(model);
    return model;
}

void
MutingLossModel::SetMuted(bool muted)
{
    m_muted = muted;
}

double
MutingLossModel::DoCalcRxPower(double txPowerDbm,
                               Ptr<MobilityModel> sender,
                               Ptr<MobilityModel> /* receiver */) const
{
    return m_muted && PeekPointer(sender) == m_radio ? NO_POWER_DBM : txPowerDbm;
}

int64_t
MutingLossModel::DoAssignStreams(int64_t /* stream */)
{
    return 0;
}

} // namespace ns3
