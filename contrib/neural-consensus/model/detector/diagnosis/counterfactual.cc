// SPDX-License-Identifier: MIT
#include "counterfactual.h"

#include "cluster-odds.h"

#include <algorithm>
#include <random>
#include <ranges>

namespace ns3::neural
{

namespace
{

constexpr std::size_t MOST_DRIVERS = 3;
/** A measurement with less of the effect is not worth a reader's time. */
constexpr double LEAST_SHARE = 0.1;

std::vector<std::size_t>
PlacesIn(MeasurementSet set)
{
    return std::views::iota(0UZ, set.size()) |
           std::views::filter([set](std::size_t place) { return set[place]; }) |
           std::ranges::to<std::vector>();
}

/** @return three of the measurements, which the number of the incident draws */
MeasurementSet
DrawnFrom(MeasurementSet others, uint32_t seed)
{
    std::mt19937 random(seed); // its numbers are the same everywhere, unlike those of distributions
    MeasurementSet drawn;
    while (drawn.count() < MOST_DRIVERS && drawn != others)
    {
        const std::vector<std::size_t> left = PlacesIn(others & ~drawn);
        drawn.set(left[random() % left.size()]);
    }
    return drawn;
}

} // namespace

void
Counterfactual::Apply(Path path, std::span<float> row) const
{
    const auto usual = usualRows.find(path);
    for (std::size_t place = 0; usual != usualRows.end() && place < putBack.size(); ++place)
    {
        for (const std::size_t feature : Measurements()[place].features)
        {
            if (putBack[place] && feature < row.size())
            {
                row[feature] = usual->second[feature];
            }
        }
    }
}

Attribution
Attribute(const Incident& incident,
          const std::map<Path, std::vector<float>>& usualRows,
          MeasurementSet candidates,
          MeasurementSet unusual,
          const Rescore& rescore)
{
    const std::vector<std::size_t> places = PlacesIn(candidates);
    std::vector<Counterfactual> cases{{usualRows, {}}, {usualRows, candidates}};
    for (const std::size_t place : places)
    {
        cases.push_back({usualRows, MeasurementSet().set(place)});
        cases.push_back({usualRows, MeasurementSet(candidates).reset(place)});
    }
    const std::vector<float> odds = rescore(incident, cases);
    const float actual = odds[0];
    const float usual = odds[1];

    Attribution result;
    double sum = 0;
    for (const auto [index, place] : std::views::enumerate(places))
    {
        const double effect = (actual - odds[2 + 2 * index]) + (odds[3 + 2 * index] - usual);
        if (effect > 0)
        {
            result.drivers.emplace_back(place, effect);
            sum += effect;
        }
    }
    std::ranges::stable_sort(result.drivers, std::greater(), [](const auto& each) {
        return each.second;
    });
    std::erase_if(result.drivers,
                  [sum](const auto& each) { return each.second < LEAST_SHARE * sum; });
    const auto isUnusual = [unusual](const auto& each) { return unusual[each.first]; };
    if (std::ranges::any_of(result.drivers, isUnusual))
    {
        std::erase_if(result.drivers, std::not_fn(isUnusual));
    }
    result.drivers.resize(std::min(result.drivers.size(), MOST_DRIVERS));
    MeasurementSet named;
    for (auto& [place, effect] : result.drivers)
    {
        named.set(place);
        effect /= sum;
    }

    const std::vector<Counterfactual> checks{
        {usualRows, named},
        {usualRows, DrawnFrom(candidates & ~named, incident.number)}};
    const std::vector<float> without = rescore(incident, checks);
    result.scores = {ScoreOf(actual), ScoreOf(without[0]), ScoreOf(without[1])};
    return result;
}

} // namespace ns3::neural
