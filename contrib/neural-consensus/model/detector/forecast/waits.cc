// SPDX-License-Identifier: MIT
#include "waits.h"

#include "model/codec/quick-exp.h"
#include "model/codec/quick-log.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <cmath>

namespace ns3::forecast
{

namespace
{

using Moment = LatenessDistribution<double>::Moment;

constexpr std::size_t SOON = 14; //!< moments in the first period
constexpr std::size_t DUE = 5;   //!< heartbeats whose time is looked at more closely
constexpr std::size_t LATE = 18; //!< moments after them, each a tenth later than the one before
constexpr std::size_t LAST = 8;  //!< and each a third, up to 300 periods
constexpr std::array<double, 8> AFTER{0, 0.01, 0.03, 0.08, 0.2, 0.35, 0.5, 0.75}; //!< one was due
static_assert(MOMENTS == SOON + DUE * AFTER.size() + LATE + LAST);

/** Moments at which a suspicion may begin, the first one first. */
struct Choices
{
    Choices()
    {
        std::size_t next = 0;
        const auto add = [&](double at) {
            const Moment moment(at);
            lateness[next] = at;
            moments.log[next] = static_cast<float>(moment.log);
            moments.logNext[next] = static_cast<float>(moment.logNext);
            moments.logLost[next] = static_cast<float>(moment.logLost);
            moments.logDelay[next] = static_cast<float>(moment.logDelay);
            ++next;
        };
        for (const double at : std::array<double, SOON>{0.002,
                                                        0.004,
                                                        0.008,
                                                        0.014,
                                                        0.022,
                                                        0.035,
                                                        0.06,
                                                        0.1,
                                                        0.16,
                                                        0.24,
                                                        0.35,
                                                        0.47,
                                                        0.6,
                                                        0.78})
        {
            add(at);
        }
        for (std::size_t due = 1; due <= DUE; ++due)
        {
            for (const double after : AFTER)
            {
                add(static_cast<double>(due) + after);
            }
        }
        add(DUE + 1);
        for (std::size_t i = 1; i < LATE + LAST; ++i)
        {
            add(lateness[next - 1] * (i < LATE ? 1.1 : 4.0 / 3));
        }
    }

    std::array<double, MOMENTS> lateness{}; //!< in periods
    LatenessDistribution<double>::Moments<MOMENTS> moments;
};

/** @return the index of the moment with the least cost, from `first` on */
std::size_t
FindCheapest(const std::array<double, MOMENTS>& lateness,
             const std::array<float, MOMENTS>& chances,
             double cost,
             std::size_t first)
{
    std::size_t best = first;
    double least = lateness[first] + cost * chances[first];
    for (std::size_t i = first + 1; i < MOMENTS && lateness[i] < least; ++i)
    {
        const double total = lateness[i] + cost * chances[i];
        if (total < least)
        {
            least = total;
            best = i;
        }
    }
    return best;
}

const Choices&
AllChoices()
{
    static const Choices choices;
    return choices;
}

NC_WIDE_VECTORS std::array<float, MOMENTS>
ChancesOf(const LatenessDistribution<double>& distribution, const Choices& choices)
{
    return distribution.SurvivalAll(choices.moments);
}

} // namespace

Outlook::Outlook(const LatenessDistribution<double>& distribution)
    : Outlook(ChancesOf(distribution, AllChoices()))
{
}

Outlook::Outlook(const std::array<float, MOMENTS>& chances)
    : m_chances(chances)
{
    std::size_t best = 0; // the more a mistake costs, the longer is waited
    double next = LEAST_COST;
    for (std::size_t i = 0; i < COSTS; ++i, next *= COST_STEP)
    {
        best = FindCheapest(AllChoices().lateness, m_chances, next, best);
        m_waits.lateness[i] = AllChoices().lateness[best];
        m_waits.chance[i] = m_chances[best];
    }
}

const std::array<double, MOMENTS>&
Outlook::Moments()
{
    return AllChoices().lateness;
}

Waits
Outlook::Find(double cost) const
{
    Waits waits = m_waits;
    waits.chosen = AllChoices().lateness[FindCheapest(AllChoices().lateness, m_chances, cost, 0)];
    return waits;
}

const Waits&
Outlook::GetWaits() const
{
    return m_waits;
}

double
Outlook::LatenessAt(int surprise) const
{
    const float chance = codec::QuickExp(static_cast<float>(-surprise));
    const auto surpriseAt = [this](std::size_t i) -> double {
        return -codec::QuickLog(std::max(m_chances[i], 1e-30F));
    };
    const std::size_t cheapest = FindCheapest(Moments(), m_chances, 1 / chance, 0);
    for (std::size_t i = 0; i <= cheapest; ++i)
    {
        if (m_chances[i] <= chance)
        {
            // Between two moments, the surprise follows a straight line.
            const double from = i > 0 ? Moments()[i - 1] : 0;
            const double before = i > 0 ? surpriseAt(i - 1) : 0;
            const double share = (surprise - before) / std::max(surpriseAt(i) - before, 1e-9);
            return from + std::clamp(share, 0.0, 1.0) * (Moments()[i] - from);
        }
    }
    return Moments()[cheapest];
}

double
Outlook::ExpectedWait(double from, double to) const
{
    const auto& lateness = AllChoices().lateness;
    double wait = 0;
    for (std::size_t i = 1; i < MOMENTS && lateness[i - 1] < to; ++i)
    {
        const double span = std::min(lateness[i], to) - std::max(lateness[i - 1], from);
        wait += std::max(span, 0.0) * (m_chances[i - 1] + m_chances[i]) / 2;
    }
    return wait;
}

double
Outlook::Patience(double cost) const
{
    const auto& lateness = AllChoices().lateness;
    std::size_t best = 0;
    double least = cost * m_chances[0];
    double wait = 0;
    for (std::size_t i = 1; i < MOMENTS; ++i)
    {
        wait += (lateness[i] - lateness[i - 1]) * (m_chances[i - 1] + m_chances[i]) / 2;
        if (const double total = wait + cost * m_chances[i]; total < least)
        {
            least = total;
            best = i;
        }
    }
    return lateness[best];
}

} // namespace ns3::forecast
