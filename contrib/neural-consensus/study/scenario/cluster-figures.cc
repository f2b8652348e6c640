// SPDX-License-Identifier: MIT
#include "cluster-figures.h"

#include <algorithm>

namespace ns3
{

ClusterFigures
MeasureCluster(const RunRecord& run, const RunSpan& span)
{
    ClusterFigures figures;
    for (const StandingRecord& record : run.standings)
    {
        figures.elections += record.standing.coordinator ? 1 : 0;
        figures.candidacies += record.standing.role == "candidate" ? 1 : 0;
        figures.highestAttempt = std::max(figures.highestAttempt, record.standing.attempt);
    }
    figures.longestPause = std::max(run.longestPause, span.end - run.latestCommit);
    if (run.firstCommit)
    {
        figures.startUp = *run.firstCommit - span.begin;
    }
    return figures;
}

} // namespace ns3
