// SPDX-License-Identifier: MIT
// A run's summary for programs: summary.json.

#include "model/detector/neural/shipped-file.h"
#include "model/environment/host/nanos.h"
#include "programs/files/provenance.h"
#include "programs/scenario/figures/cluster-figures.h"
#include "programs/scenario/figures/write-pauses.h"
#include "programs/scenario/setup/repeated-run.h"
#include "real-time-summary.h"
#include "run-remarks.h"
#include "safety-text.h"
#include "summary-forms.h"

#include "ns3/rng-seed-manager.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>

/**
 * @file
 * The keys of summary.json that doc/reference/files.md leaves out:
 * - `network.usual_latency_s`: the one-way latency that labels and grace periods allow for: the
 *   topology's bound on the 99th percentile, without the moments in which a path holds back all
 *   packets
 * - `network.path_latency_s` and `.jitter_s` are measured on heartbeats; in a run without any, they
 *   are the topology's estimates, or null if it has none or a link was busy
 * - `network.partitions`: on your own nodes, the number of partitions that the network caused by
 *   itself
 * - `operations`: when each `--operation` completed, or why it was abandoned
 * - `proofs`: for each server that provably lied: the time of the first proof, the observers that
 *   have a proof, and in how many `terms` it broke each rule of doc/design/evidence.md
 * - `stalls_stretch_s`: with `--stalls-stretch`, the length of the part that is replayed from each
 *   file of `--host-stalls`
 * - `real_time`: for real servers: whether the simulation kept up with real time (`valid`), and the
 *   date of second 0 (`began`)
 * - `tendermint.messages_per_commit`, `.bytes_per_commit`: as for Raft, but for each block
 * - `tendermint.most_rounds`, `.longest_pause_s`: most rounds for one height, and longest time
 *   without a block
 * - `tendermint.least_margin`: smallest `margin` in `votes.csv`; 0 or negative if the chain halted,
 *   even if the missing votes were only late or lost
 *
 * `--protocol=none` has neither `cluster` nor `clients`. For `raft.leaderless_s`, a server runs
 * while it is neither crashed nor paused. A leader must also exchange messages with enough running
 * servers to form a majority.
 *
 * Each entry of `faults` also has these keys:
 * - `named`: how soon single observers reported the right class, in the form of `suspected`, for
 *   the run's first detector with classes
 * - `named.class`: the right class
 * - `named.reported`: the class of fault that at least half of the observers reported for longest,
 *   or else `healthy`
 * - `named_by`: the same for each detector, if several report classes
 *
 * `median_s` is the lower median over the scored `observers`, which are all that watch a faulty
 * server, or the two ends of a faulty link. `suspected` leaves out an observer in three cases:
 * - The observer was down when the fault began.
 * - It already suspected the peer, and went on suspecting it throughout the fault.
 * - It had less than 5 s to detect the fault before it crashed or the run ended, and did not detect
 *   it.
 *
 * Each entry of `detectors` also has these keys:
 * - `classifiable`: number of faults that have a class
 * - `classes_right`: for how many of them `named.reported` is right; unlike `diagnosis.correct`,
 *   this does not judge incidents
 * - `diagnosis.false_s`: sum of `false_s` in `incident-spells.csv`
 * - `decider`: what raises the suspicions: `forecast`, `classifier` or `timeout`
 * - `decided_by`: the same in words
 * - `forecast`: the forecast's file or name
 * - `forecast_origin`: `shipped` (pretrained), `own`, or `control` for the baselines `constant` and
 *   `histogram`
 * - `deadlines_by`: how many deadlines the forecast has set, and how many a cap such as the longest
 *   wait
 * - `suspicions_by`: number of suspicions for each reason
 * - `anomaly_threshold`: the anomaly score that 1 % of healthy peers exceed
 *
 * `model` is null for `alert-rules` and for a model in C++.
 */

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

