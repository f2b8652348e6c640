// SPDX-License-Identifier: MIT
#include "observed.h"

#include "model/codec/draws.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::forecast
{

using codec::Draws;

namespace
{

/** How a network differs from the recorded one. */
struct Variation
{
    uint64_t every{1};      //!< so many recorded heartbeats, one is sent
    double stretch{1};      //!< of all times
    double jitter{0};       //!< mean extra delay, s
    std::size_t longest{0}; //!< recorded heartbeats that are used of a path, at most
};

/** @return a recorded path from a random heartbeat on; after its last one comes its first */
std::vector<Heard>
VaryPath(const Observed& path, uint32_t peer, const Variation& variation, Draws& draws)
{
    const std::vector<Heard>& recorded = path.heartbeats;
    const std::size_t first = draws.Below(recorded.size());
    const Nanos round = recorded.back().sent - recorded.front().sent + path.period;
    const uint64_t numbers = recorded.back().sequence + 1;
    const auto stretched = [&](Nanos time) {
        return std::chrono::round<Nanos>((time - recorded[first].sent) * variation.stretch);
    };
    std::vector<Heard> varied;
    for (std::size_t i = first; i < first + std::min(recorded.size(), variation.longest); ++i)
    {
        const bool again = i >= recorded.size();
        const Heard& heard = recorded[i % recorded.size()];
        const uint64_t number = heard.sequence + (again ? numbers : 0);
        const Nanos later = again ? round : Nanos(0);
        if (number % variation.every == 0)
        {
            const Nanos arrived =
                stretched(heard.arrived + later) + ToNanos(draws.Exponential(variation.jitter));
            varied.push_back({peer,
                              number / variation.every,
                              stretched(heard.sent + later),
                              varied.empty() ? arrived : std::max(arrived, varied.back().arrived),
                              heard.heap});
        }
    }
    return varied;
}

} // namespace

void
Observed::AddPeer(const std::vector<Heard>& more)
{
    const auto middle = heartbeats.insert(heartbeats.end(), more.begin(), more.end());
    std::inplace_merge(heartbeats.begin(), middle, heartbeats.end(), [](auto& a, auto& b) {
        return a.arrived < b.arrived;
    });
}

Nanos
ToNanos(double seconds)
{
    return Nanos(std::llround(seconds * 1e9));
}

Observed
Vary(const std::vector<Observed>& paths, uint64_t seed)
{
    constexpr std::size_t HEARTBEATS = 120000; // of all paths, at most
    constexpr Nanos SHORT_PERIOD = std::chrono::milliseconds(70);
    Draws draws(seed);
    const Observed* path = &paths[draws.Below(paths.size())];
    const Nanos period = path->period;
    const auto peers = static_cast<uint32_t>(draws.Chance(0.6) ? 1 : 2 + draws.Below(3));
    Variation variation;
    variation.every = draws.Chance(0.6) ? 1 : 2 + (period < SHORT_PERIOD ? draws.Below(3) : 0);
    variation.stretch = draws.Scale(0.5, 1.4);
    variation.jitter = draws.Chance(0.5) ? 0 : draws.Scale(1e-3, 1e-2);
    variation.longest = HEARTBEATS / peers;
    const double slower = static_cast<double>(variation.every) * variation.stretch;
    Observed varied{std::chrono::round<Nanos>(period * slower), {}};
    for (uint32_t peer = 1; peer <= peers; ++peer)
    {
        Variation own = variation;
        own.stretch *= Ratio(period, path->period);
        varied.AddPeer(VaryPath(*path, peer, own, draws));
        path = &paths[draws.Below(paths.size())];
    }
    return varied;
}

} // namespace ns3::forecast
