#include "consensus-topology-builder.h"
#include "model/environment/net/netem-stalls.h"
#include "processes.h"
#include "wan-latencies.h"

#include "ns3/point-to-point-helper.h"
#include "ns3/string.h"

#include <algorithm>

namespace ns3
{

namespace
{

/** From a host to another and back. */
struct PairDelay
{
    Time there;
    Time back;
};

/**
 * Links two hosts, a before b, in the network 10.a.b.0/30. A channel has one delay for both
 * directions; the rest of the slower one is the queue disc's.
 * @param outages of the path, null for none
 */
void
LinkPair(ConsensusTopologyBuilder& builder,
         DataRate rate,
         uint32_t a,
         uint32_t b,
         PairDelay delay,
         Ptr<NetemProcess> outages)
{
    const TopologyOptions& options = builder.Options();
    const Time common = std::min(delay.there, delay.back);
    builder.NotePathLatency(std::max(delay.there, delay.back));
    PointToPointHelper links;
    links.SetDeviceAttribute("DataRate", DataRateValue(rate));
    links.SetChannelAttribute("Delay", TimeValue(common));
    links.SetQueue("ns3::DropTailQueue<Packet>", "MaxSize", StringValue(DEVICE_QUEUE_SIZE));
    const NetDeviceContainer link = links.Install(builder.Host(a), builder.Host(b));

    const uint32_t network = Ipv4Address("10.0.0.0").Get() + (a << 16) + (b << 8);
    const Ipv4Address addressOfA(network + 1);
    const Ipv4Address addressOfB(network + 2);
    const Ipv4Mask mask("255.255.255.252");
    const auto attach = [&](uint32_t from,
                            uint32_t to,
                            Ptr<NetDevice> device,
                            Ipv4Address own,
                            Ipv4Address others,
                            Time extra) {
        Ptr<NetemQueueDisc> disc = builder.AddHostDevice(from, device, own, mask);
        builder.Reach(from, to, others, disc);
        if (!extra.IsZero())
        {
            NetemParameters slower = options.impairment;
            slower.delay += extra;
            disc->SetRule(NetemQueueDisc::TOPOLOGY, others, slower);
        }
        if (outages)
        {
            disc->AddProcess(others, outages);
        }
    };
    attach(a, b, link.Get(0), addressOfA, addressOfB, delay.there - common);
    attach(b, a, link.Get(1), addressOfB, addressOfA, delay.back - common);
}

/**
 * Links every server with every host behind it, so that clients reach all servers.
 * @param outagesOf a path, null for none
 */
template <typename DelayOf, typename OutagesOf>
void
LinkServersWithAll(ConsensusTopologyBuilder& builder,
                   DataRate rate,
                   DelayOf delayOf,
                   OutagesOf outagesOf)
{
    for (uint32_t a = 1; a <= builder.Options().servers; ++a)
    {
        for (uint32_t b = a + 1; b <= builder.HostCount(); ++b)
        {
            LinkPair(builder, rate, a, b, {delayOf(a, b), delayOf(b, a)}, outagesOf(a, b));
        }
    }
}

const Time WITHIN_REGION = MicroSeconds(500);
const Time BESIDE_SERVER = MicroSeconds(250);

} // namespace

void
BuildMesh(ConsensusTopologyBuilder& builder)
{
    const DataRate rate = builder.LinkRate({1e9, 1e8, 1e10});
    Time delay = builder.LinkDelay({1, 0.1, 10});
    LinkServersWithAll(
        builder,
        rate,
        [delay](uint32_t, uint32_t) { return delay; },
        [](uint32_t, uint32_t) { return nullptr; });
}

void
BuildWan(ConsensusTopologyBuilder& builder)
{
    const DataRate rate = builder.LinkRate({1e9, 1e8, 1e10});
    const std::string& name = builder.Options().name; // wan, or wan:REGION,...
    const std::size_t colon = name.find(':');
    const std::vector<uint32_t> regions = colon == std::string::npos
                                              ? builder.Draw().Places(WAN_REGIONS)
                                              : ReadWanRegions(name.substr(colon + 1));
    const uint32_t servers = builder.Options().servers;
    // A client stands beside a server, clients one after the other beside server 1, 2, ...
    const auto site = [servers](uint32_t host) {
        return host <= servers ? host : (host - servers - 1) % std::max(servers, 1U) + 1;
    };
    const auto region = [&](uint32_t host) { return regions[(site(host) - 1) % regions.size()]; };
    // A guess: that a path between regions is lost for a time, rarely, until routes have changed.
    NetemStallsParameters outages;
    outages.meanGap = builder.Draw().Milliseconds("outage_gap", {8.64e7, 1e7, 3e8});
    outages.shortest = Seconds(1);
    outages.longest = Seconds(30);
    outages.tail = 1.0;
    outages.lost = 1.0;
    LinkServersWithAll(
        builder,
        rate,
        [&](uint32_t from, uint32_t to) {
            if (site(from) == site(to))
            {
                return BESIDE_SERVER;
            }
            return region(from) == region(to) ? WITHIN_REGION : WanDelay(region(from), region(to));
        },
        [&](uint32_t from, uint32_t to) -> Ptr<NetemProcess> {
            return region(from) == region(to) ? nullptr : Make<NetemStalls>(builder, outages);
        });
    for (uint32_t host = 1; host <= builder.HostCount(); ++host)
    {
        builder.Describe(host, WanRegionName(region(host)));
    }
}

} // namespace ns3
