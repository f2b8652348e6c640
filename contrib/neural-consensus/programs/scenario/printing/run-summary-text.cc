// SPDX-License-Identifier: MIT
// The verbose form of a run's summary. Scripts read these lines and tables, so they stay as they
// are.

#include "incident-text.h"
#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/files/print-table.h"
#include "programs/scenario/figures/cluster-figures.h"
#include "run-remarks.h"
#include "safety-text.h"
#include "summary-forms.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace ns3
{

namespace
{

std::string
Rounded(double seconds)
{
    return Format("{:.3f}", seconds);
}

std::string
Cell(const std::optional<Time>& time)
{
    return time ? Rounded(time->GetSeconds()) + " s" : "-";
}

/** "80 % by the pretrained forecast, 20 % by the longest wait"; the model is named even at 0. */
std::string
TellReasons(const ReasonCounts::Counts& counts, const std::string& model, bool inPercent)
{
    using detection::Reason;
    const auto all =
        static_cast<double>(std::accumulate(counts.begin(), counts.end(), uint64_t{0}));
    const auto amount = [&](uint64_t count) {
        const double percent = 100 * static_cast<double>(count) / std::max(all, 1.0);
        return !inPercent                   ? std::to_string(count)
               : count > 0 && percent < 0.5 ? "under 1 %"
                                            : std::to_string(std::lround(percent)) + " %";
    };
    const auto count = [&](Reason reason) { return counts.at(static_cast<std::size_t>(reason)); };
    std::string text = amount(count(Reason::FORECAST) + count(Reason::CLASSIFIER)) + " by " + model;
    for (const Reason reason : {Reason::LONGEST_WAIT, Reason::TIMEOUT, Reason::OTHER_OBSERVERS})
    {
        if (count(reason) > 0)
        {
            text += ", " + amount(count(reason)) + " by the " + detection::ReasonName(reason);
        }
    }
    return text;
}

/** The first columns of a fault's row. */
std::vector<std::string>
CellsOfFault(const faults::FaultRecord& fault)
{
    return {Rounded(ToTime(fault.span.start).GetSeconds()),
            faults::FaultKindName(fault.kind),
            fault.target};
}

void
PrintCluster(std::ostream& out, const RunSummary& summary, const ClusterOutages* outages)
{
    const ProtocolTraits& protocol = summary.GetSetting().protocol;
    const RunRecord& record = summary.GetRecord();
    const RunSpan& span = summary.GetQos().GetSpan();
    const ClusterFigures cluster = MeasureCluster(record, span);
    if (outages != nullptr && outages->needsLeader)
    {
        out << protocol.title << ": " << Counted(cluster.elections, "election", "elections")
            << " won, highest term " << cluster.highestAttempt << ", "
            << Counted(cluster.commits, "entry", "entries") << " committed, "
            << Rounded(outages->leaderless.GetSeconds()) << " s without a leader\n";
    }
    else if (protocol.kind == ProtocolTraits::Kind::LOG)
    {
        out << protocol.title << ": " << CountedCommits(protocol, cluster.commits)
            << " committed, longest pause " << Rounded(cluster.longestPause.GetSeconds()) << " s\n";
    }
    else if (protocol.kind == ProtocolTraits::Kind::CHAIN)
    {
        out << protocol.title << ": " << Counted(cluster.commits, "block", "blocks") << ", up to "
            << Counted(cluster.highestAttempt, "round", "rounds") << " for one, longest pause "
            << Rounded(cluster.longestPause.GetSeconds()) << " s";
        if (record.leastMargin && *record.leastMargin <= 0)
        {
            out << (CouldAllVote(summary.GetLog())
                        ? "; all validators were up, but votes were late or lost, and a step waited"
                        : "; halted without a quorum,")
                << " with the votes of "
                << std::lround(1000 * (*record.leastMargin + 2.0 / 3)) / 10.0
                << " % of the voting power where it needs over two thirds";
        }
        else if (record.leastMargin)
        {
            out << "; at least " << std::lround(1000 * *record.leastMargin) / 10.0
                << " % of the voting power more than needed for these blocks";
        }
        out << '\n';
    }
    if (cluster.startUp)
    {
        out << (cluster.startUp->IsZero()
                    ? "Warm-up: until " + Rounded(span.begin.GetSeconds())
                    : "Start-up: first commit after " + Rounded(cluster.startUp->GetSeconds()))
            << " s";
        if (const ClusterOutages& down = summary.GetOutages(); down.uptime)
        {
            const bool isCut = down.endOfStartUp < span.begin + *cluster.startUp;
            out << "; since " << (isCut ? Rounded(down.endOfStartUp.GetSeconds()) + " s" : "then")
                << " down for " << Rounded(down.downtime.Length().GetSeconds()) << " s, uptime "
                << Rounded(100 * *down.uptime) << " %";
        }
        out << '\n';
    }
}

void
PrintClients(std::ostream& out, const RunSummary& summary, const ClientFigures& figures)
{
    if (figures.operations == 0)
    {
        return;
    }
    const Time length = summary.GetQos().GetSpan().end - summary.GetQos().GetSpan().begin;
    out << "Clients: " << figures.answered << " of "
        << Counted(figures.operations, "operation", "operations") << " answered, "
        << Rounded(static_cast<double>(figures.answered) / length.GetSeconds()) << "/s";
    if (figures.answered > 0 && figures.latencies.Percentile(1))
    {
        const auto milliseconds = [&](double share) {
            return Rounded(1000 *
                           figures.latencies.Percentile(share).value_or(Time()).GetSeconds());
        };
        out << ", median " << milliseconds(0.5) << " ms, 99th percentile " << milliseconds(0.99)
            << " ms, longest " << milliseconds(1) << " ms";
    }
    out << '\n';
    if (figures.lostShare)
    {
        const bool givesUpEarlier = summary.GetSetting().clientTimeout.value_or(Time::Max()) <
                                    summary.GetSetting().latencyLimit;
        out << "Clients lose " << std::lround(3600 * *figures.lostShare)
            << " s an hour in requests that wait over "
            << 1000 * summary.GetSetting().latencyLimit.GetSeconds() << " ms (--latency-limit)"
            << (givesUpEarlier ? ", or that time out sooner\n" : "\n");
    }
}

void
PrintFaults(std::ostream& out, const RunSummary& summary, const ClusterOutages* outages)
{
    if (summary.GetFaults().empty())
    {
        out << "No fault was injected.\n";
        return;
    }
    std::vector<std::vector<std::string>> table{{"time, s", "fault", "server"}};
    if (outages != nullptr)
    {
        table.front().insert(table.front().end(),
                             {"election began after", "new leader committed after"});
    }
    for (const auto& outcome : summary.GetFaults())
    {
        std::vector<std::string>& row = table.emplace_back(CellsOfFault(outcome.fault));
        const auto failover = outages != nullptr ? outages->failovers[outcome.place] : std::nullopt;
        if (failover)
        {
            const bool hasBegun = failover->isDone || failover->election.count() > 0;
            row.push_back((hasBegun ? "" : "over ") + Cell(ToTime(failover->detection)));
            row.push_back((failover->isDone ? "" : "over ") + Cell(ToTime(failover->Length())));
        }
        row.resize(table.front().size(), "-");
    }
    PrintTable(out, table);
}

void
PrintSuspicions(std::ostream& out, const RunSummary& summary)
{
    std::vector<std::vector<std::string>> table{{"time, s",
                                                 "fault",
                                                 "server",
                                                 "detector",
                                                 "observers",
                                                 "first after",
                                                 "median after",
                                                 "trusted again after"}};
    for (const auto& outcome : summary.GetFaults())
    {
        const auto isNoticed = [](const auto& each) { return each.second.noticed > 0; };
        if (std::ranges::none_of(outcome.suspected, isNoticed))
        {
            continue;
        }
        std::vector<std::string> row = CellsOfFault(outcome.fault);
        for (const auto& detector : summary.GetQos().GetDetectors())
        {
            const FaultNotice& notice = outcome.suspected.at(detector);
            row.insert(row.end(),
                       {detector,
                        OutOf(notice.noticed, notice.observers),
                        Cell(notice.first),
                        Cell(notice.median),
                        outcome.trusted.empty() ? "-" : Cell(outcome.trusted.at(detector).median)});
            table.push_back(std::exchange(row, std::vector<std::string>(3)));
        }
    }
    if (table.size() > 1)
    {
        out << "\nFaults that raised a suspicion:\n\n";
        PrintTable(out, table);
    }
    else if (!summary.GetFaults().empty())
    {
        out << "\nNo fault raised a suspicion.\n";
    }
}

void
PrintMistakes(std::ostream& out, const RunSummary& summary)
{
    for (const auto& name : summary.GetQos().GetDetectors())
    {
        const DetectorOutcome& outcome = summary.GetDetectors().at(name);
        out << (name == summary.GetQos().GetDetectors().front() ? "\nFalse positives: " : ", ")
            << name << " " << outcome.mistakes << " in " << Rounded(outcome.pairHours)
            << " pair-hours";
    }
    out << '\n';
    for (const auto& [name, model] : summary.GetModels())
    {
        const ReasonCounts& reasons = summary.GetRecord().reasons.at(name);
        if (model.detector.decider == neural::Decider::FORECAST)
        {
            out << "Deadlines of " << name << ": "
                << TellReasons(reasons.deadlines, model.decider, true) << '\n';
        }
        out << "Suspicions of " << name << ": "
            << TellReasons(reasons.suspicions, model.decider, false) << '\n';
    }
}

void
PrintTotals(std::ostream& out, const RunSummary& summary)
{
    std::vector<std::vector<std::string>> table{{"detector",
                                                 "outages detected",
                                                 "median time",
                                                 "false positives",
                                                 "right class by most observers"}};
    for (const auto& name : summary.GetQos().GetDetectors())
    {
        const DetectorOutcome& outcome = summary.GetDetectors().at(name);
        table.push_back({name,
                         OutOf(outcome.detected, outcome.outages),
                         Cell(outcome.medianDetection),
                         std::to_string(outcome.mistakes),
                         OutOf(outcome.classesRight, outcome.classifiable)});
    }
    out << "\nAll faults:\n\n";
    PrintTable(out, table);
}

} // namespace

void
PrintVerbose(std::ostream& out, const RunSummary& summary)
{
    const ClusterOutages* outages = summary.GetOutagesOfLeaders();
    PrintFaults(out, summary, outages != nullptr && outages->needsLeader ? outages : nullptr);
    for (const IncidentTable& table : summary.GetIncidents())
    {
        PrintIncidents(out, table);
    }
    out << '\n';
    PrintCluster(out, summary, outages);
    PrintClients(out, summary, summary.GetClients());
    if (summary.GetSetting().protocol.kind != ProtocolTraits::Kind::NONE)
    {
        out << TellSafety(summary.GetSafety()) << '\n';
    }
    for (const std::string& remark : Remarks(summary, Notes(summary)))
    {
        out << remark << '\n';
    }
    if (!summary.GetQos().GetDetectors().empty())
    {
        PrintSuspicions(out, summary);
        PrintMistakes(out, summary);
        if (summary.GetFaults().size() > 1)
        {
            PrintTotals(out, summary);
        }
    }
}

} // namespace ns3
