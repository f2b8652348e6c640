// SPDX-License-Identifier: MIT
#include "congestion-watch.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/node-addresses.h"
#include "model/environment/net/queue-waits.h"
#include "model/environment/net/radio-links.h"
#include "programs/judge/natural-silences.h"
#include "topology/place-name.h"

#include "ns3/channel.h"
#include "ns3/double.h"
#include "ns3/names.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

using judge::Congestion;
using judge::TimeSet;

/** A path takes part in a congestion while its slow packets are at most so far apart. */
constexpr std::chrono::seconds LONGEST_LULL{1};

/** @return by how much a wait is too long; not above 0 if it is harmless */
Nanos
ExcessOf(Nanos wait, Time delayWithoutQueue)
{
    return wait - std::max<Nanos>(judge::HARMLESS_WAIT, ToNanos(delayWithoutQueue));
}

/** @return the busy times of a processor or a disk, but not the backlog that a hindrance has left
 */
TimeSet
WithoutBacklog(const TimeSet& busy, const TimeSet& hindered)
{
    const TimeSet aftermath = hindered.Widened({}, LONGEST_LULL);
    const TimeSet congested = busy.Without(hindered);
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

/** @return when pauses, and faults with one of these symptoms, have kept a server from its work */
TimeSet
WhenHindered(uint32_t server,
             const std::set<std::string>& symptoms,
             const faults::FaultLog& log,
             const std::vector<faults::PauseSpan>& stalls,
             Nanos end)
{
    TimeSet hindered;
    for (const faults::SymptomSpan& symptom : log.symptoms)
    {
        if (symptom.node == server && symptoms.contains(symptom.subtype))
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

/** When the packets of each path met some trouble on a link, from the first to the last in a row.
 */
struct PathsOfLink
{
    std::map<neural::Path, TimeSet> rows;

    void Add(neural::Path path, neural::TimeSpan packet)
    {
        TimeSet& times = rows[path];
        const bool goesOn = !times.IsEmpty() && packet.start - times.Hull().end <= LONGEST_LULL;
        times.Add({goesOn ? std::min(packet.start, times.Hull().end) : packet.start, packet.end});
    }

    /** Under fair queueing, one late packet of a path does not show that the others wait. */
    std::map<neural::Path, TimeSet> During(const TimeSet& trouble) const
    {
        std::map<neural::Path, TimeSet> paths;
        for (const auto& [path, times] : rows)
        {
            TimeSet shared = judge::CommonTimes({trouble, times.Lasting(Nanos(LONGEST_LULL) / 2)});
            if (!shared.IsEmpty())
            {
                paths[path] = std::move(shared);
            }
        }
        return paths;
    }
};

/** What is known of the queue of one device. */
struct LinkQueue
{
    std::string place;
    DataRate rate; //!< 0 if it is unknown
    Time delay;
    LongWaits waits;
    PathsOfLink waitingPaths;
    uint64_t bytes{0}; //!< that waited too long
    uint64_t heartbeatBytes{0};
    judge::MostOfTheTime load; //!< of the packets between the cluster's hosts
    PathsOfLink loadedPaths;
};

/** What is known of the processor of one server. */
struct ProcessorQueue
{
    LongWaits waits;
    judge::MostOfTheTime load;
};

/** What is known of the disk of one server. */
struct DiskWrites
{
    const NodeDisk* disk{nullptr}; //!< kept by its node
    Time usual;                    //!< the median time of a write outside of bouts
    TimeSet overdue{};             //!< when a write had taken too long

    void Take(Time took)
    {
        const Nanos now = ToNanos(Simulator::Now());
        if (const Nanos excess = ExcessOf(ToNanos(took - usual), usual); excess > Nanos{})
        {
            overdue.Add({now - excess, now});
        }
    }

    /** A bout also counts without writes, since the host's metrics show it. */
    TimeSet WhenSlow() const
    {
        TimeSet slow = overdue;
        DoubleValue factor;
        disk->GetAttribute("BoutFactor", factor);
        if (ExcessOf(ToNanos(usual * (factor.Get() - 1)), usual) > Nanos{})
        {
            for (const auto& [start, end] : disk->GetBouts())
            {
                slow.Add({ToNanos(start), ToNanos(end)});
            }
        }
        return judge::CongestedTimes(slow);
    }
};

class CongestionWatch::Waits
{
  public:
    void Name(const ConsensusTopology& topology);
    void TakeOfLink(const QueueWait& packet);

    std::map<uint32_t, std::string> nodeNames; //!< by the node's id
    std::vector<std::string> serverNames;      //!< by the server's id less 1
    std::map<Address, uint32_t> hosts;         //!< servers, and with higher ids clients
    std::set<uint16_t> heartbeatPorts;
    std::map<std::pair<uint32_t, uint32_t>, LinkQueue> links; //!< by node and device
    std::map<uint32_t, ProcessorQueue> processors;            //!< by server
    std::map<uint32_t, DiskWrites> disks;                     //!< by server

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
    TimeValue delay;
    if (const Ptr<Channel> channel = ChannelOf(&device))
    {
        channel->GetAttributeFailSafe("Delay", delay);
        if (channel->GetNDevices() == 2)
        {
            const std::size_t peer = PeekPointer(channel->GetDevice(0)) == &device ? 1 : 0;
            queue.place += " to " + NameOf(channel->GetDevice(peer)->GetNode());
        }
    }
    queue.rate = RateOfDevice(device);
    queue.delay = delay.Get();
    return queue;
}

void
CongestionWatch::Waits::TakeOfLink(const QueueWait& packet)
{
    LinkQueue& queue = QueueOf(*packet.device);
    const Time sending =
        queue.rate.GetBitRate() > 0 ? queue.rate.CalculateBytesTxTime(packet.bytes) : Time(0);
    const Nanos now = ToNanos(Simulator::Now());
    const auto from = hosts.find(packet.source);
    const auto to = hosts.find(packet.destination);
    const bool isOfCluster = from != hosts.end() && to != hosts.end();
    const bool isOfServers =
        isOfCluster && std::max(from->second, to->second) <= serverNames.size();
    if (isOfCluster)
    {
        queue.load.Add({now, now + ToNanos(sending)});
    }
    if (isOfServers)
    {
        queue.loadedPaths.Add({from->second, to->second}, {now, now + ToNanos(sending)});
    }
    const Nanos excess = ExcessOf(ToNanos(packet.wait), queue.delay + sending);
    if (excess <= Nanos{})
    {
        return;
    }
    queue.waits.Add({now - excess, now}, ToNanos(packet.wait));
    queue.bytes += packet.bytes;
    if (isOfServers)
    {
        queue.heartbeatBytes += heartbeatPorts.contains(packet.port) ? packet.bytes : 0;
        queue.waitingPaths.Add({from->second, to->second}, {now - ToNanos(packet.wait), now});
    }
}

/** Takes the names of the user's file where it has some. */
void
CongestionWatch::Waits::Name(const ConsensusTopology& topology)
{
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        const Ptr<Node> node = topology.Host(host);
        const bool isServer = host <= topology.Servers().GetN();
        const std::string place = PlaceNameOf(node);
        const std::string name = (isServer ? "server " : "client ") + std::to_string(host) +
                                 (place.empty() ? "" : " (" + place + ")");
        nodeNames.try_emplace(node->GetId(), name); // a client may share the node of a server
        if (isServer)
        {
            serverNames.push_back(name);
        }
        for (const NodeAddress& own : AddressesOf(node))
        {
            hosts.try_emplace(own.address, host);
        }
    }
    const NodeContainer& relays = topology.Infrastructure();
    for (uint32_t i = 0; i < relays.GetN(); ++i)
    {
        const std::string place = PlaceNameOf(relays.Get(i));
        const std::string kind = relays.Get(i)->GetObject<Ipv4>() ? "router" : "switch";
        nodeNames[relays.Get(i)->GetId()] = !place.empty()       ? place
                                            : relays.GetN() == 1 ? "the " + kind
                                                                 : Format("{} {}", kind, i + 1);
    }
}

CongestionWatch::CongestionWatch(const ConsensusTopology& topology,
                                 const ClusterObservation& observation)
    : m_waits(std::make_shared<Waits>())
{
    m_waits->Name(topology);
    for (const auto& [attribute, port] : observation.Ports())
    {
        m_waits->heartbeatPorts.insert(port);
    }
    WatchQueueWaits(ToTime(judge::HARMLESS_WAIT),
                    [waits = m_waits](const QueueWait& packet) { waits->TakeOfLink(packet); });
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        const NodeCpu* cpu = PeekPointer(NodeCpu::Of(monitor->GetNode()));
        TimeValue cost;
        cpu->GetAttribute("MessageCost", cost);
        // Heartbeats are samples of the queue, and each stands for the time since the last one.
        const auto take = [waits = m_waits,
                           &queue = m_waits->processors[HostIdOf(monitor->GetNode())],
                           cpu,
                           cost = cost.Get(),
                           last = Nanos{},
                           load = Nanos{},
                           idleAt = Nanos{}](const detection::PeerArrival& arrival) mutable {
            const Nanos now = ToNanos(Simulator::Now());
            const Nanos since = std::max<Nanos>(std::exchange(last, now), now - LONGEST_LULL);
            if (const Nanos wait = arrival.waited - ToNanos(cost); ExcessOf(wait, cost) > Nanos{})
            {
                queue.waits.Add({since, now}, wait);
            }
            // An undegraded processor would do the work since the last sample in this time.
            const Nanos work = ToNanos(cpu->GetLoad()) - load;
            const Nanos start = std::max(idleAt, since);
            load += work;
            idleAt = start + work;
            queue.load.Add({start, idleAt});
        };
        monitor->TraceConnectWithoutContext("Arrival",
                                            Callback<void, const detection::PeerArrival&>(take));

        DiskWrites& writes = m_waits->disks[HostIdOf(monitor->GetNode())];
        const Ptr<NodeDisk> disk = NodeDisk::Of(monitor->GetNode());
        TimeValue usual;
        disk->GetAttribute("MedianLatency", usual);
        writes = {PeekPointer(disk), usual.Get()};
        const auto write = [waits = m_waits, &writes](Time took) { writes.Take(took); };
        disk->TraceConnectWithoutContext("Written", Callback<void, Time>(write));
    }
}

std::vector<Congestion>
CongestionWatch::Finish(const faults::FaultLog& log,
                        const std::vector<faults::PauseSpan>& stalls,
                        const std::map<neural::Path, TimeSet>& slowPaths,
                        neural::TimeSpan run) const
{
    std::vector<Congestion> found;
    const auto add = [&found](Congestion::Cause cause, Congestion each) {
        each.cause = cause;
        if (each.server != 0 ? !each.times.IsEmpty() : !each.paths.empty())
        {
            found.push_back(std::move(each));
        }
    };
    std::map<neural::Path, TimeSet> queued;
    for (const auto& [device, queue] : m_waits->links)
    {
        const TimeSet times = judge::CongestedTimes(queue.waits.overdue).Within(run);
        const std::map<neural::Path, TimeSet> paths = queue.waitingPaths.During(times);
        const double share = static_cast<double>(queue.heartbeatBytes) /
                             static_cast<double>(std::max<uint64_t>(queue.bytes, 1));
        add(Congestion::Cause::QUEUE,
            {queue.place, 0, times, paths, queue.waits.LongestIn(times), share});
        for (const auto& [path, waited] : paths)
        {
            queued[path].Add(waited);
        }
        const TimeSet busy = queue.load.Times().Within(run).Without(times).Lasting(LONGEST_LULL);
        add(Congestion::Cause::LOAD, {queue.place, 0, busy, queue.loadedPaths.During(busy)});
    }
    for (const auto& [server, queue] : m_waits->processors)
    {
        const std::string place = "the processor of " + m_waits->serverNames.at(server - 1);
        const TimeSet hindered =
            WhenHindered(server, {"cpu", "pause", "heap", "queue"}, log, stalls, run.end);
        const TimeSet times =
            WithoutBacklog(judge::CongestedTimes(queue.waits.overdue), hindered).Within(run);
        add(Congestion::Cause::QUEUE, {place, server, times, {}, queue.waits.LongestIn(times)});
        const TimeSet busy = WithoutBacklog(queue.load.Times(), hindered)
                                 .Within(run)
                                 .Without(times)
                                 .Lasting(LONGEST_LULL);
        add(Congestion::Cause::LOAD, {place, server, busy});
    }
    for (const auto& [server, writes] : m_waits->disks)
    {
        const TimeSet hindered = WhenHindered(server, {"disk", "pause"}, log, stalls, run.end);
        add(Congestion::Cause::DISK,
            {"the disk of " + m_waits->serverNames.at(server - 1),
             server,
             WithoutBacklog(writes.WhenSlow(), hindered).Within(run)});
    }
    for (const auto& [path, slow] : slowPaths)
    {
        const TimeSet times = slow.Without(queued[path]).Lasting(LONGEST_LULL);
        if (!times.IsEmpty())
        {
            const std::vector<std::string>& names = m_waits->serverNames;
            add(Congestion::Cause::NETWORK,
                {"the path from " + names.at(path.from - 1) + " to " + names.at(path.to - 1),
                 0,
                 times,
                 {{path, times}}});
        }
    }
    std::ranges::stable_sort(found, [](const auto& a, const auto& b) {
        return std::pair(a.cause, -a.times.Length()) < std::pair(b.cause, -b.times.Length());
    });
    return found;
}

} // namespace ns3
