// SPDX-License-Identifier: MIT
#include "run-data.h"

#include "json-lists.h"
#include "model/codec/json-text.h"
#include "model/codec/text-values.h"
#include "programs/files/history-reader.h"
#include "programs/files/line-reader.h"
#include "programs/files/short-words.h"
#include "run-explanations.h"
#include "run-heartbeats.h"
#include "run-verdicts.h"
#include "stored-brief.h"

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

Json
ReadFaults(const std::string& path)
{
    codec::CsvTable table(path, {"start_s", "end_s", "kind", "target", "detail"});
    Json faults = Json::array();
    while (table.Next())
    {
        faults.push_back({{"start", MicrosOf(table, 0)},
                          {"end", MicrosOf(table, 1)},
                          {"kind", table.Cell(2)},
                          {"target", table.Cell(3)},
                          {"title", WordsOfFault(table.Cell(2), table.Cell(3))},
                          {"detail", table.Cell(4)}});
    }
    return faults;
}

Json
ReadRoles(const std::string& path)
{
    codec::CsvTable table(path, {"time_s", "server", "role", "term"});
    Steps times;
    Words roles;
    Json servers = Json::array();
    Json role = Json::array();
    Json terms = Json::array();
    while (table.Next())
    {
        times.Add(MicrosOf(table, 0));
        servers.push_back(table.Number<uint32_t>(1));
        role.push_back(roles.Of(table.Cell(2)));
        terms.push_back(table.Number<uint32_t>(3));
    }
    return {{"time", times.Take()},
            {"server", servers},
            {"role", role},
            {"term", terms},
            {"roles", roles.Take()}};
}

Json
ReadSuspicions(const std::string& path, Alarms& alarms)
{
    codec::CsvTable table(path, {"time_s", "observer", "target", "detector", "suspected", "level"});
    Steps times;
    Words detectors;
    Json observers = Json::array();
    Json targets = Json::array();
    Json detector = Json::array();
    Json suspected = Json::array();
    Json levels = Json::array();
    while (table.Next())
    {
        const WatchedPair pair{table.Number<uint32_t>(1), table.Number<uint32_t>(2)};
        const int64_t time = MicrosOf(table, 0);
        const bool isSuspicion = table.Cell(4) == "1";
        times.Add(time);
        observers.push_back(pair.first);
        targets.push_back(pair.second);
        detector.push_back(detectors.Of(table.Cell(3)));
        suspected.push_back(isSuspicion ? 1 : 0);
        levels.push_back(std::round(table.Number<double>(5) * 1000) / 1000);
        if (isSuspicion)
        {
            alarms[pair].push_back(time);
        }
    }
    return {{"time", times.Take()},
            {"observer", observers},
            {"target", targets},
            {"detector", detector},
            {"suspected", suspected},
            {"level", levels},
            {"detectors", detectors.Take()}};
}

Json
ReadReasons(const std::string& path)
{
    codec::CsvTable table(path, {"time_s", "observer", "target", "detector", "reason"});
    Json reasons = Json::array();
    while (table.Next())
    {
        reasons.push_back(Json::array({MicrosOf(table, 0),
                                       table.Number<uint32_t>(1),
                                       table.Number<uint32_t>(2),
                                       table.Cell(3),
                                       table.Cell(4)}));
    }
    return reasons;
}

Json
ReadMistakes(const std::string& path, Alarms& alarms)
{
    codec::CsvTable table(path, {"start_s", "end_s", "observer", "target", "detector"});
    Json mistakes = Json::array();
    while (table.Next())
    {
        mistakes.push_back({{"start", MicrosOf(table, 0)},
                            {"end", MicrosOf(table, 1)},
                            {"observer", table.Number<uint32_t>(2)},
                            {"target", table.Number<uint32_t>(3)},
                            {"detector", table.Cell(4)}});
        // A suspicion may become false long after its start, as when its server restarts.
        auto& times = alarms[{table.Number<uint32_t>(2), table.Number<uint32_t>(3)}];
        times.insert(std::ranges::upper_bound(times, MicrosOf(table, 0)), MicrosOf(table, 0));
    }
    return mistakes;
}

