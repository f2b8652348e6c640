// SPDX-License-Identifier: MIT
#include "silence-explanations.h"

#include "model/detector/features/measurements.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

namespace ns3::neural
{

namespace
{

double
InMilliseconds(Nanos time)
{
    return std::chrono::duration<double, std::milli>(time).count();
}

/** A silence that has just ended has its whole length. */
Nanos
SilenceOn(const ClusterView& view, const Incident& incident, Path path)
{
    const Contacts& contacts = view.GetContacts();
    const Contacts::Contact& contact = contacts.Paths().at(path);
    const Nanos present = view.Now() - contact.lastHeard;
    const std::vector<Absence>& absences = contacts.AbsencesOf(path.from);
    const bool hasEnded = incident.server != 0 && !view.IsAbsent(path.from) && !absences.empty();
    const Nanos healed = contact.lastGapEnd >= incident.lastStart ? contact.lastGap : Nanos();
    return hasEnded ? absences.back().span.Length() : std::max(present, healed);
}

} // namespace

std::vector<Explanation>
ExplainSilence(const ClusterView& view, const Incident& incident)
{
    constexpr std::size_t MOST_SERVERS = 3;
    const Measurement& silence = Measurements()[std::to_underlying(Measured::SILENCE)];
    const double period = InMilliseconds(view.GetContacts().Period());
    std::map<uint32_t, Explanation> ofServers;
    for (const Path path : view.GetContacts().Paths() | std::views::keys)
    {
        const bool isAllDown = incident.detail == Incident::Detail::ALL_DOWN;
        if (!isAllDown && !Shows(path, incident))
        {
            continue;
        }
        const double length = InMilliseconds(SilenceOn(view, incident, path));
        const Explanation first{silence.name, silence.unit, length, period, 0, period};
        Explanation& own = ofServers.try_emplace(path.from, first).first->second;
        own.server = path.from;
        own.value = std::min(own.value, length);
        if (!view.IsAway(path.to))
        {
            own.observers.insert(path.to);
        }
    }
    auto explanations = ofServers | std::views::values | std::ranges::to<std::vector>();
    std::ranges::stable_sort(explanations, std::greater(), [](const Explanation& each) {
        return each.observers.size();
    });
    explanations.resize(std::min(explanations.size(), MOST_SERVERS));
    return explanations;
}

Explanation
ExplainMissingVotes(const ClusterView& view, const Incident& incident)
{
    const VoteRecord& votes = view.GetContacts().GetVotes();
    Explanation explanation{"time without its votes", "ms"};
    explanation.server = incident.server;
    for (const uint32_t peer : view.GetContacts().PeersOf(incident.server))
    {
        const Path path{incident.server, peer};
        if (!view.IsAway(peer) && votes.AreMissing(path, {view.Begin(), view.Now()}))
        {
            explanation.observers.insert(peer);
            explanation.value =
                std::fmin(explanation.value, InMilliseconds(view.Now() - votes.LastVoteOn(path)));
        }
    }
    return explanation;
}

} // namespace ns3::neural