Json
DescribeResolved(const ModelInUse& model)
{
    constexpr std::array DECIDERS{"forecast", "classifier", "timeout"};
    constexpr std::array ORIGINS{"shipped", "own", "control"};
    const neural::ResolvedDetector& detector = model.detector;
    const auto& origin = model.origin;
    return {
        {"model",
         detector.model.empty() ? Json() : Json(neural::NameOfShippedFile(detector.model))},
        {"profile", neural::ProfileNames().at(static_cast<std::size_t>(detector.profile))},
        {"decider", DECIDERS.at(static_cast<std::size_t>(detector.decider))},
        {"forecast", origin ? Json(neural::NameOfShippedFile(detector.settings.forecast)) : Json()},
        {"forecast_origin", origin ? Json(ORIGINS.at(static_cast<std::size_t>(*origin))) : Json()}};
}

Json
SecondsOf(std::optional<Nanos> time)
{
    return time ? Json(static_cast<double>(time->count()) / 1e9) : Json(nullptr);
}

Json
DescribeNetwork(const ConsensusTopology& network, const std::optional<PathDelay>& delay)
{
    Json parameters = Json::object();
    for (const auto& [name, value] : network.Parameters())
    {
        parameters[name] = value;
    }
    Json hosts = Json::array();
    for (uint32_t id = 1; id <= network.HostCount(); ++id)
    {
        hosts.push_back(network.HostLabel(id));
    }
    return {{"parameters", parameters},
            {"hosts", hosts},
            {"gaps", network.Gaps()},
            {"path_latency_s", delay ? SecondsOf(std::optional(delay->latency)) : Json()},
            {"usual_latency_s", SecondsOf(std::optional(network.UsualLatency()))},
            {"jitter_s", delay ? SecondsOf(std::optional(delay->jitter)) : Json()}};
}

Json
Describe(const FaultNotice& notice)
{
    return {{"observers", notice.observers},
            {"noticed", notice.noticed},
            {"first_s", SecondsOf(notice.first)},
            {"median_s", SecondsOf(notice.median)}};
}

Json
DescribeClients(const ClientFigures& clients, const RunSpan& span, const RunSetting& setting)
{
    const LatencyRecord& latencies = clients.latencies;
    return {
        {"operations", clients.operations},
        {"answered", clients.answered},
        {"throughput_per_s",
         static_cast<double>(clients.answered) / (span.end - span.begin).GetSeconds()},
        {"availability", clients.availability ? Json(*clients.availability) : Json(nullptr)},
        {"lost_s_per_hour", clients.lostShare ? Json(3600 * *clients.lostShare) : Json(nullptr)},
        {"latency_limit_s", SecondsOf(std::optional(setting.latencyLimit))},
        {"stall_limit_s", SecondsOf(std::optional(setting.stallLimit))},
        {"search_limit_s", SecondsOf(std::optional(setting.searchLimit))},
        {"latency_s",
         {{"p50", SecondsOf(latencies.Percentile(0.5))},
          {"p90", SecondsOf(latencies.Percentile(0.9))},
          {"p99", SecondsOf(latencies.Percentile(0.99))},
          {"max", SecondsOf(latencies.Percentile(1))}}}};
}

/** Adds the keys of a failover to those of its fault. Only one that has ended has times. */
void
AddFailover(const std::optional<faults::Failover>& failover, Json& fault)
{
    const Json none(nullptr);
    const bool isDone = failover && failover->isDone;
    fault["leader_lost_s"] = failover ? SecondsOf(std::optional(failover->start)) : none;
    fault["failover_s"] = isDone ? SecondsOf(std::optional(failover->Length())) : none;
    fault["detection_s"] = isDone ? SecondsOf(std::optional(failover->detection)) : none;
    fault["election_s"] = isDone ? SecondsOf(std::optional(failover->election)) : none;
    fault["failover_done"] = failover ? Json(failover->isDone) : none;
}

/** @return null without commits, and for real servers, whose messages are not counted */
Json
PerCommit(uint64_t amount, const ClusterFigures& cluster)
{
    return amount == 0 || cluster.commits == 0
               ? Json(nullptr)
               : Json(static_cast<double>(amount) / static_cast<double>(cluster.commits));
}

Json
DescribeDowntime(const ClusterOutages& outages)
{
    return {{"downtime_s", SecondsOf(std::optional(outages.downtime.Length()))},
            {"downtime_from_s", SecondsOf(std::optional(outages.endOfStartUp))},
            {"uptime", outages.uptime ? Json(*outages.uptime) : Json()}};
}