/** @return the first proof of each rule against each server */
Json
ReadProofs(const std::string& path)
{
    codec::CsvTable table(path, {"time_s", "observer", "accused", "rule", "term", "index"});
    std::set<std::pair<uint32_t, std::string>> told;
    Json proofs = Json::array();
    while (table.Next())
    {
        if (told.emplace(table.Number<uint32_t>(2), table.Cell(3)).second)
        {
            proofs.push_back({{"time", MicrosOf(table, 0)},
                              {"observer", table.Number<uint32_t>(1)},
                              {"accused", table.Number<uint32_t>(2)},
                              {"rule", table.Cell(3)},
                              {"term", table.Cell(4)},
                              {"index", table.Cell(5)}});
        }
    }
    return proofs;
}

/** @return the numbers of a cell such as 1/2 */
Json
NumbersIn(std::string_view cell)
{
    Json numbers = Json::array();
    for (const std::string_view part : codec::Split(cell, '/'))
    {
        if (const auto number = codec::ParseAs<uint32_t>(part))
        {
            numbers.push_back(*number);
        }
    }
    return numbers;
}

/** Reads incidents.csv, or incident-spells.csv. Stored runs may lack the last columns. */
Json
ReadIncidents(const std::string& path)
{
    codec::CsvTable table(
        path,
        {"start_s",
         "end_s",
         "detector",
         "class",
         "target",
         "proven",
         "diagnosis",
         "outcome",
         "truth",
         "baseless",
         "faults",
         "known_s",
         "congested",
         "cause",
         "incident",
         "confidence"},
        {"opened_s", "closed_s", "false_s", "kind", "overlaps"},
        {"baseless", "faults", "known_s", "congested", "cause", "incident", "confidence"});
    Json incidents = Json::array();
    while (table.Next())
    {
        const bool isBaseless = table.Cell(9) == "1";
        const bool isCongested = table.Cell(12) == "1";
        incidents.push_back(
            {{"start", MicrosOf(table, 0)},
             {"end", MicrosOf(table, 1)},
             {"detector", table.Cell(2)},
             {"failureClass", table.Cell(3)},
             {"target", table.Cell(4)},
             {"proven", table.Cell(5) == "1"},
             {"title", WordsOfIncident(table.Cell(6), table.Cell(7), isBaseless)},
             {"outcome", isBaseless && table.Cell(7) == "wrong" ? "false" : table.Cell(7)},
             {"why", ExplainTruth(table.Cell(8))},
             {"origin", OriginOfIncident(isBaseless, isCongested)},
             {"faults", NumbersIn(table.Cell(10))},
             {"known", MicrosOf(table, 11)},
             {"cause", table.Cell(13)},
             {"number", table.Cell(14)},
             {"confidence", table.Cell(15).empty() ? Json() : Json(table.Number<double>(15))}});
    }
    return incidents;
}

/** @return the spells of a run, and the missed faults, which only its incidents have */
Json
WithMisses(Json spells, const Json& incidents)
{
    std::ranges::copy_if(incidents, std::back_inserter(spells), [](const Json& incident) {
        return incident["outcome"] == "missed";
    });
    return spells;
}

Json
ReadIncidentLog(const std::string& path)
{
    codec::CsvTable table(path,
                          {"time_s",
                           "detector",
                           "incident",
                           "change",
                           "diagnosis",
                           "time_left_s",
                           "target",
                           "cause",
                           "proven"});
    Json events = Json::array();
    while (table.Next())
    {
        events.push_back({{"time", MicrosOf(table, 0)},
                          {"detector", table.Cell(1)},
                          {"incident", table.Cell(2)},
                          {"change", table.Cell(3)},
                          {"diagnosis", WordsOfIncident(table.Cell(4), "", false)},
                          {"timeLeft", table.Cell(5).empty() ? Json() : Json(MicrosOf(table, 5))},
                          {"target", table.Cell(6)},
                          {"cause", table.Cell(7)},
                          {"proven", table.Cell(8) == "1"}});
    }
    return events;
}

