// SPDX-License-Identifier: MIT
#include "pair-rescoring.h"

#include "reports.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <ranges>

namespace ns3::neural
{

namespace
{

using PairHistories = std::map<Path, const PairHistory*>;

/** @return the scores of the paths in each of the cases, one case behind the other */
std::vector<Scores>
ScoreCases(const PairModel& model,
           const PairHistories& histories,
           std::size_t usualTicks,
           std::span<const Counterfactual> cases)
{
    std::vector<PeerPair> pairs;
    std::vector<std::vector<float>> ticks(usualTicks + model.Ticks());
    for (const Counterfactual& each : cases)
    {
        for (const auto& [path, history] : histories)
        {
            pairs.push_back({path.to, path.from});
            for (std::size_t age = 0; age < ticks.size(); ++age)
            {
                const bool isUsual = age >= model.Ticks() && each.usualRows.contains(path);
                const auto& row = isUsual ? each.usualRows.at(path) : history->RowBefore(age);
                std::vector<float>& rows = ticks[ticks.size() - 1 - age];
                rows.append_range(row);
                each.Apply(path, std::span(rows).last(row.size()));
            }
        }
    }
    return model.score(pairs, ticks);
}

std::vector<float>
RescorePairs(const PairModel& model,
             const PairHistories& histories,
             std::size_t usualTicks,
             const Incident& incident,
             std::span<const Counterfactual> cases)
{
    std::vector<Scores> scores;
    // A central monitor needs each pair once in a batch.
    for (const auto batch :
         cases | std::views::chunk(model.config.isCentral ? 1 : std::ssize(cases)))
    {
        scores.append_range(ScoreCases(model, histories, usualTicks, batch));
    }
    std::vector<float> odds;
    for (const auto ofCase : scores | std::views::chunk(std::ssize(histories)))
    {
        std::vector<float> own;
        for (const auto& [path, each] : std::views::zip(histories | std::views::keys, ofCase))
        {
            if (Shows(path, incident))
            {
                own.push_back(OddsIn(each, incident.failureClass));
            }
        }
        // A lie may have a single victim.
        odds.push_back(incident.failureClass == FailureClass::BYZANTINE
                           ? std::ranges::max(own)
                           : std::reduce(own.begin(), own.end()) / static_cast<float>(own.size()));
    }
    return odds;
}

} // namespace

std::size_t
PairModel::Ticks() const
{
    constexpr std::size_t TICKS_TO_SETTLE = 10; // of a model with a state
    return std::max(config.window, TICKS_TO_SETTLE);
}

float
OddsIn(const Scores& scores, FailureClass failureClass)
{
    const auto chanceOf = [&scores](FailureClass each) {
        return scores.probability.at(static_cast<std::size_t>(each));
    };
    const float chance = HasCause(failureClass)
                             ? chanceOf(FailureClass::SLOW) + chanceOf(FailureClass::PRE_FAILURE)
                             : chanceOf(failureClass);
    return std::clamp(std::log(chance / std::max(1 - chance, 0.0F)), -CERTAIN_ODDS, CERTAIN_ODDS);
}

Rescore
RescoreOfPairs(const PairModel& model,
               PairHistories histories,
               const Incident& incident,
               const std::map<Path, std::vector<float>>& usualRows)
{
    constexpr std::size_t TICKS_OF_BASELINE = 100;
    const auto shows = [&incident](const auto& pair) { return Shows(pair.first, incident); };
    if (!model.config.isCentral)
    {
        std::erase_if(histories, std::not_fn(shows));
    }
    const std::array actual{Counterfactual{usualRows, {}}};
    for (const std::size_t usualTicks : {0UZ, TICKS_OF_BASELINE})
    {
        if (std::ranges::any_of(histories, shows) &&
            RescorePairs(model, histories, usualTicks, incident, actual).front() > 0)
        {
            return std::bind_front(RescorePairs, std::cref(model), histories, usualTicks);
        }
    }
    return nullptr;
}

} // namespace ns3::neural
