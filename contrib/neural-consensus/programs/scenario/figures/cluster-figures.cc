// SPDX-License-Identifier: MIT
#include "cluster-figures.h"

#include "model/faults/fault-kind.h"

#include <algorithm>

namespace ns3
{

ClusterFigures
MeasureCluster(const RunRecord& run, const RunSpan& span)
{
    ClusterFigures figures;
    for (const StandingRecord& record : run.standings)
    {
        const bool counts = record.time >= span.begin;
        figures.elections += counts && record.standing.coordinator ? 1 : 0;
        figures.candidacies += counts && record.standing.role == "candidate" ? 1 : 0;
        // A term of Raft lasts, but the rounds of Tendermint begin anew with each block.
        const bool isTerm = record.standing.role == "leader" || record.standing.role == "follower";
        if (counts || isTerm)
        {
            figures.highestAttempt = std::max(figures.highestAttempt, record.standing.attempt);
        }
    }
    figures.commits = run.commits - run.earlyCommits;
    figures.longestPause = std::max(run.longestPause, span.end - run.latestCommit);
    if (run.firstCommit)
    {
        figures.startUp = Max(*run.firstCommit - span.begin, Time(0));
    }
    return figures;
}

bool
CouldAllVote(const faults::FaultLog& log)
{
    const auto isByzantine = [](const faults::FaultRecord& fault) {
        return faults::TruthOf(fault).failureClass == "byzantine";
    };
    return log.downs.empty() && log.pauses.empty() && log.cuts.empty() &&
           std::ranges::none_of(log.faults, isByzantine);
}

} // namespace ns3
