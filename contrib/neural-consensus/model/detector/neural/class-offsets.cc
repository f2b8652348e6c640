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
    return static_cast<FailureClass>(std::ranges::max_element(weights) - weights.begin());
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
