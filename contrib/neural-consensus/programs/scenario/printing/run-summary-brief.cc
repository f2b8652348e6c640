// SPDX-License-Identifier: MIT
// The brief form of a run's summary: a row for each fault, and a few sentences.

#include "fault-rows-json.h"
#include "fault-table.h"
#include "incident-text.h"
#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/judge/incident-claims.h"
#include "programs/scenario/figures/cluster-figures.h"
#include "run-remarks.h"
#include "safety-text.h"
#include "summary-forms.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>

namespace ns3
{

namespace
{

/** @return a sentence if a fixed limit, not a model, has raised over a tenth of the suspicions */
std::string
TellLimits(const ReasonCounts::Counts& suspicions)
{
    const auto count = [&](detection::Reason reason) {
        return suspicions.at(static_cast<std::size_t>(reason));
    };
    const uint64_t limited =
        count(detection::Reason::LONGEST_WAIT) + count(detection::Reason::TIMEOUT);
    const uint64_t all = std::accumulate(suspicions.begin(), suspicions.end(), uint64_t{0});
    if (10 * limited <= all)
    {
        return "";
    }
    return " A fixed limit on the wait raised " + std::to_string(limited) + " of its " +
           Counted(all, "suspicion", "suspicions") + ".";
}

std::string
TellCluster(const RunSummary& summary)
{
    const ClusterOutages& outages = summary.GetOutages();
    const ProtocolTraits& protocol = summary.GetSetting().protocol;
    const RunRecord& record = summary.GetRecord();
    const RunSpan& span = summary.GetQos().GetSpan();
    const ClusterFigures cluster = MeasureCluster(record, span);
    const std::string length = RoundedSeconds(span.end - span.begin);
    const std::string downtime =
        " and " + RoundedSeconds(outages.downtime.Length()) + " of downtime";
    if (protocol.kind == ProtocolTraits::Kind::CHAIN)
    {
        const bool hasHalted = record.leastMargin && *record.leastMargin <= 0;
        const char* halt = CouldAllVote(summary.GetLog())
                               ? " All validators were up, but votes were LATE OR LOST."
                               : " It HALTED without a quorum.";
        return protocol.title + ": " + CountedCommits(protocol, cluster.commits) +
               (record.firstCommit ? downtime : "") + " in " + length +
               ", with a longest pause of " + RoundedSeconds(cluster.longestPause) + "." +
               (hasHalted ? halt : "");
    }
    return protocol.title + ": " +
           (outages.needsLeader ? Counted(cluster.elections, "election", "elections")
                                : "no leader") +
           (record.firstCommit || !summary.GetSetting().hasLog ? downtime : " and NO COMMIT") +
           " in " + length + ".";
}

std::string
TellClients(const ClientFigures& clients)
{
    std::string text = "Clients: " + Counted(clients.answered, "request", "requests") + " answered";
    if (const uint64_t failed = clients.operations - clients.answered - clients.underWay;
        failed > 0)
    {
        text += Format(", {} GIVEN UP", failed);
    }
    if (clients.underWay > 0)
    {
        text += Format(", {} under way", clients.underWay);
    }
    const auto median = clients.latencies.Percentile(0.5);
    const auto longest = clients.latencies.Percentile(1);
    if (clients.answered > 0 && median && longest)
    {
        text += ". The median wait was " + RoundedSeconds(*median) + ", and the longest " +
                RoundedSeconds(*longest);
    }
    return text + ".";
}

/** @return what a server sends in the mean. The messages of real servers are not counted. */
std::string
TellTraffic(const std::string& detector,
            const ProtocolTraits& protocol,
            const RunRecord& record,
            uint32_t servers,
            Time length)
{
    const auto rateOf = [length](double bytes) {
        const double kilobytes = bytes / length.GetSeconds() / 1000;
        return Format("{:.{}f} kB/s", kilobytes, kilobytes < 9.95 ? 1 : 0);
    };
    std::string text = "Traffic of a server: " + rateOf(record.bytesPerServer.at(detector)) +
                       " for " + detector + " with headers";
    if (record.messageBytes > 0)
    {
        text += ", and " + rateOf(static_cast<double>(record.messageBytes) / servers) + " for " +
                protocol.title + " without them";
    }
    return text + ".";
}

/** Has a line for each operation that was done. The remarks name the others. */
void
PrintOperations(std::ostream& out, const std::vector<RaftOperationOutcome>& operations)
{
    using Kind = RaftOperation::Kind;
    for (const auto& [operation, done, failure] : operations)
    {
        if (!done)
        {
            continue;
        }
        const std::string server = "server " + std::to_string(operation.server);
        const std::string transfer =
            "transferred the leadership" + (operation.server != 0 ? " to " + server : "");
        out << "Operator: "
            << (operation.kind == Kind::ADD      ? "added " + server
                : operation.kind == Kind::REMOVE ? "removed " + server
                                                 : transfer)
            << " at " << judge::InTenths(ToNanos(*done)) << " s, which took "
            << RoundedSeconds(*done - operation.start) << ".\n";
    }
}

/** Says why the table has more faults than the count of the diagnosis. */
void
PrintLateFaults(std::ostream& out, const std::vector<FaultOutcome>& faults, Nanos end)
{
    const auto isLate = [end](const FaultOutcome& outcome) {
        return !outcome.expectedClass.empty() &&
               judge::IsCutShort(outcome.fault, outcome.fault.span.start, end);
    };
    if (const auto late = std::ranges::count_if(faults, isLate); late > 0)
    {
        out << "The diagnosis is not scored on " << Counted(late, "fault", "faults")
            << " that the end of the run cut short.\n";
    }
}

/** Says which leaders had a successor before a resource ran out. */
void
PrintEarlyLeaves(std::ostream& out,
                 const std::vector<FaultOutcome>& faults,
                 const ClusterOutages& outages)
{
    for (const FaultOutcome& outcome : faults)
    {
        const std::optional<faults::Failover>& failover = outages.failovers[outcome.place];
        const std::optional<Nanos>& crash = outcome.fault.span.end;
        if (outcome.expectedClass != "pre-failure" || !crash || !failover || !failover->isDone)
        {
            continue;
        }
        const Time lead = ToTime(*crash - failover->start - failover->Length());
        if (lead.IsStrictlyPositive())
        {
            out << "Server " << outcome.fault.node << " was replaced as the leader "
                << RoundedSeconds(lead) << " before it crashed.\n";
        }
    }
}

/** Of several detectors, one that classifies goes first, and then the one that acts. */
std::string
MainDetector(const RunSummary& summary)
{
    const std::vector<std::string>& labels = summary.GetClassifiers().empty()
                                                 ? summary.GetQos().GetDetectors()
                                                 : summary.GetClassifiers();
    const auto acting = std::ranges::find(labels, summary.GetSetting().actsOn);
    return acting != labels.end() ? *acting : labels.empty() ? "" : labels.front();
}

void
PrintModels(std::ostream& out, const RunSummary& summary)
{
    for (const auto& [label, model] : summary.GetModels())
    {
        const bool classifies = std::ranges::contains(summary.GetClassifiers(), label);
        const bool hasLimit = model.detector.decider != neural::Decider::TIMEOUT;
        PrintWrapped(
            out,
            label + ": " + WordsOfModel(model, classifies) + "." +
                (classifies ? WordsOfHolds(model.holds) : "") +
                (hasLimit ? TellLimits(summary.GetRecord().reasons.at(label).suspicions) : ""));
    }
    out << (summary.GetModels().empty() ? "" : "\n");
}

/** An operator gets all incidents, so their number stands beside that of the false ones. */
std::string
TellDiagnosis(const DiagnosisCounts& counts)
{
    std::string text = "Diagnosis: ";
    if (counts.faults > 0)
    {
        text += RightFor(counts.correct, counts.faults) + ", with ";
    }
    text += Counted(counts.falseIncidents, "false incident", "false incidents");
    if (counts.falseIncidents > 0)
    {
        text += ", open for " + RoundedSeconds(ToTime(counts.falseTime - counts.overstay));
    }
    text += ". It opened " + Counted(counts.openings, "incident", "incidents") + " in all";
    text += counts.openings > 0 ? ": " + TellOutcomes(counts) + "." : ".";
    if (const std::string undiagnosed = TellUnidentifiable(counts); !undiagnosed.empty())
    {
        text += " " + undiagnosed + ".";
    }
    if (counts.congested > 0)
    {
        text += " Congestion or natural slowness explains " +
                Counted(counts.congested, "incident", "incidents") + ".";
    }
    if (counts.overstay > Nanos{})
    {
        text += " Incidents OUTLASTED their causes, and were then false for " +
                RoundedSeconds(ToTime(counts.overstay)) + ".";
    }
    return text;
}

/** @return a sentence on the detector's diagnosis, and one on its suspicions, if it has these */
std::vector<std::string>
TellErrorsOf(const RunSummary& summary, const std::string& detector)
{
    std::vector<std::string> sentences;
    if (const IncidentTable* diagnosis = summary.DiagnosisOf(detector))
    {
        sentences.push_back(TellDiagnosis(CountsOf(*diagnosis)));
    }
    if (const auto at = summary.GetDetectors().find(detector); at != summary.GetDetectors().end())
    {
        const std::size_t impaired = at->second.mistakesOfImpaired;
        sentences.push_back(
            "False positives: " +
            Counted(at->second.mistakes - impaired,
                    "suspicion of a healthy server",
                    "suspicions of healthy servers") +
            (impaired > 0 ? Format(", and {} of a slow or byzantine one.", impaired) : "."));
    }
    return sentences;
}

FaultColumns
ColumnsOf(const RunSummary& summary, const std::string& detector, const ClusterOutages* outages)
{
    return {summary.GetDetectors().contains(detector) ? detector : "", // the oracle suspects none
            summary.DiagnosisOf(detector),
            outages != nullptr && outages->needsLeader ? outages : nullptr,
            ToNanos(summary.GetQos().GetSpan().end),
            summary.GetPartitions()};
}

void
PrintDetectorTable(std::ostream& out, const RunSummary& summary)
{
    TextTable table{{"detector",
                     "outages detected",
                     "median time",
                     "suspicions of healthy servers",
                     "of slow or byzantine servers"}};
    if (!summary.GetIncidents().empty())
    {
        table.front().insert(table.front().end(),
                             {"faults diagnosed", "false incidents", "right ones"});
    }
    const auto hasCongested = [](const IncidentTable& each) {
        return CountsOf(each).congested > 0;
    };
    if (std::ranges::any_of(summary.GetIncidents(), hasCongested))
    {
        table.front().emplace_back("congested");
    }
    for (const std::string& label : summary.GetQos().GetDetectors())
    {
        const DetectorOutcome& outcome = summary.GetDetectors().at(label);
        std::vector<std::string>& row = table.emplace_back();
        const auto text = summary.GetSetting().detectorTexts.find(label);
        row = {text == summary.GetSetting().detectorTexts.end() ? label : text->second,
               OutOf(outcome.detected, outcome.outages),
               outcome.medianDetection ? RoundedSeconds(*outcome.medianDetection) : "-",
               std::to_string(outcome.mistakes - outcome.mistakesOfImpaired),
               std::to_string(outcome.mistakesOfImpaired)};
        if (const IncidentTable* diagnosis = summary.DiagnosisOf(label))
        {
            const DiagnosisCounts counts = CountsOf(*diagnosis);
            const std::string time = " (" + RoundedSeconds(ToTime(counts.falseTime)) + ")";
            row.push_back(OutOf(counts.correct, counts.faults));
            row.push_back(std::to_string(counts.falseIncidents) +
                          (counts.falseTime > Nanos{} ? time : ""));
            row.push_back(OutOf(counts.right, counts.openings));
            row.push_back(std::to_string(counts.congested));
        }
        row.resize(table.front().size(), "-");
    }
    PrintWrappedTable(out, table);
}

} // namespace

void
PrintBrief(std::ostream& out, const RunSummary& summary)
{
    const ProtocolTraits& protocol = summary.GetSetting().protocol;
    const std::vector<RaftOperationOutcome>& operations = summary.GetSetting().operations;
    const ClusterOutages* outages = summary.GetOutagesOfLeaders();
    const std::string detector = MainDetector(summary);
    PrintModels(out, summary);
    const TextTable faults =
        TableOfFaults(summary.GetFaults(), ColumnsOf(summary, detector, outages));
    if (faults.size() == 1)
    {
        out << "No fault was injected.\n";
    }
    else
    {
        if (summary.GetDetectors().size() > 1)
        {
            PrintWrapped(out, "The faults, as " + detector + " saw them:");
        }
        PrintWrappedTable(out, faults);
    }
    out << '\n';
    if (summary.GetDetectors().size() > 1)
    {
        PrintDetectorTable(out, summary);
        out << '\n';
    }
    else
    {
        for (const std::string& sentence : TellErrorsOf(summary, detector))
        {
            PrintWrapped(out, sentence);
        }
    }

    if (!summary.GetIncidents().empty())
    {
        PrintLateFaults(out, summary.GetFaults(), ToNanos(summary.GetQos().GetSpan().end));
    }
    if (protocol.kind != ProtocolTraits::Kind::NONE)
    {
        PrintWrapped(out, TellCluster(summary));
    }
    if (outages != nullptr)
    {
        PrintEarlyLeaves(out, summary.GetFaults(), *outages);
    }
    PrintOperations(out, operations);
    const ClientFigures& clients = summary.GetClients();
    if (clients.operations > 0)
    {
        PrintWrapped(out, TellClients(clients));
    }
    if (summary.GetSafety().isAtRisk && protocol.kind != ProtocolTraits::Kind::NONE)
    {
        PrintWrapped(out, TellSafety(summary.GetSafety()));
    }
    if (const Time length = summary.GetQos().GetSpan().end - summary.GetQos().GetSpan().begin;
        !detector.empty() && length.IsStrictlyPositive())
    {
        PrintWrapped(out,
                     TellTraffic(detector,
                                 protocol,
                                 summary.GetRecord(),
                                 summary.GetSetting().servers,
                                 length));
    }
    for (const std::string& remark : Remarks(summary, Notes(summary, Floors::LEFT_OUT)))
    {
        PrintWrapped(out, remark);
    }
}

nlohmann::ordered_json
DescribeBrief(const RunSummary& summary)
{
    const ClientFigures& clients = summary.GetClients();
    const ClusterOutages* outages = summary.GetOutagesOfLeaders();
    std::vector<std::string> ofCluster;
    if (summary.GetSetting().protocol.kind != ProtocolTraits::Kind::NONE)
    {
        ofCluster.push_back(TellCluster(summary));
    }
    if (clients.operations > 0)
    {
        ofCluster.push_back(TellClients(clients));
    }
    std::vector<std::string> detectors{MainDetector(summary)};
    for (const IncidentTable& diagnosis : summary.GetIncidents())
    {
        if (diagnosis.detector != detectors.front())
        {
            detectors.push_back(diagnosis.detector);
        }
    }
    const std::vector<FaultCost> costs =
        clients.operations > 0 ? MeasureFaultCosts(summary, outages) : std::vector<FaultCost>();
    const std::vector<std::string> remarks = Remarks(summary, Notes(summary, Floors::LEFT_OUT));
    nlohmann::ordered_json tables = nlohmann::ordered_json::array();
    for (const std::string& detector : detectors)
    {
        std::vector<std::string> verdicts = TellErrorsOf(summary, detector);
        verdicts.insert(verdicts.end(), ofCluster.begin(), ofCluster.end());
        tables.push_back(
            {{"detector", detector},
             {"verdicts", verdicts},
             {"remarks", remarks},
             {"rows",
              DescribeRows(summary.GetFaults(), ColumnsOf(summary, detector, outages), costs)}});
    }
    return tables;
}

} // namespace ns3
