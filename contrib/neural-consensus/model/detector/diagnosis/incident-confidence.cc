// SPDX-License-Identifier: MIT
#include "incident-confidence.h"

#include "cluster-odds.h"
#include "reports.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ns3::neural
{

namespace
{

// A logistic regression, whose weights `scripts/workflow.sh trust` fits and prints.
constexpr double WEIGHT_OF_OVERLAPS = -0.79;
constexpr double WEIGHT_OF_ODDS = 0.41;
constexpr double ODDS_OF_RARE_KIND = 1.89;
const std::map<std::string, double> ODDS_OF_KIND{
    {"byzantine", 3.35},
    {"crashed", 4.89},
    {"cut link", 1.59},
    {"cut links", 0.99},
    {"paused", -1.49},
    {"pre-failure", -0.54},
    {"proven lie", 4.22},
    {"restarted", 4.03},
    {"slow disk", 2.05},
    {"slow link", 1.35},
    {"slow memory", 2.36},
    {"slow path", 0.37},
    {"slow paths", 0.56},
    {"slow processor", 2.66},
    {"split", 1.41},
    {"was down", 2.48},
};

/** @return whether the paths are all those between two groups of servers */
bool
IsCleanSplit(const std::set<Path>& paths)
{
    std::map<uint32_t, std::set<uint32_t>> unheard;
    for (const auto [from, to] : paths)
    {
        unheard[to].insert(from);
    }
    const auto isAcross = [&](Path path) {
        const auto other = unheard.find(path.from);
        return other != unheard.end() &&
               other->second.size() + unheard.at(path.to).size() == unheard.size();
    };
    return std::ranges::all_of(paths, isAcross);
}

} // namespace

std::string
KindOf(const Incident& incident)
{
    constexpr std::array OF_DETAILS{"",
                                    "restarted",
                                    "all down",
                                    "paused",
                                    "proven lie",
                                    "was down",
                                    "votes missing",
                                    "accused"};
    if (incident.detail != Incident::Detail::NONE)
    {
        return OF_DETAILS.at(static_cast<std::size_t>(incident.detail));
    }
    const bool isOneLink = LinksOf(incident.paths).size() == 1;
    switch (incident.failureClass)
    {
    case FailureClass::PARTITIONED:
        return isOneLink ? "cut link" : IsCleanSplit(incident.paths) ? "split" : "cut links";
    case FailureClass::SLOW:
        if (incident.server == 0)
        {
            return isOneLink ? "slow path" : "slow paths";
        }
        return "slow " + FailureCauseName(incident.cause);
    default:
        return detection::FailureClassName(incident.failureClass);
    }
}

double
ConfidenceIn(const Incident& incident)
{
    const auto kind = ODDS_OF_KIND.find(KindOf(incident));
    double odds = (kind == ODDS_OF_KIND.end() ? ODDS_OF_RARE_KIND : kind->second) +
                  WEIGHT_OF_OVERLAPS * std::log1p(incident.overlaps);
    if (const auto& scores = incident.scores)
    {
        const double own = std::log(scores->actual / (1 - scores->actual));
        odds += WEIGHT_OF_ODDS * std::clamp<double>(own, 0, CERTAIN_ODDS);
    }
    return ScoreOf(odds);
}

} // namespace ns3::neural
