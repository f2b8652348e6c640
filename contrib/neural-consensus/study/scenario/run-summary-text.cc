// SPDX-License-Identifier: MIT
// A run's summary for people: the lines and tables that it ends with.

#include "cluster-figures.h"
#include "model/host/nanos.h"
#include "print-table.h"
#include "real-time-summary.h"
#include "run-summary.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <numeric>

namespace ns3
{

namespace
{

std::string
Rounded(double seconds)
{
    char text[32];
    std::snprintf(text, sizeof(text), "%.3f", seconds);
    return text;
}

std::string
Cell(const FaultNotice& notice)
{
    if (!notice.first)
    {
        return "-";
    }
    return Rounded(notice.first->GetSeconds()) + "/" + Rounded(notice.median->GetSeconds()) + " (" +
           std::to_string(notice.noticed) + "/" + std::to_string(notice.observers) + ")";
}

/** "80 % by the shipped forecast, 20 % by the longest wait"; the model has its say even at 0. */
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

/** The first columns of a fault's row: kind, the time asked for, target. */
std::vector<std::string>
Name(const faults::FaultRecord& fault, faults::Nanos time)
{
    return {faults::FaultKindName(fault.kind),
            Rounded(static_cast<double>(time.count()) / 1e9),
            fault.target};
}

} // namespace

void
RunSummary::Print(std::ostream& out,
                  const std::string& protocol,
                  const std::vector<RaftOperationOutcome>& operations) const
{
    const RunSpan& span = m_qos.GetSpan();
    const bool hasLeader = protocol != "tendermint";
    const ClusterOutages outages = hasLeader ? GetOutages(operations) : ClusterOutages();
    const ClusterFigures cluster = MeasureCluster(m_record, span);
    if (hasLeader)
    {
        out << (protocol == "raft" ? "Raft" : protocol) << ": " << cluster.elections
            << " elections won, highest term " << cluster.highestAttempt << ", " << cluster.commits
            << " entries committed, " << Rounded(outages.leaderless.GetSeconds())
            << " s without a leader\n";
    }
    else
    {
        out << "Tendermint: " << cluster.commits << " blocks, up to " << cluster.highestAttempt
            << " rounds for one, longest pause " << Rounded(cluster.longestPause.GetSeconds())
            << " s";
        if (m_record.leastMargin)
        {
            out << "; at least " << std::lround(1000 * *m_record.leastMargin) / 10.0
                << " % of the voting power more than needed";
        }
        out << '\n';
    }
    if (cluster.startUp)
    {
        out << (cluster.startUp->IsZero()
                    ? "Warm-up: until " + Rounded(span.begin.GetSeconds())
                    : "Start-up: first commit after " + Rounded(cluster.startUp->GetSeconds()))
            << " s";
        if (outages.uptime)
        {
            const bool isCut = outages.endOfStartUp < span.begin + *cluster.startUp;
            out << "; since "
                << (isCut ? Rounded(outages.endOfStartUp.GetSeconds()) + " s" : "then")
                << " down for " << Rounded(outages.downtime.GetSeconds()) << " s, uptime "
                << Rounded(100 * *outages.uptime) << " %";
        }
        out << '\n';
    }
    const ClientFigures clients = GetClients();
    PrintClients(out, clients);
    if (const std::size_t partitions = m_log.faults.size() - m_faults.size(); partitions > 0)
    {
        out << "Network: " << partitions << (partitions == 1 ? " partition" : " partitions")
            << " that no fault injected, in which servers had no path to each other\n";
    }
    if (!m_record.lateness.empty())
    {
        out << TellRealTime(m_record) << '\n';
    }
    for (const auto& [operation, done, failure] : operations)
    {
        if (!done)
        {
            out << "Not done: " << ToString(operation) << " ("
                << (failure.empty() ? "not before the end of the run" : failure) << ")\n";
        }
    }
    for (const std::string& note : Notes(clients, hasLeader ? &outages : nullptr))
    {
        out << "Note: " << note << '\n';
    }
    for (const std::string& detector : m_classifiers)
    {
        PrintIncidents(out, detector);
    }
    PrintFailovers(out, hasLeader ? &outages : nullptr);
    if (!m_qos.GetDetectors().empty())
    {
        PrintSuspicions(out);
        PrintRecoveries(out);
        PrintMistakes(out);
        if (m_faults.size() > 1)
        {
            PrintTotals(out);
        }
    }
}

void
RunSummary::PrintClients(std::ostream& out, const ClientFigures& figures) const
{
    if (figures.operations == 0)
    {
        return;
    }
    const Time length = m_qos.GetSpan().end - m_qos.GetSpan().begin;
    out << "Clients: " << figures.answered << " of " << figures.operations
        << " operations answered, "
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
        out << "Clients lose " << std::lround(3600 * *figures.lostShare)
            << " s an hour\n  in requests that wait over "
            << 1000 * m_setting.latencyLimit.GetSeconds()
            << " ms (--latency-limit); this and the latencies leave the start-up out\n";
    }
}