Json
DescribeLog(const RunRecord& run, const RunSpan& span, const ClusterOutages& outages)
{
    const ClusterFigures cluster = MeasureCluster(run, span);
    return {{"elections_won", cluster.elections},
            {"candidacies", cluster.candidacies},
            {"highest_term", cluster.highestAttempt},
            {"commits", cluster.commits},
            {"messages_per_commit", PerCommit(run.messages, cluster)},
            {"bytes_per_commit", PerCommit(run.messageBytes, cluster)},
            {"leaderless_s",
             outages.needsLeader ? SecondsOf(std::optional(outages.leaderless)) : Json()},
            {"startup_s", SecondsOf(cluster.startUp)}};
}

Json
DescribeChain(const RunRecord& run, const RunSpan& span, Time blockLimit)
{
    const ClusterFigures cluster = MeasureCluster(run, span);
    return {{"blocks", cluster.commits},
            {"messages_per_commit", PerCommit(run.messages, cluster)},
            {"bytes_per_commit", PerCommit(run.messageBytes, cluster)},
            {"most_rounds", cluster.highestAttempt},
            {"longest_pause_s", SecondsOf(std::optional(cluster.longestPause))},
            {"stall_limit_s", SecondsOf(std::optional(blockLimit))},
            {"startup_s", SecondsOf(cluster.startUp)},
            {"least_margin", run.leastMargin ? Json(*run.leastMargin) : Json(nullptr)}};
}

Json
DescribeSafety(const SafetyVerdict& safety)
{
    const auto& evidence = safety.evidence;
    return {{"verdict",
             evidence             ? "unsafe"
             : safety.IsChecked() ? "safe"
                                  : "not checked"},
            {"agreement", safety.agreement ? Json(*safety.agreement) : Json()},
            {"linearizable", safety.linearizable ? Json(*safety.linearizable) : Json()},
            {"violation_s", evidence ? SecondsOf(std::optional(evidence->time)) : Json()},
            {"text", TellSafety(safety)}};
}

/** By name, the reasons that have occurred. */
Json
DescribeReasons(const ReasonCounts::Counts& counts)
{
    Json reasons = Json::object();
    for (std::size_t i = 0; i < counts.size(); ++i)
    {
        if (counts[i] > 0)
        {
            reasons[detection::ReasonName(static_cast<detection::Reason>(i))] = counts[i];
        }
    }
    return reasons;
}

/** By accused server: when it was first proven guilty of what, and by how many. */
Json
DescribeProofs(const std::vector<ProofRecord>& proofs)
{
    std::map<uint32_t, std::map<evidence::Rule, std::set<uint64_t>>> terms;
    std::map<uint32_t, std::set<uint32_t>> observers;
    std::map<uint32_t, Time> first;
    for (const auto& proof : proofs)
    {
        terms[proof.accused][proof.rule].insert(proof.term);
        observers[proof.accused].insert(proof.observer);
        first.emplace(proof.accused, proof.time);
    }
    Json byAccused = Json::object();
    for (const auto& [accused, rules] : terms)
    {
        Json counts = Json::object();
        for (const auto& [rule, found] : rules)
        {
            counts[evidence::RuleName(rule)] = found.size();
        }
        byAccused[std::to_string(accused)] = {{"first_s", SecondsOf(std::optional(first[accused]))},
                                              {"observers", observers[accused].size()},
                                              {"terms", std::move(counts)}};
    }
    return byAccused;
}

} // namespace

