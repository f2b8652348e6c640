// SPDX-License-Identifier: MIT
#include "pair-rescoring.h"

#include "reports.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ns3::neural
{

namespace
{

/** @return the scores of the paths in each of the cases, one case behind the other */
std::vector<Scores>
ScoreCases(const PairModel& model,
           const std::map<Path, const PairHistory*>& histories,
           std::span<const Counterfactual> cases)
{
    std::vector<PeerPair> pairs;
    std::vector<std::vector<float>> ticks(model.Ticks());
    for (const Counterfactual& each : cases)
    {
        for (const auto& [path, history] : histories)
        {
            pairs.push_back({path.to, path.from});
            for (const auto [age, rows] : std::views::enumerate(ticks | std::views::reverse))
            {
                const std::vector<float>& row = history->RowBefore(age);
                rows.append_range(row);
                each.Apply(path, std::span(rows).last(row.size()));
            }
        }
    }
    return model.score(pairs, ticks);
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

std::vector<float>
RescorePairs(const PairModel& model,
             const std::map<Path, const PairHistory*>& histories,
             const Incident& incident,
             std::span<const Counterfactual> cases)
{
    std::map<Path, const PairHistory*> scored = histories;
    const bool isCentral = model.config.isCentral; // and so needs each pair once in a batch
    std::erase_if(scored,
                  [&](const auto& pair) { return !isCentral && !Shows(pair.first, incident); });
    std::vector<Scores> scores;
    for (const auto batch : cases | std::views::chunk(isCentral ? 1 : std::ssize(cases)))
    {
        scores.append_range(ScoreCases(model, scored, batch));
    }
    std::vector<float> odds;
    for (const auto ofCase : scores | std::views::chunk(std::ssize(scored)))
    {
        float sum = 0;
        float observers = 0;
        for (const auto& [path, each] : std::views::zip(scored | std::views::keys, ofCase))
        {
            if (Shows(path, incident))
            {
                sum += OddsIn(each, incident.failureClass);
                ++observers;
            }
        }
        odds.push_back(sum / observers);
    }
    return odds;
}

} // namespace ns3::neural
