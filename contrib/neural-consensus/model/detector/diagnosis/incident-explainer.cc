// SPDX-License-Identifier: MIT
#include "incident-explainer.h"

#include "incident-confidence.h"
#include "model/detector/features/feature-columns.h"
#include "silence-explanations.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

namespace ns3::neural
{

namespace
{

/** Above these odds, a time does not show what is usual. */
constexpr float ODDS_OF_TROUBLE = -2;

std::set<uint32_t>
ServersOf(const Incident& incident)
{
    std::set<uint32_t> servers;
    for (const auto [from, to] : incident.paths)
    {
        servers.insert({from, to});
    }
    return incident.paths.empty() ? std::set{incident.server} : servers;
}

/**
 * A model takes any number of servers, so a part of a large cluster can stand for all of it.
 * @return the server or the strongest link of an incident, and some of their peers
 */
std::set<uint32_t>
SampleAround(const Incident& incident, const Contacts& contacts, const ClusterOdds& odds)
{
    constexpr std::size_t MOST_SERVERS = 7;
    std::vector<uint32_t> servers{incident.server};
    if (!incident.paths.empty())
    {
        const auto oddsOf = [&odds](Link link) {
            return odds.links.contains(link) ? odds.links.at(link) : -CERTAIN_ODDS;
        };
        const Link strongest = std::ranges::max(LinksOf(incident.paths), {}, oddsOf);
        servers = {strongest.first, strongest.second};
    }
    for (std::size_t next = 0; next < servers.size(); ++next)
    {
        for (const uint32_t peer : contacts.PeersOf(servers[next]))
        {
            if (servers.size() < MOST_SERVERS && !std::ranges::contains(servers, peer))
            {
                servers.push_back(peer);
            }
        }
    }
    return {std::from_range, servers};
}

/** @return the measurements of which the model sees a feature that is not at its usual value */
MeasurementSet
ChangedIn(const std::vector<float>& row,
          const std::vector<float>& usual,
          const std::vector<std::size_t>& seen)
{
    constexpr float ROUNDING = 1e-3F;
    MeasurementSet changed;
    for (const auto [place, measurement] : std::views::enumerate(Measurements()))
    {
        changed[place] = std::ranges::any_of(measurement.features, [&](std::size_t feature) {
            return feature < row.size() &&
                   std::abs(row[feature] - usual[feature]) > ROUNDING * std::abs(usual[feature]) &&
                   (seen.empty() || std::ranges::contains(seen, feature));
        });
    }
    return changed;
}

/** The figures are those of the median pair among those that see an unusual value, if any do. */
Explanation
ExplainMeasurement(std::size_t place,
                   const Incident& incident,
                   const std::map<Path, const PairHistory*>& histories)
{
    struct Sighting
    {
        uint32_t observer;
        float value;
        PairHistory::Usual usual;
    };

    const Measurement& measurement = Measurements()[place];
    std::vector<Sighting> sightings;
    for (const auto& [path, history] : histories)
    {
        if (Shows(path, incident))
        {
            sightings.push_back(
                {path.to, history->RecentReadings()[place], history->UsualOf(place)});
        }
    }
    const auto isUnusual = [&measurement](const Sighting& each) {
        return each.value > each.usual.high + measurement.resolution;
    };
    if (std::ranges::any_of(sightings, isUnusual))
    {
        std::erase_if(sightings, std::not_fn(isUnusual));
    }
    std::ranges::stable_sort(sightings, {}, [](const Sighting& each) {
        return std::fmax(each.value - each.usual.median, 0);
    });
    const auto [observer, value, usual] = sightings.at(sightings.size() / 2);
    Explanation explanation{measurement.name,
                            measurement.unit,
                            value,
                            usual.median,
                            usual.low,
                            usual.high};
    explanation.server = incident.server;
    explanation.observers.insert_range(sightings | std::views::transform(&Sighting::observer));
    return explanation;
}

/** A rule with a long hold does not fire in the second that it sees again. */
Explanation
MostUnusualOfCause(const Incident& incident, const std::map<Path, const PairHistory*>& histories)
{
    const FailureCause cause = incident.server == 0 ? FailureCause::LINK : incident.cause;
    std::map<double, Explanation> byExcess;
    for (const std::size_t place : MeasurementsOf(incident.failureClass, cause))
    {
        const Explanation each = ExplainMeasurement(place, incident, histories);
        byExcess.emplace(Measurements()[place].ExcessOf(each.value, each.usual), each);
    }
    return byExcess.rbegin()->second;
}

} // namespace

void
IncidentExplainer::SetModel(PairModel model, Nanos tick)
{
    m_model = std::move(model);
    m_tick = tick;
}

void
IncidentExplainer::TakeRow(Nanos time,
                           Path path,
                           const std::vector<float>& row,
                           const Readings& readings)
{
    m_histories.try_emplace(path, m_model.value().Ticks()).first->second.Take(time, row, readings);
}

void
IncidentExplainer::TakeProof(Path path, const std::string& rule)
{
    m_proofs.try_emplace(path, rule);
}

void
IncidentExplainer::Step(const ClusterView& view,
                        const ClusterOdds& odds,
                        const LearnedOdds* learned,
                        std::vector<IncidentBook::Event>& events)
{
    std::erase_if(m_told, [&view](const auto& each) {
        return each.second.closedAt < view.Now() - LONGEST_RECOVERY;
    });
    for (auto& [change, incident] : events)
    {
        Told& told = m_told[incident.number];
        if (change == IncidentChange::OPENED || !HaveSameWords(incident, told.incident))
        {
            Explain(view, odds, learned, incident);
            told.incident = incident;
        }
        told.closedAt = change == IncidentChange::CLOSED ? view.Now() : Nanos::max();
        Complete(incident);
    }
    NoteTroubles(view.Now(), odds);
}

void
IncidentExplainer::Complete(Incident& incident) const
{
    incident.TakeExplanationsOf(m_told.at(incident.number).incident);
}

void
IncidentExplainer::NoteTroubles(Nanos now, const ClusterOdds& odds)
{
    std::set<uint32_t> troubled;
    for (const Told& told : m_told | std::views::values)
    {
        if (told.closedAt >= now)
        {
            troubled.merge(ServersOf(told.incident));
        }
    }
    for (const auto& [id, server] : odds.servers)
    {
        const auto isRaised = [](float each) { return each > ODDS_OF_TROUBLE; };
        if (std::ranges::any_of(server.slow | std::views::values, isRaised) ||
            (odds.judgesLies && isRaised(server.lie)))
        {
            troubled.insert(id);
        }
    }
    for (const auto& [link, own] : odds.links)
    {
        if (own > ODDS_OF_TROUBLE)
        {
            troubled.insert({link.first, link.second});
        }
    }
    for (auto& [path, history] : m_histories)
    {
        if (troubled.contains(path.from) || troubled.contains(path.to))
        {
            history.NoteTrouble(now);
        }
    }
}

void
IncidentExplainer::Explain(const ClusterView& view,
                           const ClusterOdds& odds,
                           const LearnedOdds* learned,
                           Incident& incident) const
{
    Histories running;
    for (const auto& [path, history] : m_histories)
    {
        if (view.Now() - history.LastTime() <= m_tick + DIAGNOSIS_STEP)
        {
            running.emplace(path, &history);
        }
    }
    const auto shows = [&incident](Path path) { return Shows(path, incident); };
    if (incident.detail == Incident::Detail::PROVEN)
    {
        incident.explanations = {ExplainProof(incident.server)};
    }
    else if (incident.detail == Incident::Detail::ACCUSED)
    {
        Explanation& own = incident.explanations.emplace_back("accusations");
        own.value = static_cast<double>(incident.accusers.size());
        own.server = incident.server;
        own.observers = incident.accusers;
    }
    else if (incident.detail == Incident::Detail::VOTES_MISSING)
    {
        incident.explanations = {ExplainMissingVotes(view, incident)};
    }
    else if (!IsScored(incident))
    {
        incident.explanations = ExplainSilence(view, incident);
    }
    else if (std::ranges::any_of(running | std::views::keys, shows))
    {
        ExplainScore(running, SampleAround(incident, view.GetContacts(), odds), learned, incident);
    }
    incident.overlaps = OverlapsOf(incident);
    incident.confidence = ConfidenceIn(incident);
}

void
IncidentExplainer::ExplainScore(const Histories& running,
                                const std::set<uint32_t>& sample,
                                const LearnedOdds* learned,
                                Incident& incident) const
{
    const PairModel& model = m_model.value();
    Histories rescored = running;
    std::erase_if(rescored, [&](const auto& pair) {
        return (learned || !model.config.isCentral) &&
               !(sample.contains(pair.first.from) && sample.contains(pair.first.to));
    });
    const auto seen = learned ? std::vector<std::size_t>() : ColumnsOf(model.config.Inputs());
    const std::set<uint32_t> servers = ServersOf(incident);
    std::map<Path, std::vector<float>> usualRows;
    MeasurementSet candidates;
    candidates[std::to_underlying(Measured::WRITE_TIME)] = learned != nullptr; // for the DiskAlarm
    for (const auto& [path, history] : rescored)
    {
        if (servers.contains(path.from) || servers.contains(path.to))
        {
            const std::vector<float>& usual = usualRows[path] = history->UsualRow();
            candidates |= ChangedIn(history->RowBefore(0), usual, seen);
            candidates |= ChangedIn(history->RowBefore(model.Ticks()), usual, seen);
        }
    }
    const Rescore rescore = learned ? std::bind_front(&LearnedOdds::Rescore, learned, sample)
                                    : RescoreOfPairs(model, rescored, incident, usualRows);
    MeasurementSet unusual;
    for (std::size_t place = 0; place < MEASUREMENT_COUNT; ++place)
    {
        const Explanation each = ExplainMeasurement(place, incident, running);
        unusual[place] = each.value > each.usualHigh + Measurements()[place].resolution;
    }
    const Attribution attribution =
        rescore ? Attribute(incident, usualRows, candidates, unusual, rescore) : Attribution();
    for (const auto& [place, share] : attribution.drivers)
    {
        incident.explanations.push_back(ExplainMeasurement(place, incident, running));
        incident.explanations.back().share = share;
    }
    if (attribution.drivers.empty())
    {
        incident.explanations = {MostUnusualOfCause(incident, running)};
        return;
    }
    incident.scores = attribution.scores;
}

Explanation
IncidentExplainer::ExplainProof(uint32_t liar) const
{
    Explanation explanation{"proof"};
    explanation.server = liar;
    for (const auto& [path, rule] : m_proofs)
    {
        if (path.from == liar && !rule.empty())
        {
            explanation.measurement = "proof of " + rule;
        }
        if (path.from == liar)
        {
            explanation.observers.insert(path.to);
        }
    }
    return explanation;
}

uint32_t
IncidentExplainer::OverlapsOf(const Incident& incident) const
{
    const std::set<uint32_t> servers = ServersOf(incident);
    return std::ranges::count_if(m_told, [&](const auto& other) {
        return other.first != incident.number &&
               std::ranges::any_of(ServersOf(other.second.incident),
                                   [&servers](uint32_t each) { return servers.contains(each); });
    });
}

} // namespace ns3::neural
