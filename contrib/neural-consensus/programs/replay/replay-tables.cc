// SPDX-License-Identifier: MIT
#include "replay-tables.h"

#include "model/codec/format.h"
#include "model/detector/classical/detector-parameter-reader.h"
#include "model/detector/neural/decider.h"
#include "model/detector/neural/forecast-factory.h"
#include "programs/files/print-table.h"
#include "programs/files/qos-file.h"

#include <algorithm>
#include <optional>
#include <set>

namespace ns3
{

using detection::QosStatistics;

namespace
{

/** A rate that rests on fewer wrong suspicions is uncertain by more than a half. */
constexpr double FEW_MISTAKES = 20;

/** Each table begins with this many columns of names, and the others have numbers. */
constexpr std::size_t NAME_COLUMNS = 2;

/** A number of four digits, or a dash. */
std::string
Short(std::optional<double> number)
{
    return number ? Format("{:.4g}", *number) : "-";
}

std::string
Fixed(std::optional<double> number, int decimals)
{
    return number ? Format("{:.{}f}", *number, decimals) : "-";
}

std::vector<std::string>
TableRow(const detection::DetectorSpec& spec, const QosStatistics& qos)
{
    const auto bound = qos.MistakesPerHourBound();
    return {spec.name,
            KeysText(spec),
            Short(qos.Hours()),
            std::to_string(qos.mistakes.Count()),
            bound ? "<" + Short(bound) : Short(qos.MistakesPerHour()),
            Short(qos.recurrences.MeanSeconds()),
            Short(qos.mistakes.MeanSeconds()),
            Fixed(qos.QueryAccuracy(), 7),
            Fixed(qos.detections.MeanSeconds(), 4),
            Fixed(qos.detections.QuantileSeconds(0.5), 4),
            Fixed(qos.detections.QuantileSeconds(0.99), 4),
            Fixed(qos.detections.MaxSeconds(), 4)};
}

void
PrintSize(const HeartbeatSurvey& survey, std::ostream& out)
{
    out << survey.heartbeats << (survey.heartbeats == 1 ? " heartbeat" : " heartbeats") << " of "
        << survey.pairs.size() << (survey.pairs.size() == 1 ? " pair" : " pairs")
        << "; times in s, false positives per pair-hour";
}

/** Says which forecast decides for a neural detector, unless that was said. */
void
PrintDecider(const detection::DetectorSpec& spec, std::set<std::string>& said, std::ostream& out)
{
    const std::string file = ForecastFileOf(spec);
    if (!file.empty() && said.insert(file).second)
    {
        out << "Suspicions of neural with " << file << " are decided by "
            << neural::NameForecast(file) << ", within the detector's limits\n";
    }
}

} // namespace

void
PrintQos(const HeartbeatSurvey& survey,
         const std::vector<TriedSetting>& settings,
         std::ostream& out)
{
    PrintSize(survey, out);
    out << " (< is 3/H where none was seen)\n\n";
    std::vector<std::vector<std::string>> rows{{"detector",
                                                "parameters",
                                                "hours",
                                                "false positives",
                                                "per hour",
                                                "T_MR",
                                                "T_M",
                                                "P_A",
                                                "T_D mean",
                                                "p50",
                                                "p99",
                                                "max"}};
    for (const auto& [spec, qos] : settings)
    {
        rows.push_back(TableRow(spec, qos));
    }
    PrintTable(out, rows, NAME_COLUMNS);
    out << "\n"
           "T_MR: time between false positives; T_M: length of one; P_A: share of the time "
           "without one\n"
           "T_D: detection time of a crash, with its median, 99th percentile and maximum\n";
    std::set<std::string> said;
    for (const TriedSetting& setting : settings)
    {
        PrintDecider(setting.spec, said, out);
    }
}

void
PrintEqualRates(const HeartbeatSurvey& survey, const std::vector<AtRate>& found, std::ostream& out)
{
    PrintSize(survey, out);
    out << "\n\n";
    std::vector<std::vector<std::string>> rows{{"detector",
                                                "quickest setting",
                                                "allowed",
                                                "per hour",
                                                "false positives",
                                                "T_D mean",
                                                "p99"}};
    std::set<double> thin;
    for (const auto& [rate, detector, best] : found)
    {
        if (!best)
        {
            rows.push_back({detector.name,
                            KeysText(detector) + " (all that were tried are wrong more often)",
                            Short(rate),
                            "-",
                            "-",
                            "-",
                            "-"});
            continue;
        }
        const QosStatistics& qos = best->qos;
        rows.push_back({detector.name,
                        KeysText(best->spec),
                        Short(rate),
                        Short(qos.MistakesPerHour()),
                        std::to_string(qos.mistakes.Count()),
                        Fixed(qos.detections.MeanSeconds(), 4),
                        Fixed(qos.detections.QuantileSeconds(0.99), 4)});
        if (rate * qos.Hours() < FEW_MISTAKES)
        {
            thin.insert(rate);
        }
    }
    PrintTable(out, rows, NAME_COLUMNS);
    out << "\n"
           "T_D: detection time of a crash, with its 99th percentile\n"
           "The settings are tuned on this recording, and may be wrong more often on another\n";
    if (!thin.empty())
    {
        out << "Up to " << Short(*thin.rbegin()) << " an hour, fewer than " << FEW_MISTAKES
            << " false positives decide on a setting: use a longer recording\n";
    }
    std::set<std::string> said;
    for (const AtRate& each : found)
    {
        PrintDecider(each.detector, said, out);
    }
}

std::string
ForecastFileOf(const detection::DetectorSpec& spec)
{
    if (spec.name != "neural")
    {
        return {};
    }
    detection::DetectorParameterReader keys(spec.name, spec.parameters);
    return neural::ForecastFileIn(keys);
}

} // namespace ns3