Json
ReadCongestion(const std::string& path)
{
    codec::CsvTable table(path, {"start_s", "end_s", "place"});
    Json spans = Json::array();
    while (table.Next())
    {
        spans.push_back(
            {{"start", MicrosOf(table, 0)}, {"end", MicrosOf(table, 1)}, {"place", table.Cell(2)}});
    }
    return spans;
}

/** The share of a chain's voting power that could still fail, in thousandths, height by height. */
Json
ReadMargins(const std::string& path)
{
    codec::CsvTable table(path, {"time_s", "margin"});
    Steps times;
    Json margins = Json::array();
    while (table.Next())
    {
        times.Add(MicrosOf(table, 0));
        margins.push_back(std::lround(1000 * table.Number<double>(1)));
    }
    return {{"time", times.Take()}, {"margin", std::move(margins)}};
}

/** Key of an operation in replication.csv: its client and when it was called. */
using Calls = std::map<std::pair<int64_t, uint32_t>, std::size_t>;

Json
ReadOperations(const std::string& path, Calls& calls)
{
    const auto microsOf = [](std::chrono::nanoseconds time) {
        return std::llround(InSeconds(time) * 1e6); // as MicrosOf()
    };
    Steps times;
    Words keys;
    Json clients = Json::array();
    Json puts = Json::array();
    Json key = Json::array();
    Json took = Json::array();
    for (const store::HistoryOperation& operation : ReadHistory(path))
    {
        const int64_t time = microsOf(operation.call);
        calls.emplace(std::pair(time, operation.client), clients.size());
        times.Add(time);
        clients.push_back(operation.client);
        puts.push_back(operation.put ? 1 : 0);
        key.push_back(keys.Of(operation.key));
        took.push_back(operation.ret ? microsOf(*operation.ret) - time : -1);
    }
    return {{"time", times.Take()},
            {"client", std::move(clients)},
            {"put", std::move(puts)},
            {"key", std::move(key)},
            {"took", std::move(took)},
            {"keys", keys.Take()}};
}

/** Times after the client's call, by operation and server. */
Json
ReadReplication(const std::string& path, const Calls& calls, const PassListener& progress)
{
    codec::CsvTable table(
        path,
        {"call_s", "client", "server", "index", "logged_s", "stored_s", "committed_s"});
    table.Watch(progress);
    Steps operations;
    Json servers = Json::array();
    Json indices = Json::array();
    std::array<Json, 3> stations{Json::array(), Json::array(), Json::array()};
    while (table.Next())
    {
        const int64_t call = MicrosOf(table, 0);
        const auto operation = calls.find({call, table.Number<uint32_t>(1)});
        if (operation == calls.end())
        {
            continue;
        }
        operations.Add(static_cast<int64_t>(operation->second));
        servers.push_back(table.Number<uint32_t>(2));
        indices.push_back(table.Number<uint32_t>(3));
        for (std::size_t i = 0; i < stations.size(); ++i)
        {
            const int64_t time = MicrosOf(table, 4 + i);
            stations[i].push_back(time < 0 ? -1 : time - call);
        }
    }
    return {{"operation", operations.Take()},
            {"server", std::move(servers)},
            {"index", std::move(indices)},
            {"logged", std::move(stations[0])},
            {"stored", std::move(stations[1])},
            {"committed", std::move(stations[2])}};
}

} // namespace

Json
ReadSummary(const std::string& path)
{
    LineReader file(path, "the summary of a run of consensus-scenario");
    Json summary = Json::parse(codec::ReadJsonText(file.Lines()), nullptr, false);
    if (!summary.is_object() || !summary.contains("options") || !summary.contains("seed") ||
        !(summary.contains("clients") || summary.contains("system")))
    {
        throw std::runtime_error(path + ": expected the summary of a run of consensus-scenario");
    }
    return summary;
}

