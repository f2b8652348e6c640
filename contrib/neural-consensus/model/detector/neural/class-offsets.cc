#include "class-offsets.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>

namespace ns3::neural
{

namespace
{

using Counts = std::array<double, CLASS_COUNT>;

/** @return how often each class is expected with these factors on the probabilities */
Counts
Expected(const std::vector<JudgedRow>& rows, const Counts& factors)
{
    Counts expected{};
    for (const JudgedRow& row : rows)
    {
        Counts scaled{};
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            scaled[i] = factors[i] * static_cast<double>(row.probability[i]);
        }
        const double share = row.weight / std::accumulate(scaled.begin(), scaled.end(), 1e-30);
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            expected[i] += scaled[i] * share;
        }
    }
    return expected;
}

} // namespace

namespace
{

/**
 * @param rows with logarithms of probabilities
 * @return the sum of the classes' F1. That of `pre-failure` counts half: a host that is about to
 * fail is slow as well, so each of them that is named costs a slow one.
 */
double
SumF1(const std::vector<JudgedRow>& rows, const ClassOffsets& offsets)
{
    constexpr Counts IMPORTANCE{1, 0.5, 1, 1, 1, 1};
    Counts right{};
    Counts named{};
    Counts truth{};
    for (const JudgedRow& row : rows)
    {
        std::size_t best = 0;
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            truth[i] += static_cast<double>(row.weight * row.truth[i]);
            best =
                row.probability[i] + offsets[i] > row.probability[best] + offsets[best] ? i : best;
        }
        named[best] += row.weight;
        right[best] += static_cast<double>(row.weight * row.truth[best]);
    }
    double sum = 0;
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        sum += truth[i] > 0 ? IMPORTANCE[i] * 2 * right[i] / (named[i] + truth[i]) : 0;
    }
    return sum;
}

} // namespace

ClassOffsets
FitNamingOffsets(const std::vector<JudgedRow>& rows, const ClassOffsets& offsets)
{
    std::vector<JudgedRow> logarithms = rows;
    for (JudgedRow& row : logarithms)
    {
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            row.probability[i] = std::log(std::max(row.probability[i], 1e-30F)) + offsets[i];
        }
    }
    // One class after the other, in ever smaller steps, as long as it gets better.
    ClassOffsets best{};
    double score = SumF1(logarithms, best);
    for (float step = 4; step > 0.1F; step /= 2)
    {
        for (std::size_t i = 1; i < CLASS_COUNT; ++i)
        {
            for (const float direction : {step, -step})
            {
                for (bool isBetter = true; isBetter;)
                {
                    ClassOffsets tried = best;
                    tried[i] += direction;
                    const double reached = SumF1(logarithms, tried);
                    isBetter = reached > score;
                    best = isBetter ? tried : best;
                    score = std::max(reached, score);
                }
            }
        }
    }
    return best;
}

std::array<float, CLASS_COUNT>
Weigh(const std::array<float, CLASS_COUNT>& probability, const ClassOffsets& offsets)
{
    std::array<float, CLASS_COUNT> weights{};
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        weights[i] = probability[i] * std::exp(offsets[i]);
    }
    return weights;
}

FailureClass
NameClass(const std::array<float, CLASS_COUNT>& probability, const ClassOffsets& offsets)
{
    const auto weights = Weigh(probability, offsets);
    return static_cast<FailureClass>(std::max_element(weights.begin(), weights.end()) -
                                     weights.begin());
}

ClassShares
CountShares(const std::vector<JudgedRow>& rows)
{
    // One more of each than was seen, so that one that is missing does not become impossible.
    ClassShares shares;
    shares.fill(1);
    for (const JudgedRow& row : rows)
    {
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            shares[i] += static_cast<double>(row.truth[i] * row.weight);
        }
    }
    const double sum = std::accumulate(shares.begin(), shares.end(), 0.0);
    for (double& share : shares)
    {
        share /= sum;
    }
    return shares;
}

ClassShares
EstimateShares(const std::vector<JudgedRow>& rows, const ClassShares& learnt)
{
    constexpr int MOST_ROUNDS = 200;
    constexpr double NEAR_ENOUGH = 1e-3;
    ClassShares shares = learnt;
    double change = 1;
    for (int round = 0; round < MOST_ROUNDS && change > NEAR_ENOUGH; ++round)
    {
        Counts factors;
        std::transform(shares.begin(),
                       shares.end(),
                       learnt.begin(),
                       factors.begin(),
                       std::divides<>());
        Counts expected = Expected(rows, factors);
        const double sum = std::accumulate(expected.begin(), expected.end(), 0.0) + CLASS_COUNT;
        change = 0;
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            const double share = (expected[i] + 1) / sum;
            change = std::max(change, std::abs(std::log(share / shares[i])));
            shares[i] = share;
        }
    }
    return shares;
}

ClassOffsets
FitClassOffsets(const std::vector<JudgedRow>& rows)
{
    constexpr double PSEUDO_COUNT = 1; // as in CountShares()
    constexpr int MOST_ROUNDS = 100;
    constexpr double NEAR_ENOUGH = 1e-3;
    Counts truth{};
    for (const JudgedRow& row : rows)
    {
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            truth[i] += static_cast<double>(row.weight * row.truth[i]);
        }
    }
    Counts factors;
    factors.fill(1);
    double change = 1;
    for (int round = 0; round < MOST_ROUNDS && change > NEAR_ENOUGH; ++round)
    {
        const Counts expected = Expected(rows, factors);
        change = 0;
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            const double ratio = (truth[i] + PSEUDO_COUNT) / (expected[i] + PSEUDO_COUNT);
            factors[i] *= ratio;
            change = std::max(change, std::abs(std::log(ratio)));
        }
    }
    ClassOffsets offsets{};
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        offsets[i] = static_cast<float>(std::log(factors[i] / factors[0]));
    }
    return offsets;
}

} // namespace ns3::neural
