// SPDX-License-Identifier: MIT
#include "delay-meter.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "topology/usual-delay.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

namespace
{

constexpr std::size_t LEAST_ROUND_TRIPS = 10;
constexpr std::size_t MOST_ROUND_TRIPS = 3000;

} // namespace

DelayMeter::DelayMeter(const std::vector<Ptr<HeartbeatMonitor>>& monitors,
                       Ptr<FaultInjector> injector)
{
    for (const auto& monitor : monitors)
    {
        monitor->TraceConnectWithoutContext(
            "Arrival",
            Callback<void, const detection::PeerArrival&>(
                [this, id = HostIdOf(monitor->GetNode())](const detection::PeerArrival& arrival) {
                    OnArrival(id, arrival);
                }));
    }
    using FaultListener = Callback<void, const faults::FaultRecord&>;
    injector->TraceConnectWithoutContext(
        "FaultStart",
        FaultListener([this](const faults::FaultRecord&) { ++m_lasting; }));
    injector->TraceConnectWithoutContext("FaultEnd",
                                         FaultListener([this](const faults::FaultRecord&) {
                                             --m_lasting;
                                             m_calmSince = ToNanos(Simulator::Now());
                                         }));
}

void
DelayMeter::OnArrival(uint32_t observer, const detection::PeerArrival& arrival)
{
    if (arrival.kind != detection::PeerArrival::Kind::REPLY || m_lasting > 0 ||
        ToNanos(Simulator::Now()) - arrival.roundTrip < m_calmSince)
    {
        return;
    }
    auto& roundTrips = m_roundTrips[{observer, arrival.peer}];
    if (roundTrips.size() < MOST_ROUND_TRIPS)
    {
        roundTrips.push_back(arrival.roundTrip);
    }
}

void
DelayMeter::Describe(ConsensusTopology& topology)
{
    Nanos slowest{};
    Nanos spread{};
    Time usual;
    for (auto& entry : m_roundTrips)
    {
        std::vector<Nanos>& times = entry.second;
        if (times.size() < LEAST_ROUND_TRIPS)
        {
            continue;
        }
        std::ranges::sort(times);
        const auto percentile = [&times](std::size_t p) {
            return times[(times.size() - 1) * p / 100];
        };
        slowest = std::max(slowest, percentile(99));
        const auto exceededBy = [&percentile](double share) {
            return ToTime(percentile(std::lround(100 * (1 - share))) / 2);
        };
        usual = Max(usual, UsualDelay(exceededBy));
        // The deviation of a normal distribution, which a rare search for a route does not inflate.
        spread = std::max(spread, (percentile(84) - percentile(16)) / 2);
    }
    if (slowest > Nanos{})
    {
        // The variances of both directions add up.
        topology.SetDelay(ToTime(slowest / 2),
                          NanoSeconds(std::llround(spread.count() / std::sqrt(2.0))),
                          usual);
    }
}

} // namespace ns3