void
WriteSummaryJson(std::ostream& out,
                 const RunSummary& run,
                 const ScenarioOptions& options,
                 const ConsensusTopology& network,
                 const std::vector<std::string>& files)
{
    const std::vector<RaftOperationOutcome>& operations = run.GetSetting().operations;
    Json summary;
    const std::string commit = BuiltCommit();
    summary["project"] = {{"name", "neural-consensus"},
                          {"version", NC_VERSION},
                          {"commit", commit.empty() ? Json(nullptr) : Json(commit)}};
    summary["ns3_version"] = NC_NS3_VERSION;
    summary["seed"] = {{"RngSeed", RngSeedManager::GetSeed()},
                       {"RngRun", RngSeedManager::GetRun()}};
    const uint32_t seed = RngSeedManager::GetSeed();
    summary["command"] = options.command + (seed == 1 ? "" : " --RngSeed=" + std::to_string(seed)) +
                         " --RngRun=" + std::to_string(RngSeedManager::GetRun());
    Json& given = summary["options"] = Json::object();
    for (const auto& [name, value] : options.record)
    {
        if (!given.contains(name))
        {
            given[name] = value;
        }
        else if (given[name].is_array())
        {
            given[name].push_back(value);
        }
        else
        {
            given[name] = Json::array({given[name], value});
        }
    }
    Json& models = summary["models"] = Json::object();
    const auto addModel = [&models](const std::string& file) {
        if (!file.empty())
        {
            models[neural::NameOfShippedFile(file)] = {{"sha256", Sha256Of(file)}};
        }
    };
    for (const DetectorRequest& detector : options.detectors)
    {
        addModel(detector.resolved.model);
    }
    for (const auto& [label, model] : run.GetModels())
    {
        const bool isControl = model.origin == neural::ForecastOrigin::CONTROL;
        addModel(isControl ? "" : model.detector.settings.forecast);
    }
    Json& inputs = summary["inputs"] = Json::object();
    for (const std::string& file : HashedInputsOf(options))
    {
        inputs[file] = {{"sha256", Sha256Of(file)}};
    }
    summary["network"] = DescribeNetwork(network, run.GetSetting().delay);
    if (network.IsAdopted())
    {
        summary["network"]["partitions"] = run.GetPartitions().size();
    }
    for (const StallSource& source : options.stalls)
    {
        if (source.isStretch)
        {
            summary["stalls_stretch_s"][source.file] =
                SecondsOf(std::optional(source.life->Length()));
        }
    }
    const ProtocolTraits& protocol = run.GetSetting().protocol;
    if (protocol.summaryKey == ProtocolTraits().summaryKey)
    {
        summary["system"] = protocol.name;
    }
    const RunSpan& span = run.GetQos().GetSpan();
    const ClusterOutages* outages = run.GetOutagesOfLeaders();
    if (protocol.kind != ProtocolTraits::Kind::NONE)
    {
        Json& cluster = summary[protocol.summaryKey];
        cluster = outages ? DescribeLog(run.GetRecord(), span, *outages)
                          : DescribeChain(run.GetRecord(), span, run.GetSetting().blockLimit);
        cluster.update(DescribeDowntime(run.GetOutages()));
    }
    if (!run.GetSetting().actsOn.empty())
    {
        summary["acts_on"] = run.GetSetting().actsOn;
    }
    if (protocol.kind != ProtocolTraits::Kind::NONE)
    {
        summary["clients"] = DescribeClients(run.GetClients(), span, run.GetSetting());
    }
    summary["safety"] = DescribeSafety(run.GetSafety());
    summary["notes"] = Notes(run);
    if (!run.GetRecord().lateness.empty())
    {
        summary["real_time"] = DescribeRealTime(run.GetRecord());
    }
    summary["malformed_packets"] = run.GetRecord().malformed;
    summary["proofs"] = options.evidence ? DescribeProofs(run.GetRecord().proofs) : Json(nullptr);

    Json& operationList = summary["operations"] = Json::array();
    for (const auto& [operation, done, failure] : operations)
    {
        operationList.push_back({{"operation", ToString(operation)},
                                 {"done_s", SecondsOf(done)},
                                 {"failure", failure.empty() ? Json(nullptr) : Json(failure)}});
    }
    Json& faultList = summary["faults"] = Json::array();
    const std::vector<Time> writes =
        run.GetFaults().empty() ? std::vector<Time>() : WritesOf(run.GetRecord());
    for (std::size_t i = 0; i < run.GetFaults().size(); ++i)
    {
        const FaultOutcome& outcome = run.GetFaults()[i];
        const Time start = ToTime(outcome.fault.span.start);
        const Time next = i + 1 < run.GetFaults().size()
                              ? NanoSeconds(run.GetFaults()[i + 1].fault.span.start.count())
                              : run.GetQos().GetSpan().end;
        Json fault = {{"kind", faults::FaultKindName(outcome.fault.kind)},
                      {"target", outcome.fault.target},
                      {"start_s", SecondsOf(std::optional(outcome.fault.span.start))},
                      {"end_s", SecondsOf(outcome.fault.span.end)},
                      {"no_writes_s",
                       writes.empty() || next <= start
                           ? Json(nullptr)
                           : SecondsOf(std::optional(LongestPause(writes, start, next).length))}};
        AddFailover(outages ? outages->failovers[outcome.place] : std::nullopt, fault);
        Json& suspected = fault["suspected"] = Json::object();
        for (const auto& detector : run.GetQos().GetDetectors())
        {
            suspected[detector] = Describe(outcome.suspected.at(detector));
        }
        Json& trusted = fault["trusted_again"] = nullptr;
        for (const auto& [detector, notice] : outcome.trusted)
        {
            trusted[detector] = Describe(notice);
        }
        for (const auto& [detector, notice] : outcome.named)
        {
            Json named = Describe(notice);
            named["class"] = outcome.expectedClass;
            named["reported"] = outcome.reported.at(detector);
            if (detector == run.GetClassifiers().front())
            {
                fault["named"] = named;
            }
            if (run.GetClassifiers().size() > 1)
            {
                fault["named_by"][detector] = named;
            }
        }
        faultList.push_back(std::move(fault));
    }
    Json& detectorList = summary["detectors"] = Json::object();
    for (const auto& name : run.GetQos().GetDetectors())
    {
        const DetectorOutcome& outcome = run.GetDetectors().at(name);
        const bool exposed = outcome.pairHours > 0;
        detectorList[name] = {
            {"pair_hours", outcome.pairHours},
            {"mistakes", outcome.mistakes},
            {"mistakes_per_pair_hour",
             exposed ? Json(static_cast<double>(outcome.mistakes) / outcome.pairHours)
                     : Json(nullptr)},
            {"p_a", exposed ? Json(1 - outcome.wrongHours / outcome.pairHours) : Json(nullptr)},
            {"bytes_per_s",
             run.GetRecord().bytesPerServer.at(name) /
                 (run.GetQos().GetSpan().end - run.GetQos().GetSpan().begin).GetSeconds()}};
        Json& figures = detectorList[name];
        figures["outages"] = outcome.outages;
        figures["detected"] = outcome.detected;
        figures["median_detection_s"] = SecondsOf(outcome.medianDetection);
        if (outcome.classifiable > 0)
        {
            figures["classifiable"] = outcome.classifiable;
            figures["classes_right"] = outcome.classesRight;
        }
        if (const IncidentTable* diagnosis = run.DiagnosisOf(name))
        {
            const DiagnosisCounts counts = CountsOf(*diagnosis);
            figures["diagnosis"] = {{"faults", counts.faults},
                                    {"correct", counts.correct},
                                    {"too_faint", counts.faint},
                                    {"look_alike", counts.lookAlike},
                                    {"false_incidents", counts.falseIncidents},
                                    {"all_incidents", counts.openings},
                                    {"right_incidents", counts.right},
                                    {"partly_right_incidents", counts.partlyRight},
                                    {"false_s", SecondsOf(std::optional(counts.falseTime))},
                                    {"congested_incidents", counts.congested}};
        }
        if (const auto model = run.GetModels().find(name); model != run.GetModels().end())
        {
            figures.update(DescribeResolved(model->second));
            const neural::Holds& holds = model->second.holds;
            for (std::size_t i = 0; holds != neural::Holds{} && i < holds.size(); ++i)
            {
                figures["holds_s"][neural::HOLD_CAUSES[i]] = SecondsOf(std::optional(holds[i]));
            }
            figures["decided_by"] = model->second.decider;
            figures["deadlines_by"] = DescribeReasons(run.GetRecord().reasons.at(name).deadlines);
            figures["suspicions_by"] = DescribeReasons(run.GetRecord().reasons.at(name).suspicions);
            if (model->second.anomalyThreshold > 0)
            {
                figures["anomaly_threshold"] = model->second.anomalyThreshold;
            }
        }
    }
    summary["brief"] = DescribeBrief(run);
    summary["files"] = files;
    out << summary.dump(2) << '\n';
}

} // namespace ns3
