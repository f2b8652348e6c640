// SPDX-License-Identifier: MIT
#include "bottleneck-queue.h"

#include "consensus-topology-draw.h"

#include "ns3/boolean.h"
#include "ns3/cobalt-queue-disc.h"
#include "ns3/node.h"
#include "ns3/pie-queue-disc.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/queue.h"
#include "ns3/red-queue-disc.h"
#include "ns3/string.h"
#include "ns3/tbf-queue-disc.h"
#include "ns3/traffic-control-layer.h"

#include <cstdlib>
#include <stdexcept>

namespace ns3
{

namespace
{

/// Fixed, so that the choice of a disc leaves all other streams as they are.
constexpr int64_t QUEUE_DISC_STREAMS = TopologyDraw::STREAM + 2000;

/** QueueDisc has no AssignStreams(). @return the number of streams used */
template <typename Disc>
int64_t
AssignStreamsIf(Ptr<QueueDisc> disc, int64_t stream)
{
    const auto random = DynamicCast<Disc>(disc);
    return random ? random->AssignStreams(stream) : 0;
}

/** Refuses what makes ns-3 crash, hang or drop all packets. */
void
CheckQueueDisc(const QueueDisc& disc)
{
    const std::string name = "queue disc " + disc.GetInstanceTypeId().GetName();
    if (disc.GetWakeMode() == QueueDisc::WAKE_CHILD)
    {
        throw std::invalid_argument(name + " needs a device with several queues, but the "
                                           "bottleneck has one");
    }
    const auto* bucket = dynamic_cast<const TbfQueueDisc*>(&disc); // its attribute has no getter
    if (bucket && bucket->GetRate().GetBitRate() == 0)
    {
        throw std::invalid_argument(name + ": expected Rate above 0");
    }
    BooleanValue usesL4s;
    TimeValue threshold;
    if (disc.GetAttributeFailSafe("UseL4s", usesL4s) && usesL4s.Get() &&
        disc.GetAttributeFailSafe("CeThreshold", threshold) && threshold.Get() == Time::Max())
    {
        throw std::invalid_argument(name + ": with UseL4s, expected CeThreshold, as 1ms");
    }
    for (const std::string attribute : {"MaxSize", "Flows", "SetWays", "Tupdate"})
    {
        StringValue value;
        if (disc.GetAttributeFailSafe(attribute, value) && std::atof(value.Get().c_str()) == 0)
        {
            // A disc that counts only packets ignores a size in bytes, which leaves it at 0.
            throw std::invalid_argument(name + ": expected " + attribute + " above 0" +
                                        (attribute == "MaxSize" ? " in packets, as 100p" : ""));
        }
    }
}

} // namespace

void
InstallQueueDiscs(const NetDeviceContainer& devices, const ObjectFactory& factory)
{
    int64_t stream = QUEUE_DISC_STREAMS;
    for (auto device = devices.Begin(); device != devices.End(); ++device)
    {
        const auto disc = factory.Create<QueueDisc>();
        CheckQueueDisc(*disc);
        stream += AssignStreamsIf<RedQueueDisc>(disc, stream);
        stream += AssignStreamsIf<PieQueueDisc>(disc, stream);
        stream += AssignStreamsIf<CobaltQueueDisc>(disc, stream);
        DynamicCast<PointToPointNetDevice>(*device)->GetQueue()->SetMaxSize(QueueSize("1p"));
        (*device)->GetNode()->GetObject<TrafficControlLayer>()->SetRootQueueDiscOnDevice(*device,
                                                                                         disc);
    }
}

} // namespace ns3
