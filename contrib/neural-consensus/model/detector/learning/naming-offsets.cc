// SPDX-License-Identifier: MIT
#include "naming-offsets.h"

#include "evaluation.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace ns3::neural
{

namespace
{

/** @param rows with logarithms of probabilities */
double
SumF1(const std::vector<JudgedRow>& rows, const ClassOffsets& offsets)
{
    ConfusionMatrix confusion;
    for (const JudgedRow& row : rows)
    {
        ClassOffsets logits{};
        std::ranges::transform(row.probability, offsets, logits.begin(), std::plus<>());
        const auto named =
            static_cast<FailureClass>(std::ranges::max_element(logits) - logits.begin());
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            if (row.truth[i] > 0)
            {
                confusion.Add(static_cast<FailureClass>(i), named, row.weight * row.truth[i]);
            }
        }
    }
    double sum = -confusion.F1(FailureClass::PRE_FAILURE).value_or(0) / 2;
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        sum += confusion.F1(static_cast<FailureClass>(i)).value_or(0);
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

} // namespace ns3::neural