Json
ReadRunData(const std::string& folder, const std::string& name, bool quiet)
{
    const auto path = [&](const char* name) { return folder + "/" + name; };
    const auto exists = [&](const char* name) { return std::filesystem::exists(path(name)); };
    if (!exists("summary.json"))
    {
        throw std::runtime_error(folder +
                                 " has no summary.json: expected a folder that consensus-scenario "
                                 "wrote to the end");
    }
    if (!exists("faults.csv"))
    {
        throw std::runtime_error(folder + " has only the summary of its run, as sweeps keep it: "
                                          "expected all files, see doc/reference/report.md");
    }
    const auto watch = [quiet](const char* file) {
        return WatchPass(quiet, std::string("report: reading ") + file);
    };
    Json run;
    run["name"] = name;
    const Json summary = ReadSummary(path("summary.json"));
    const std::string duration = summary.at("options").at("duration");
    const std::string servers = summary.at("options").at("nodes");
    const auto warmUp = codec::ParseTime(summary.at("options").value("warm-up", "0s")).value();
    run["begin"] = warmUp.count() / 1000;
    run["end"] = (warmUp + codec::ParseTime(duration).value()).count() / 1000;
    run["servers"] = std::stoul(servers);
    run["summary"] = summary;
    run["faults"] = ReadFaults(path("faults.csv"));
    run["roles"] = ReadRoles(path("roles.csv"));
    Alarms alarms;
    run["suspicions"] = ReadSuspicions(path("suspicions.csv"), alarms);
    if (exists("reasons.csv"))
    {
        run["reasons"] = ReadReasons(path("reasons.csv"));
    }
    if (exists("mistakes.csv"))
    {
        run["mistakes"] = ReadMistakes(path("mistakes.csv"), alarms);
    }
    const Json incidents =
        exists("incidents.csv") ? ReadIncidents(path("incidents.csv")) : Json::array();
    run["incidents"] = exists("incident-spells.csv")
                           ? WithMisses(ReadIncidents(path("incident-spells.csv")), incidents)
                           : incidents;
    if (exists("spell-explanations.csv") && exists("measurements.csv") &&
        exists("cluster-scores.csv"))
    {
        AddExplanations(folder, run["servers"], run["incidents"]);
    }
    if (exists("incident-log.csv"))
    {
        run["incidentLog"] = ReadIncidentLog(path("incident-log.csv"));
    }
    if (exists("proofs.csv"))
    {
        run["proofs"] = ReadProofs(path("proofs.csv"));
    }
    if (exists("congestion.csv"))
    {
        run["congestion"] = ReadCongestion(path("congestion.csv"));
    }
    if (exists("votes.csv"))
    {
        run["votes"] = ReadMargins(path("votes.csv"));
    }
    if (exists("verdicts.csv"))
    {
        run["verdicts"] = ReadVerdicts(path("verdicts.csv"), watch("verdicts.csv"));
    }
    if (exists("heartbeats.csv"))
    {
        run.update(
            ReadHeartbeats(path("heartbeats.csv"), run["begin"], alarms, watch("heartbeats.csv")));
    }
    Calls calls;
    if (exists("history.ndjson"))
    {
        run["operations"] = ReadOperations(path("history.ndjson"), calls);
    }
    if (exists("replication.csv"))
    {
        run["replication"] =
            ReadReplication(path("replication.csv"), calls, watch("replication.csv"));
    }
    if (!summary.contains("brief"))
    {
        for (Json& fault : run["summary"].at("faults"))
        {
            if (fault["failover_done"] == false) // which was stored with the time to the run's end
            {
                fault["failover_s"] = nullptr;
            }
        }
        run["summary"]["brief"] = BriefOfStoredRun(run, incidents);
    }
    return run;
}

} // namespace ns3
