// SPDX-License-Identifier: MIT
#include "congestion-watch.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/node-addresses.h"
#include "model/environment/net/queue-waits.h"
#include "programs/judge/natural-silences.h"

#include "ns3/channel.h"
#include "ns3/names.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

using faults::Nanos;
using judge::TimeSet;

/** A path takes part in a congestion while its slow packets are at most so far apart. */
constexpr std::chrono::seconds LONGEST_LULL{1};

/** @return by how much a wait is too long; not above 0 if it is harmless */
Nanos
ExcessOf(Nanos wait, Time delayWithoutQueue)
{
    return wait - std::max<Nanos>(judge::HARMLESS_WAIT, ToNanos(delayWithoutQueue));
}

/** @return the congested times of a processor, but not the backlog that a hindrance has left */
TimeSet
CongestedByLoad(const TimeSet& overdue, const TimeSet& hindered)
{
    const TimeSet aftermath = hindered.Widened({}, LONGEST_LULL);
    const TimeSet congested = judge::CongestedTimes(overdue).Without(hindered);
    TimeSet byLoad;
    for (const neural::TimeSpan span : congested.Spans())
    {
        if (!aftermath.Contains(span.start) && span.Length() >= LONGEST_LULL)
        {
            byLoad.Add(span);
        }
    }
    return byLoad;
}

/** @return when faults and pauses have kept a server's processor from its work */
TimeSet
WhenHindered(uint32_t server,
             const faults::FaultLog& log,
             const std::vector<faults::PauseSpan>& stalls,
             Nanos end)
{
    static const std::set<std::string> ofProcessor{"cpu", "pause", "heap", "queue"};
    TimeSet hindered;
    for (const faults::SymptomSpan& symptom : log.symptoms)
    {
        if (symptom.node == server && ofProcessor.count(symptom.subtype) > 0)
        {
            hindered.Add(judge::Until(end, symptom.span));
        }
    }
    for (const std::vector<faults::PauseSpan>* pauses : {&log.pauses, &stalls})
    {
        for (const auto& [span, paused] : *pauses)
        {
            if (paused == server)
            {
                hindered.Add(judge::Until(end, span));
            }
        }
    }
    return hindered;
}

} // namespace

/** The waits in one queue that were too long. */
struct LongWaits
{
    TimeSet overdue;
    std::map<int64_t, Nanos> longest; //!< by the second of their end

    /** The queue was overdue in `span`, which ends with this wait. */
    void Add(neural::TimeSpan span, Nanos wait)
    {
        overdue.Add(span);
        Nanos& ofSecond = longest[span.end / std::chrono::seconds(1)];
        ofSecond = std::max(ofSecond, wait);
    }

    Nanos LongestIn(const TimeSet& times) const
    {
        Nanos found{};
        for (const auto& [second, wait] : longest)
        {
            const std::chrono::seconds start(second);
            found = times.Overlaps({start, start + std::chrono::seconds(1)}) ? std::max(found, wait)
                                                                             : found;
        }
        return found;
    }
};

/** What is known of the queue of one device. */
struct LinkQueue
{
    std::string place;
    DataRate rate; //!< 0 if it is unknown
    Time delay;
    LongWaits waits;
    std::map<neural::Path, TimeSet> paths; //!< from the first to the last of a row of long waits
    uint64_t bytes{0};
    uint64_t heartbeatBytes{0};
};

class CongestionWatch::Waits
{
  public:
    void TakeOfLink(const QueueWait& packet);

    std::map<uint32_t, std::string> nodeNames; //!< by the node's id
    std::map<Address, uint32_t> servers;
    std::set<uint16_t> heartbeatPorts;
    std::map<std::pair<uint32_t, uint32_t>, LinkQueue> links; //!< by node and device
    std::map<uint32_t, LongWaits> processors;                 //!< by server

  private:
    LinkQueue& QueueOf(const NetDevice& device);
    std::string NameOf(Ptr<Node> node) const;
};

std::string
CongestionWatch::Waits::NameOf(Ptr<Node> node) const
{
    const auto known = nodeNames.find(node->GetId());
    const std::string name = known != nodeNames.end() ? known->second : Names::FindName(node);
    return name.empty() ? "node " + std::to_string(node->GetId()) : name;
}

LinkQueue&
CongestionWatch::Waits::QueueOf(const NetDevice& device)
{
    const auto [entry, isNew] = links.try_emplace({device.GetNode()->GetId(), device.GetIfIndex()});
    LinkQueue& queue = entry->second;
    if (!isNew)
    {
        return queue;
    }
    queue.place = "the link from " + NameOf(device.GetNode());
    DataRateValue rate(0);
    TimeValue delay;
    if (const Ptr<Channel> channel = device.GetChannel())
    {
        channel->GetAttributeFailSafe("DataRate", rate); // of a bus
        channel->GetAttributeFailSafe("Delay", delay);
        if (channel->GetNDevices() == 2)
        {
            const std::size_t peer = PeekPointer(channel->GetDevice(0)) == &device ? 1 : 0;
            queue.place += " to " + NameOf(channel->GetDevice(peer)->GetNode());
        }
    }
    device.GetAttributeFailSafe("DataRate", rate);
    queue.rate = rate.Get();
    queue.delay = delay.Get();
    return queue;
}

