#include "core-network.h"
#include "model/environment/net/netem-outages.h"
#include "model/environment/net/netem-shifts.h"
#include "model/environment/net/netem-stalls.h"
#include "model/environment/net/netem-wander.h"
#include "processes.h"

#include <algorithm>
#include <vector>

namespace ns3
{

namespace
{

constexpr uint32_t ZONES = 3;

/**
 * Sets hosts at distances of their own around a core, in ms, with queues and bursts of loss on
 * every way between two.
 * @param stalls of each host, and @param outages of each way, where there are any
 */
void
JoinByQueues(ConsensusTopologyBuilder& builder,
             DataRate rate,
             const NetemWanderParameters& queues,
             const NetemOutagesParameters& bursts,
             const TopologyRange& distance,
             const NetemStallsParameters* stalls = nullptr,
             const NetemStallsParameters* outages = nullptr)
{
    std::vector<Ptr<NetemProcess>> rare;
    const auto make = [&rare](const NetemStallsParameters& parameters) {
        rare.push_back(Create<NetemStalls>(parameters));
        return rare.back();
    };
    std::vector<Ptr<NetemProcess>> hosts;
    std::vector<Time> distances;
    for (uint32_t host = 1; host <= builder.HostCount(); ++host)
    {
        distances.push_back(builder.Draw().Milliseconds(Of("distance", host), distance));
        if (stalls)
        {
            hosts.push_back(make(*stalls));
        }
    }
    CoreNetwork core(builder, rate, rate);
    ForEachWay(builder, [&](uint32_t from, uint32_t to) {
        std::vector<Ptr<NetemProcess>> processes{Make<NetemWander>(builder, queues),
                                                 Make<NetemOutages>(builder, bursts)};
        if (stalls)
        {
            processes.insert(processes.end(), {hosts[from - 1], hosts[to - 1]});
        }
        if (outages)
        {
            processes.push_back(make(*outages));
        }
        core.SetWay(from, to, distances[from - 1] + distances[to - 1], processes);
    });
    for (const Ptr<NetemProcess>& process : rare)
    {
        Register(builder, process);
    }
}

} // namespace

void
BuildMultiAz(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const DataRate rate = draw.Rate("link_rate", {1e9, 5e8, 1e10}, builder.Options().linkRate);
    const Time within = draw.Milliseconds("rtt_within_zone", {0.18, 0.13, 0.23});
    // Between zones 1 and 2, 1 and 3, 2 and 3.
    const Time between[] = {draw.Milliseconds("rtt_zones_1_2", {0.7, 0.6, 2.2}),
                            draw.Milliseconds("rtt_zones_1_3", {1.2, 0.6, 2.2}),
                            draw.Milliseconds("rtt_zones_2_3", {1.8, 0.6, 2.2})};
    const auto zone = [](uint32_t host) { return (host - 1) % ZONES; };
    CoreNetwork core(builder, rate, rate);
    ForEachWay(builder, [&](uint32_t from, uint32_t to) {
        const bool same = zone(from) == zone(to);
        core.SetWay(from, to, (same ? within : between[zone(from) + zone(to) - 1]) / 2);
    });
    for (uint32_t host = 1; host <= builder.HostCount(); ++host)
    {
        builder.Describe(host, "zone-" + std::to_string(zone(host) + 1));
    }
}

void
BuildInternet(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const DataRate rate = draw.Rate("link_rate", {1e8, 2e7, 1e9}, builder.Options().linkRate);
    NetemWanderParameters queues;
    queues.median = draw.Milliseconds("queueing_median", {52, 20, 60});
    queues.sigma = draw.Number("queueing_sigma", {0.7, 0.4, 0.9});
    queues.correlation = draw.Milliseconds("queueing_correlation", {3000, 1000, 10000});
    NetemOutagesParameters bursts;
    bursts.meanGap = draw.Milliseconds("loss_burst_gap", {60000, 20000, 200000});
    bursts.shortest = MilliSeconds(20);
    bursts.longest = draw.Milliseconds("loss_burst_longest", {400, 150, 800});
    // As on PlanetLab, whose healthy hosts stood still for over 0.5 s 8 times in 25 hours, and
    // never for over 1.33 s.
    NetemStallsParameters stalls;
    stalls.meanGap = draw.Milliseconds("host_stall_gap", {7.2e6, 1e6, 4e7});
    stalls.shortest = MilliSeconds(500);
    stalls.longest = MilliSeconds(1500);
    // A guess: a path that is lost until routes have changed.
    NetemStallsParameters outages;
    outages.meanGap = draw.Milliseconds("outage_gap", {2e7, 5e6, 1e8});
    outages.shortest = Seconds(1);
    outages.longest = Seconds(60);
    outages.tail = 1.0;
    outages.lost = 1.0;
    JoinByQueues(builder, rate, queues, bursts, {4.8, 1, 40}, &stalls, &outages);
}

void
BuildAnything(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const DataRate rate = draw.Rate("link_rate", {1e9, 2e7, 1e10}, builder.Options().linkRate);
    NetemWanderParameters queues;
    queues.median = draw.Milliseconds("queueing_median", {1, 0.01, 100});
    queues.sigma = draw.Number("queueing_sigma", {0.5, 0.1, 1});
    queues.correlation = draw.Milliseconds("queueing_correlation", {1000, 1, 10000});
    queues.step = std::max(MilliSeconds(1), std::min(MilliSeconds(50), queues.correlation / 5));
    const double loss = draw.Number("loss_in_bursts", {1e-3, 1e-5, 0.2});
    NetemOutagesParameters bursts;
    bursts.longest = draw.Milliseconds("loss_burst_longest", {100, 5, 800});
    bursts.shortest = bursts.longest / 10;
    const double mean = (bursts.shortest + bursts.longest).GetSeconds() / 2;
    bursts.meanGap = Seconds(mean * (1 - loss) / loss);
    JoinByQueues(builder, rate, queues, bursts, {5, 0.025, 200});
}

void
BuildShifting(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const DataRate rate = draw.Rate("link_rate", {1e9, 1e8, 1e10}, builder.Options().linkRate);
    NetemShiftsParameters shifts;
    shifts.meanLength = draw.Milliseconds("shift_length", {60000, 30000, 120000});
    shifts.shortest = draw.Milliseconds("shift_shortest", {2, 0.5, 10});
    shifts.longest = draw.Milliseconds("shift_longest", {80, 20, 200});
    shifts.highestLoss = draw.Number("shift_highest_loss", {0.02, 1e-3, 0.05});
    NetemWanderParameters queues;
    queues.median = draw.Milliseconds("queueing_median", {1, 0.2, 5});
    queues.sigma = draw.Number("queueing_sigma", {0.5, 0.3, 0.8});
    queues.correlation = draw.Milliseconds("queueing_correlation", {1000, 300, 3000});
    CoreNetwork core(builder, rate, rate);
    ForEachWay(builder, [&](uint32_t from, uint32_t to) {
        core.SetWay(from,
                    to,
                    MicroSeconds(100),
                    {Make<NetemShifts>(builder, shifts), Make<NetemWander>(builder, queues)});
    });
}

} // namespace ns3
