// SPDX-License-Identifier: MIT
// Networks whose hosts have a radio or a dish.

#include "radios.h"

#include "core-network.h"
#include "model/environment/net/netem-outages.h"
#include "model/environment/net/netem-slots.h"
#include "model/environment/net/netem-stalls.h"
#include "model/environment/net/netem-wander.h"
#include "processes.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace ns3
{

namespace
{

/// The satellites of all dishes are assigned at the 12th, 27th, 42nd and 57th second of a minute.
const Time SLOT_PERIOD = Seconds(15);
const Time SLOT_PHASE = Seconds(12);

/** A host's own part of the network: what it meets in each direction. */
struct Terminal
{
    Time delay;
    std::vector<Ptr<NetemProcess>> up;
    std::vector<Ptr<NetemProcess>> down;
};

/** @return the terminal of a host on wires, which is near to the core and never stalls */
Terminal
Wired()
{
    return {MilliSeconds(1), {}, {}};
}

/**
 * @param make the terminal of a host with a radio
 * @return one for each host
 */
template <typename Make>
std::vector<Terminal>
TerminalsOf(ConsensusTopologyBuilder& builder, Make make)
{
    const uint32_t radios = builder.Options().radios.value_or(builder.HostCount());
    std::vector<Terminal> terminals;
    for (uint32_t host = 1; host <= builder.HostCount(); ++host)
    {
        terminals.push_back(host <= radios ? make(host) : Wired());
    }
    return terminals;
}

/** Sets every way to the sender's way up and the receiver's way down. */
void
JoinTerminals(ConsensusTopologyBuilder& builder,
              CoreNetwork& core,
              const std::vector<Terminal>& terminals)
{
    ForEachWay(builder, [&](uint32_t from, uint32_t to) {
        const Terminal& sender = terminals[from - 1];
        const Terminal& receiver = terminals[to - 1];
        std::vector<Ptr<NetemProcess>> processes = sender.up;
        processes.insert(processes.end(), receiver.down.begin(), receiver.down.end());
        core.SetWay(from, to, sender.delay + receiver.delay, processes);
    });
}

/**
 * Gives every host a radio.
 * @param up and @param down its rates
 * @param cell what a full cell adds in each direction
 * @param delay of the radio, in ms
 * @param interruptions makes what stops a radio at times
 */
template <typename Interruptions>
void
JoinRadios(ConsensusTopologyBuilder& builder,
           DataRate up,
           DataRate down,
           const NetemWanderParameters& cell,
           const TopologyRange& delay,
           Interruptions interruptions)
{
    const std::vector<Terminal> terminals = TerminalsOf(builder, [&](uint32_t host) -> Terminal {
        const Time radio = builder.Draw().Milliseconds(Of("radio_delay", host), delay);
        Terminal terminal{radio, interruptions(), {}};
        terminal.down = terminal.up; // they stop both directions
        terminal.up.push_back(Make<NetemWander>(builder, cell));
        terminal.down.push_back(Make<NetemWander>(builder, cell));
        return terminal;
    });
    CoreNetwork core(builder, up, down);
    JoinTerminals(builder, core, terminals);
}

/** @return the terminal that replays a radio from `start` on */
Terminal
Replay(ConsensusTopologyBuilder& builder, const RecordedRadio& radio, Time start)
{
    const auto isLess = [](const auto& a, const auto& b) { return a.delay < b.delay; };
    const Time least(std::min(std::ranges::min_element(radio.up, isLess)->delay,
                              std::ranges::min_element(radio.down, isLess)->delay));
    const auto direction = [&](const NetemSamples& samples) -> std::vector<Ptr<NetemProcess>> {
        const Ptr<NetemProcess> process = Create<NetemSeries>(samples, radio.period, start, least);
        Register(builder, process);
        return {process};
    };
    return {least, direction(radio.up), direction(radio.down)};
}

} // namespace

void
BuildRecordedRadios(ConsensusTopologyBuilder& builder, const std::vector<RecordedRadio>& radios)
{
    TopologyDraw& draw = builder.Draw();
    const DataRate rate = builder.LinkRate({1e9, 1e8, 1e10});
    const uint32_t servers = builder.Options().radios.value_or(builder.Options().servers);
    const auto count = static_cast<uint32_t>(radios.size());
    const std::vector<uint32_t> order = draw.Shuffled(count);
    const auto record = [&draw](const std::string& name, double value) {
        draw.Number(name, {value, value, value}, value);
    };
    std::vector<Terminal> terminals(builder.HostCount(), Wired());
    Time shortest;
    for (uint32_t first = 0; first < std::min(servers, count); ++first)
    {
        // Servers take the series in turn. Those that share one are evenly spaced in it.
        const RecordedRadio& radio = radios[order[first]];
        const uint32_t sharing = (servers - first + count - 1) / count;
        const double phase = draw.Share();
        for (uint32_t i = 0; i < sharing; ++i)
        {
            const uint32_t host = first + i * count + 1;
            const double share = std::fmod(phase + static_cast<double>(i) / sharing, 1.0);
            const int64_t steps = radio.period.GetTimeStep();
            const Time start(std::llround(share * static_cast<double>(steps)) % steps);
            terminals[host - 1] = Replay(builder, radio, start);
            record(Of("radio_series", host), order[first] + 1);
            record(Of("radio_start", host) + "_s", start.GetSeconds());
        }
        shortest = first == 0 ? radio.period : std::min(shortest, radio.period);
    }
    builder.NoteRepetition(shortest);
    CoreNetwork core(builder, rate, rate);
    JoinTerminals(builder, core, terminals);
}

void
BuildStarlink(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const auto given = builder.Options().linkRate;
    const DataRate up = draw.Rate("up_rate", {1.5e7, 5e6, 3e7}, given);
    const DataRate down = draw.Rate("down_rate", {1e8, 5e7, 2e8}, given);
    NetemSlotsParameters slots;
    slots.period = SLOT_PERIOD;
    slots.phase = SLOT_PHASE;
    slots.spread = draw.Milliseconds("slot_spread", {4, 2, 8});
    slots.edge = draw.Milliseconds("slot_edge", {150, 50, 250});
    slots.edgeLoss = draw.Number("slot_edge_loss", {0.4, 0.1, 0.8});
    NetemWanderParameters scheduling;
    scheduling.median = draw.Milliseconds("scheduling_median", {0.8, 0.4, 1.5});
    scheduling.sigma = draw.Number("scheduling_sigma", {0.6, 0.4, 0.9});
    scheduling.correlation = MilliSeconds(100);
    scheduling.step = MilliSeconds(20);
    std::vector<Terminal> terminals = TerminalsOf(builder, [&](uint32_t host) -> Terminal {
        const auto direction = [&]() -> std::vector<Ptr<NetemProcess>> {
            return {Make<NetemSlots>(builder, slots), Make<NetemWander>(builder, scheduling)};
        };
        const Time delay = draw.Milliseconds(Of("dish_delay", host), {3.8, 2.5, 6});
        return {delay, direction(), direction()};
    });
    // Where a dish reaches its gateway over lasers between satellites, nothing arrived for 0.68 to
    // 0.75 s at each change (latency/ping-example-isl.txt of github.com/clarkzjw/LEONetEM). How
    // often that happens elsewhere is a guess.
    NetemSlotsParameters outages;
    outages.period = SLOT_PERIOD;
    outages.phase = SLOT_PHASE;
    outages.edge = MilliSeconds(700);
    outages.edgeLoss = 1.0;
    outages.edges = draw.Number("slot_outages", {0.02, 0.005, 1});
    for (Terminal& terminal : terminals)
    {
        if (!terminal.up.empty())
        {
            terminal.up.push_back(Make<NetemSlots>(builder, outages));
            terminal.down.push_back(terminal.up.back());
        }
    }
    CoreNetwork core(builder, up, down);
    JoinTerminals(builder, core, terminals);
}

void
BuildLte(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const auto given = builder.Options().linkRate;
    const DataRate up = draw.Rate("up_rate", {2e7, 5e6, 5e7}, given);
    const DataRate down = draw.Rate("down_rate", {5e7, 2e7, 1.5e8}, given);
    NetemOutagesParameters handovers;
    handovers.meanGap = draw.Milliseconds("handover_gap", {30000, 10000, 90000});
    handovers.shortest = MilliSeconds(50);
    handovers.longest = draw.Milliseconds("handover_longest", {300, 100, 300});
    handovers.lost = draw.Number("handover_loss", {0.1, 0, 0.3});
    NetemWanderParameters cell;
    cell.median = draw.Milliseconds("cell_load_median", {1.5, 0.5, 3});
    cell.sigma = draw.Number("cell_load_sigma", {0.8, 0.5, 1.0});
    cell.correlation = draw.Milliseconds("cell_load_correlation", {1000, 300, 3000});
    JoinRadios(builder, up, down, cell, {7, 5, 9}, [&]() -> std::vector<Ptr<NetemProcess>> {
        return {Make<NetemOutages>(builder, handovers)};
    });
}

/**
 * Phones in cars on roads through cities and over land, LTE and 5G. Fitted to the round trips of
 * three carriers between Boston, Atlanta and Chicago, 10.5 h with a ping each 200 ms (NUWiNS,
 * github.com/NUWiNS/pam2025-multi-carrier-dataset, CC0): their median of 55 ms, and how often and
 * how long they fall silent. Ranges of random networks span the carriers.
 */
void
BuildLteDriving(ConsensusTopologyBuilder& builder)
{
    TopologyDraw& draw = builder.Draw();
    const auto given = builder.Options().linkRate;
    const DataRate up = draw.Rate("up_rate", {2e7, 2e6, 5e7}, given);
    const DataRate down = draw.Rate("down_rate", {5e7, 5e6, 2e8}, given);
    NetemOutagesParameters handovers;
    handovers.meanGap = draw.Milliseconds("handover_gap", {8000, 4000, 20000});
    handovers.shortest = MilliSeconds(50);
    handovers.longest = MilliSeconds(300);
    handovers.lost = 0.0;
    NetemStallsParameters stalls;
    stalls.meanGap = draw.Milliseconds("stall_gap", {13000, 7000, 40000});
    stalls.shortest = MilliSeconds(100);
    stalls.longest = Seconds(15);
    stalls.tail = draw.Number("stall_tail", {1.25, 1.1, 1.7});
    stalls.again = draw.Number("stall_again", {0.6, 0.4, 0.75});
    stalls.meanPause = Seconds(2);
    stalls.lost = draw.Number("stall_loss", {0.2, 0.1, 0.4});
    stalls.warning = 0.5;
    NetemWanderParameters cell;
    cell.median = draw.Milliseconds("cell_load_median", {7, 3, 15});
    cell.sigma = draw.Number("cell_load_sigma", {0.8, 0.5, 1.0});
    cell.correlation = draw.Milliseconds("cell_load_correlation", {1000, 300, 3000});
    JoinRadios(builder, up, down, cell, {18, 12, 25}, [&]() -> std::vector<Ptr<NetemProcess>> {
        return {Make<NetemOutages>(builder, handovers), Make<NetemStalls>(builder, stalls)};
    });
}

} // namespace ns3