void
CongestionWatch::Waits::TakeOfLink(const QueueWait& packet)
{
    LinkQueue& queue = QueueOf(*packet.device);
    const Time sending =
        queue.rate.GetBitRate() > 0 ? queue.rate.CalculateBytesTxTime(packet.bytes) : Time(0);
    const Nanos excess = ExcessOf(ToNanos(packet.wait), queue.delay + sending);
    if (excess <= Nanos{})
    {
        return;
    }
    const Nanos now = ToNanos(Simulator::Now());
    queue.waits.Add({now - excess, now}, ToNanos(packet.wait));
    queue.bytes += packet.bytes;
    const auto from = servers.find(packet.source);
    const auto to = servers.find(packet.destination);
    if (from == servers.end() || to == servers.end())
    {
        return;
    }
    queue.heartbeatBytes += heartbeatPorts.count(packet.port) > 0 ? packet.bytes : 0;
    TimeSet& slow = queue.paths[{from->second, to->second}];
    const Nanos arrival = now - ToNanos(packet.wait);
    const bool goesOn = !slow.IsEmpty() && arrival - slow.Hull().end <= LONGEST_LULL;
    slow.Add({goesOn ? std::min(arrival, slow.Hull().end) : arrival, now});
}

CongestionWatch::CongestionWatch(const ConsensusTopology& topology,
                                 const ClusterObservation& observation)
    : m_waits(std::make_shared<Waits>())
{
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        const bool isServer = host <= topology.Servers().GetN();
        m_waits->nodeNames[topology.Host(host)->GetId()] =
            (isServer ? "server " : "client ") + std::to_string(host);
        for (const NodeAddress& own : AddressesOf(topology.Host(host)))
        {
            if (isServer)
            {
                m_waits->servers[own.address] = host;
            }
        }
    }
    const NodeContainer& relays = topology.Infrastructure();
    for (uint32_t i = 0; i < relays.GetN(); ++i)
    {
        const std::string kind = relays.Get(i)->GetObject<Ipv4>() ? "router" : "switch";
        m_waits->nodeNames[relays.Get(i)->GetId()] =
            relays.GetN() == 1 ? "the " + kind : kind + " " + std::to_string(i + 1);
    }
    for (const auto& [attribute, port] : observation.Ports())
    {
        m_waits->heartbeatPorts.insert(port);
    }
    WatchQueueWaits(ToTime(judge::HARMLESS_WAIT),
                    [waits = m_waits](const QueueWait& packet) { waits->TakeOfLink(packet); });
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        TimeValue cost;
        NodeCpu::Of(monitor->GetNode())->GetAttribute("MessageCost", cost);
        // Heartbeats are samples of the queue, and each stands for the time since the last one.
        const auto take = [waits = m_waits,
                           server = HostIdOf(monitor->GetNode()),
                           cost = cost.Get(),
                           last = Nanos{}](const detection::PeerArrival& arrival) mutable {
            const Nanos now = ToNanos(Simulator::Now());
            const Nanos since = std::max<Nanos>(std::exchange(last, now), now - LONGEST_LULL);
            if (const Nanos wait = arrival.waited - ToNanos(cost); ExcessOf(wait, cost) > Nanos{})
            {
                waits->processors[server].Add({since, now}, wait);
            }
        };
        monitor->TraceConnectWithoutContext("Arrival",
                                            Callback<void, const detection::PeerArrival&>(take));
    }
}

std::vector<judge::Congestion>
CongestionWatch::Finish(const faults::FaultLog& log,
                        const std::vector<faults::PauseSpan>& stalls,
                        neural::TimeSpan run) const
{
    std::vector<judge::Congestion> found;
    for (const auto& [device, queue] : m_waits->links)
    {
        judge::Congestion link{queue.place};
        link.times = judge::CongestedTimes(queue.waits.overdue).Within(run);
        for (const auto& [path, slow] : queue.paths)
        {
            // Under fair queueing, one late packet of a path does not show that the others wait.
            const TimeSet shared =
                judge::CommonTimes({link.times, slow.Lasting(Nanos(LONGEST_LULL) / 2)});
            if (!shared.IsEmpty())
            {
                link.paths[path] = shared;
            }
        }
        if (!link.paths.empty())
        {
            link.longestWait = queue.waits.LongestIn(link.times);
            link.heartbeatShare =
                static_cast<double>(queue.heartbeatBytes) / static_cast<double>(queue.bytes);
            found.push_back(std::move(link));
        }
    }
    for (const auto& [server, waits] : m_waits->processors)
    {
        const TimeSet hindered = WhenHindered(server, log, stalls, run.end);
        const TimeSet times = CongestedByLoad(waits.overdue, hindered).Within(run);
        if (!times.IsEmpty())
        {
            const std::string place = "the processor of server " + std::to_string(server);
            found.push_back({place, server, times, {}, waits.LongestIn(times)});
        }
    }
    std::stable_sort(found.begin(), found.end(), [](const auto& a, const auto& b) {
        return a.times.Length() > b.times.Length();
    });
    return found;
}

} // namespace ns3