/** Lists the faults that removed a leader, and the others where no table of detectors does. */
void
RunSummary::PrintFailovers(std::ostream& out, const ClusterOutages* outages) const
{
    std::vector<std::vector<std::string>> table{{"fault", "start_s", "target"}};
    if (outages != nullptr)
    {
        table.front().insert(table.front().end(), {"failover_s", "detection_s", "election_s"});
    }
    for (const auto& outcome : m_faults)
    {
        std::vector<std::string> row = Name(outcome.fault, outcome.fault.span.start);
        const auto failover = outages != nullptr ? outages->failovers[outcome.place] : std::nullopt;
        if (failover)
        {
            const auto seconds = [](faults::Nanos time) {
                return Rounded(ToTime(time).GetSeconds());
            };
            row.insert(row.end(),
                       {(failover->isDone ? "" : "over ") + seconds(failover->Length()),
                        seconds(failover->detection),
                        seconds(failover->election)});
        }
        row.resize(table.front().size(), "-");
        if (failover || m_qos.GetDetectors().empty())
        {
            table.push_back(std::move(row));
        }
    }
    if (table.size() > 1)
    {
        out << (outages != nullptr ? "\nFailover, from a fault that removes the leader to the next "
                                     "leader's first commit.\nIts detection_s is Raft's: until a "
                                     "server asks for votes:\n\n"
                                   : "\n");
        PrintTable(out, table);
    }
}

void
RunSummary::PrintSuspicions(std::ostream& out) const
{
    std::vector<std::vector<std::string>> table{{"fault", "start_s", "target"}};
    std::vector<std::string>& header = table.front();
    header.insert(header.end(), m_qos.GetDetectors().begin(), m_qos.GetDetectors().end());
    for (const auto& outcome : m_faults)
    {
        std::vector<std::string> row = Name(outcome.fault, outcome.fault.span.start);
        for (const auto& detector : m_qos.GetDetectors())
        {
            row.push_back(Cell(outcome.suspected.at(detector)));
        }
        table.push_back(std::move(row));
    }
    if (table.size() > 1)
    {
        out << "\nThe detectors' time from a fault to suspicion, first/median observer in s "
               "(observers that noticed):\n\n";
        PrintTable(out, table);
    }
}

void
RunSummary::PrintRecoveries(std::ostream& out) const
{
    std::vector<std::vector<std::string>> table{{"fault", "end_s", "target"}};
    table.front().insert(table.front().end(),
                         m_qos.GetDetectors().begin(),
                         m_qos.GetDetectors().end());
    for (const auto& outcome : m_faults)
    {
        if (outcome.trusted.empty())
        {
            continue;
        }
        std::vector<std::string> row = Name(outcome.fault, *outcome.fault.span.end);
        for (const auto& detector : m_qos.GetDetectors())
        {
            row.push_back(Cell(outcome.trusted.at(detector)));
        }
        table.push_back(std::move(row));
    }
    if (table.size() > 1)
    {
        out << "\nTime from a fault's end to trust again, first/median in s (of those that "
               "suspected):\n\n";
        PrintTable(out, table);
    }
}

void
RunSummary::PrintMistakes(std::ostream& out) const
{
    for (const auto& name : m_qos.GetDetectors())
    {
        const DetectorOutcome& outcome = m_detectors.at(name);
        out << (name == m_qos.GetDetectors().front() ? "\nMistakes: " : ", ") << name << " "
            << outcome.mistakes << " in " << Rounded(outcome.pairHours) << " pair-hours";
    }
    out << '\n';
    for (const auto& [name, model] : m_models)
    {
        const ReasonCounts& reasons = m_record.reasons.at(name);
        if (model.isAdaptive)
        {
            out << "Deadlines of " << name << ": "
                << TellReasons(reasons.deadlines, model.decider, true) << '\n';
        }
        out << "Suspicions of " << name << ": "
            << TellReasons(reasons.suspicions, model.decider, false) << '\n';
    }
}

void
RunSummary::PrintTotals(std::ostream& out) const
{
    const auto share = [](std::size_t part, std::size_t all) {
        return all == 0 ? "-" : std::to_string(part) + " of " + std::to_string(all);
    };
    std::vector<std::vector<std::string>> table{
        {"detector", "detected", "median_s", "false_positives", "classes_right"}};
    for (const auto& name : m_qos.GetDetectors())
    {
        const DetectorOutcome& outcome = m_detectors.at(name);
        table.push_back(
            {name,
             share(outcome.detected, outcome.outages),
             outcome.medianDetection ? Rounded(outcome.medianDetection->GetSeconds()) : "-",
             std::to_string(outcome.mistakes),
             share(outcome.classesRight, outcome.classifiable)});
    }
    out << "\nAll faults; those to detect are crashes and partitions, and median_s is the "
           "detector's time:\n\n";
    PrintTable(out, table);
}

} // namespace ns3
