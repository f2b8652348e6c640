// SPDX-License-Identifier: MIT
#include "stored-brief.h"

#include "programs/files/short-words.h"

#include <algorithm>
#include <map>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

/** @return the value at the end of these keys, or null where one is missing */
const Json&
Find(const Json& object, std::initializer_list<std::string> keys)
{
    static const Json none;
    const Json* value = &object;
    for (const std::string& key : keys)
    {
        value = value->contains(key) ? &value->at(key) : &none;
    }
    return *value;
}

std::string
InWords(const Json& seconds)
{
    return seconds.is_number() ? RoundedSeconds(Seconds(seconds.get<double>())) : "-";
}

double
InSeconds(const Json& micros)
{
    return micros.get<double>() / 1e6;
}

/** @return those that classify or diagnose; otherwise the first one, or "" */
std::vector<std::string>
DetectorsOf(const Json& run, const Json& incidents)
{
    std::vector<std::string> names;
    const auto add = [&names](const std::string& name) {
        if (!std::ranges::contains(names, name))
        {
            names.push_back(name);
        }
    };
    const Json& detectors = run["summary"].at("detectors");
    for (const auto& [name, figures] : detectors.items())
    {
        if (figures.contains("diagnosis") || !Find(run, {"verdicts", name}).is_null())
        {
            add(name);
        }
    }
    for (const Json& incident : incidents)
    {
        add(incident["detector"]);
    }
    if (names.empty())
    {
        add(detectors.empty() ? "" : detectors.begin().key());
    }
    return names;
}

Json
VerdictsOf(const Json& summary, const std::string& detector)
{
    Json verdicts = Json::array();
    if (const Json& counts = Find(summary, {"detectors", detector, "diagnosis"}); !counts.is_null())
    {
        const std::size_t faults = counts.at("faults");
        verdicts.push_back(
            "Diagnosis: " + (faults > 0 ? RightFor(counts.at("correct"), faults) + ", with " : "") +
            Counted(counts.at("false_incidents"), "false incident", "false incidents") + ".");
    }
    if (const Json& count = Find(summary, {"detectors", detector, "mistakes"}); !count.is_null())
    {
        verdicts.push_back(
            "False positives: " +
            Counted(count, "suspicion of a running server", "suspicions of running servers") + ".");
    }
    for (const auto& [key, title] :
         {std::pair("raft", "Raft"), {"tendermint", "Tendermint"}, {"cluster", "Cluster"}})
    {
        if (const Json& downtime = Find(summary, {key, "downtime_s"}); !downtime.is_null())
        {
            verdicts.push_back(title + (": " + InWords(downtime)) + " of downtime.");
        }
    }
    if (const Json& all = Find(summary, {"clients", "operations"}); all > 0)
    {
        const Json& share = Find(summary, {"clients", "availability"}); // of the finished requests
        verdicts.push_back("Clients: " + OutOf(Find(summary, {"clients", "answered"}), all) +
                           " requests answered." +
                           (share.is_number() && share < 1 ? " Some were GIVEN UP." : ""));
    }
    return verdicts;
}

/** @return the rows of the injected faults by their numbers, as yet without a diagnosis */
std::map<std::size_t, Json>
RowsOfFaults(const Json& summary, const Json& faults, const std::string& detector)
{
    std::map<std::size_t, Json> rows;
    const Json& injected = summary.at("faults"); // without the partitions that the network made
    for (std::size_t i = 0; i < faults.size() && rows.size() < injected.size(); ++i)
    {
        const Json& figures = injected[rows.size()];
        if (faults[i]["detail"] == "cause=no-path")
        {
            continue;
        }
        Json& row = rows[i + 1];
        row = {{"start_s", InSeconds(faults[i]["start"])},
               {"number", i + 1},
               {"fault", faults[i]["title"]}};
        if (const Json& notice = Find(figures, {"suspected", detector}); !notice.is_null())
        {
            const std::size_t noticed = notice.at("noticed");
            const std::size_t observers = notice.at("observers");
            const bool isByFew = noticed > 0 && 2 * noticed < observers;
            row["suspected_after"] = InWords(Find(notice, {"median_s"})) +
                                     (isByFew ? " (" + OutOf(noticed, observers) + ")" : "");
        }
        for (const std::string key : {"failover", "no_writes"})
        {
            if (const Json& time = Find(figures, {key + "_s"}); !time.is_null())
            {
                row[key] = InWords(time);
            }
        }
        if (Find(figures, {"failover_done"}) == false)
        {
            row["failover"] = "unfinished";
        }
    }
    return rows;
}

void
AddIncident(const Json& incident, Json& row)
{
    const double delay = InSeconds(incident["known"]) - row["start_s"].get<double>();
    const bool isTimed = incident["outcome"] == "right" && !row["number"].is_null() && delay >= 0;
    const std::string outcome = incident["outcome"];
    row["outcome"] = BetterOutcome(row.value("outcome", outcome), outcome);
    row["incidents"].push_back({{"diagnosis", incident["title"]},
                                {"known_after", isTimed ? InWords(delay) : "-"},
                                {"why", incident["why"]}});
}

Json
RowsOf(const Json& summary, const Json& faults, const Json& incidents, const std::string& detector)
{
    auto ofFaults = RowsOfFaults(summary, faults, detector);
    Json rows = Json::array();
    for (const Json& incident : incidents)
    {
        if (incident["detector"] != detector)
        {
            continue;
        }
        bool hasFault = false;
        for (const Json& number : incident["faults"])
        {
            if (const auto row = ofFaults.find(number.get<std::size_t>()); row != ofFaults.end())
            {
                AddIncident(incident, row->second);
                hasFault = true;
            }
        }
        if (!hasFault)
        {
            rows.push_back({{"start_s", InSeconds(incident["start"])},
                            {"end_s", InSeconds(incident["end"])},
                            {"number", nullptr},
                            {"faults", incident["faults"]},
                            {"fault", incident["origin"]}});
            AddIncident(incident, rows.back());
        }
    }
    const bool hasDiagnosis = !Find(summary, {"detectors", detector, "diagnosis"}).is_null();
    for (auto& [number, row] : ofFaults)
    {
        if (hasDiagnosis)
        {
            row.emplace("outcome", "not scored");
        }
        rows.push_back(row);
    }
    std::stable_sort(rows.begin(), rows.end(), [](const Json& a, const Json& b) {
        return a["start_s"] < b["start_s"];
    });
    return rows;
}

} // namespace

Json
BriefOfStoredRun(const Json& run, const Json& incidents)
{
    const Json& summary = run["summary"];
    Json tables = Json::array();
    for (const std::string& detector : DetectorsOf(run, incidents))
    {
        tables.push_back({{"detector", detector},
                          {"verdicts", VerdictsOf(summary, detector)},
                          {"remarks", Json::array()},
                          {"rows", RowsOf(summary, run["faults"], incidents, detector)}});
    }
    return tables;
}

} // namespace ns3
