// SPDX-License-Identifier: MIT
#include "run-explanations.h"

#include "measured-series.h"
#include "model/codec/format.h"
#include "model/codec/text-values.h"

#include "ns3/incident.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;
using Series = MeasuredSeries::Series;

constexpr int64_t MICROS = 1'000'000;
constexpr int64_t SHOWN_BEFORE = 10 * MICROS;
constexpr std::size_t MOST_OTHERS = 6;

std::set<uint32_t>
ServersIn(std::string_view cell)
{
    std::set<uint32_t> servers;
    for (const std::string_view link : codec::Split(cell, '/'))
    {
        for (const std::string_view end : codec::Split(link, '-'))
        {
            servers.insert(codec::ParseAs<uint32_t>(end).value_or(0));
        }
    }
    servers.erase(0);
    return servers;
}

bool
NamesPlace(const std::string& target, std::string_view place)
{
    return std::ranges::contains(codec::Split(target, '/'), place);
}

/** A long incident is shown up to a while after it got its words, and a missed fault whole. */
MicroSpan
ShownSpanOf(const Json& incident)
{
    constexpr int64_t SHOWN_AFTER = 5 * MICROS;
    constexpr int64_t LONGEST = 120 * MICROS;
    const int64_t start = incident["start"];
    const int64_t known = incident["known"];
    const int64_t last = known < 0 ? start + LONGEST : known + SHOWN_BEFORE;
    return {std::max(start, known - LONGEST) - SHOWN_BEFORE,
            std::min(incident["end"].get<int64_t>(), last) + SHOWN_AFTER};
}

/** What is usual before a missed fault comes from a longer time than its picture shows. */
MicroSpan
ReadSpanOf(const Json& incident)
{
    constexpr int64_t USUAL_BEFORE = 120 * MICROS;
    const auto [from, to] = ShownSpanOf(incident);
    return {incident["outcome"] == "missed" ? from - USUAL_BEFORE : from, to};
}

double
Rounded(double value)
{
    return codec::ParseAs<double>(Format("{:.5g}", value)).value();
}

Json
ListOf(const Series& series, const Json& incident)
{
    Json points = Json::array();
    for (const auto& [time, value] : series)
    {
        points.push_back({(time - incident["start"].get<int64_t>()) / 1000, Rounded(value)});
    }
    return points;
}

/** Draws the measurements of one spell or missed fault. */
class Charts
{
  public:
    Charts(const MeasuredSeries& measured, uint32_t servers, const Json& incident)
        : m_measured(measured),
          m_servers(servers),
          m_incident(incident),
          m_target(incident["target"]),
          m_span(ShownSpanOf(incident))
    {
    }

    Json Of(const neural::Explanation& explanation) const
    {
        Json chart{{"text", neural::Describe(explanation)}, {"share", explanation.share}};
        const auto& all = neural::Measurements();
        const auto found =
            std::ranges::find(all, explanation.measurement, &neural::Measurement::name);
        if (found == all.end())
        {
            return chart;
        }
        const auto place = static_cast<std::size_t>(found - all.begin());
        chart["unit"] = explanation.unit;
        chart["usual"] = {explanation.usualLow, explanation.usualHigh};
        chart["own"] = ListOf(OwnSeries(place, explanation, m_span), m_incident);
        chart["others"] = Json::object();
        for (uint32_t other = 1; other <= m_servers && chart["others"].size() < MOST_OTHERS;
             ++other)
        {
            const Series series = SeriesOf(place, explanation, m_span, [&](WatchedPair pair) {
                return pair.second == other && other != explanation.server &&
                       pair.first != explanation.server && !IsOnLinks(pair);
            });
            if (!series.empty())
            {
                chart["others"][std::to_string(other)] = ListOf(series, m_incident);
            }
        }
        return chart;
    }

    /** @return the measurements of a missed fault's cause, the most unusual ones first */
    std::vector<neural::Explanation> OfMissedFault() const
    {
        constexpr std::size_t MOST = 3;
        const std::set<uint32_t> servers = ServersIn(m_target);
        const bool isOfLinks = servers.size() > 1;
        const std::string cause = isOfLinks ? "link" : m_incident["cause"].get<std::string>();
        const auto isNamed = [&cause](neural::FailureCause each) {
            return neural::FailureCauseName(each) == cause;
        };
        using enum neural::FailureCause;
        constexpr std::array CAUSES{PROCESSOR, MEMORY, DISK, LINK, NONE};
        std::multimap<double, neural::Explanation, std::greater<>> byExcess;
        for (const std::size_t place : neural::MeasurementsOf(
                 neural::ParseFailureClass(m_incident["failureClass"]),
                 *std::ranges::find_if(CAUSES.begin(), CAUSES.end() - 1, isNamed)))
        {
            const neural::Measurement& measurement = neural::Measurements()[place];
            neural::Explanation each{measurement.name, measurement.unit};
            each.server = servers.size() == 1 ? *servers.begin() : 0;
            FillFigures(place, each);
            FillFigures(place, each); // round trips now have their level
            if (!std::isnan(each.value))
            {
                byExcess.emplace(measurement.ExcessOf(each.value, each.usualHigh), each);
            }
        }
        return byExcess | std::views::values | std::views::take(MOST) |
               std::ranges::to<std::vector>();
    }

  private:
    bool IsOnLinks(WatchedPair pair) const
    {
        const auto [low, high] = std::minmax(pair.first, pair.second);
        return NamesPlace(m_target, Format("{}-{}", low, high));
    }

    Series SeriesOf(std::size_t place,
                    const neural::Explanation& explanation,
                    MicroSpan span,
                    const std::function<bool(WatchedPair)>& isChosen) const
    {
        const bool isShifted =
            static_cast<neural::Measured>(place) == neural::Measured::ROUND_TRIP &&
            !std::isnan(explanation.usual);
        return m_measured.MedianOf(place,
                                   span,
                                   isChosen,
                                   isShifted ? std::optional<float>(explanation.usual)
                                             : std::nullopt);
    }

    Series OwnSeries(std::size_t place,
                     const neural::Explanation& explanation,
                     MicroSpan span) const
    {
        return SeriesOf(place, explanation, span, [&](WatchedPair pair) {
            const auto& observers = explanation.observers;
            return (observers.empty() || observers.contains(pair.first)) &&
                   (explanation.server == 0 ? IsOnLinks(pair) : pair.second == explanation.server);
        });
    }

    /** Takes the highest value of the fault, and the usual ones from the time before it. */
    void FillFigures(std::size_t place, neural::Explanation& explanation) const
    {
        constexpr std::size_t FEWEST_BEFORE = 4;
        std::vector<float> before;
        std::vector<float> during;
        for (const auto& [time, value] : OwnSeries(place, explanation, ReadSpanOf(m_incident)))
        {
            if (time <= m_incident["end"].get<int64_t>() + MICROS)
            {
                (time <= m_incident["start"].get<int64_t>() ? before : during).push_back(value);
            }
        }
        before.resize(before.size() < FEWEST_BEFORE ? 0 : before.size());
        explanation.value = neural::QuantileOf(during, 1);
        explanation.usual = neural::QuantileOf(before, 0.5);
        explanation.usualLow = neural::QuantileOf(before, 0.1);
        explanation.usualHigh = neural::QuantileOf(before, 0.9);
    }

    const MeasuredSeries& m_measured;
    uint32_t m_servers;
    const Json& m_incident;
    std::string m_target;
    MicroSpan m_span;
};

/** A detector, the number of an incident, and the time at which a spell got its words. */
using SpellKey = std::tuple<std::string, std::string, int64_t>;

std::map<SpellKey, std::vector<neural::Explanation>>
ReadSpellExplanations(const std::string& path)
{
    codec::CsvTable table(path,
                          {"detector",
                           "incident",
                           "time_s",
                           "measurement",
                           "unit",
                           "value",
                           "usual",
                           "usual_low",
                           "usual_high",
                           "share",
                           "server",
                           "observers"},
                          {"rank", "score", "score_without", "score_without_others", "text"});
    const auto figure = [&table](std::size_t column) {
        return table.Cell(column).empty() ? neural::Explanation::NONE
                                          : table.Number<double>(column);
    };
    std::map<SpellKey, std::vector<neural::Explanation>> all;
    while (table.Next())
    {
        all[{std::string(table.Cell(0)), std::string(table.Cell(1)), MicrosOf(table, 2)}].push_back(
            {std::string(table.Cell(3)),
             std::string(table.Cell(4)),
             figure(5),
             figure(6),
             figure(7),
             figure(8),
             figure(9),
             table.Cell(10).empty() ? 0 : table.Number<uint32_t>(10),
             ServersIn(table.Cell(11))});
    }
    return all;
}

/** The rows of cluster-scores.csv. */
struct ClusterScores
{
    //! By detector, class, target and cause
    std::map<std::array<std::string, 4>, Series> series;
    std::map<std::pair<std::string, bool>, double> thresholds; //!< by detector, and whether of lies
};

ClusterScores
ReadClusterScores(const std::string& path)
{
    codec::CsvTable table(path,
                          {"detector", "class", "target", "cause", "time_s", "score", "threshold"});
    ClusterScores scores;
    while (table.Next())
    {
        const auto cell = [&table](std::size_t column) { return std::string(table.Cell(column)); };
        scores.series[{cell(0), cell(1), cell(2), cell(3)}][MicrosOf(table, 4)] =
            table.Number<float>(5);
        scores.thresholds[{cell(0), cell(1) == "byzantine"}] = table.Number<double>(6);
    }
    return scores;
}

/** Of several links, the highest score counts. */
Json
ScoreOfPlace(const ClusterScores& scores, const Json& incident)
{
    const auto [from, to] = ShownSpanOf(incident);
    const int64_t start = incident["start"];
    const int64_t end = incident["end"];
    const std::string detector = incident["detector"];
    const std::string target = incident["target"];
    const std::string cause = incident["cause"];
    const bool isLie = incident["failureClass"] == "byzantine";
    Series own;
    float highest = 0;
    for (const auto& [key, series] : scores.series)
    {
        if (key[0] != detector || (key[1] == "byzantine") != isLie || !NamesPlace(target, key[2]) ||
            (key[3] != cause && key[3] != "none" && cause != "none"))
        {
            continue;
        }
        for (const auto& [time, score] :
             std::ranges::subrange(series.lower_bound(from), series.upper_bound(to)))
        {
            own[time] = std::max(own[time], score);
            const bool isOwn = time >= start && time <= end + MICROS;
            highest = isOwn ? std::max(highest, score) : highest;
        }
    }
    const auto threshold = scores.thresholds.find({detector, isLie});
    return {{"series", ListOf(own, incident)},
            {"highest", Rounded(highest)},
            {"threshold", threshold == scores.thresholds.end() ? Json() : Json(threshold->second)}};
}

} // namespace

void
AddExplanations(const std::string& folder, uint32_t servers, Json& incidents)
{
    auto ofSpells = ReadSpellExplanations(folder + "/spell-explanations.csv");
    const ClusterScores scores = ReadClusterScores(folder + "/cluster-scores.csv");
    const MeasuredSeries measured(folder + "/measurements.csv",
                                  incidents | std::views::transform(ReadSpanOf) |
                                      std::ranges::to<std::vector>());
    for (Json& incident : incidents)
    {
        const Charts charts(measured, servers, incident);
        const bool isMissed = incident["outcome"] == "missed";
        Json drawn = Json::array();
        for (const neural::Explanation& each :
             isMissed ? charts.OfMissedFault()
                      : ofSpells[{incident["detector"], incident["number"], incident["known"]}])
        {
            drawn.push_back(charts.Of(each));
        }
        const auto failureClass = neural::ParseFailureClass(incident["failureClass"]);
        Json score = ScoreOfPlace(scores, incident);
        const bool isScored =
            neural::HasCause(failureClass) || failureClass == neural::FailureClass::BYZANTINE;
        if (isScored && !drawn.empty() && !score["threshold"].is_null() &&
            (isMissed || std::ranges::any_of(drawn, [](const Json& each) {
                 return !std::isnan(each["share"].get<double>());
             })))
        {
            incident["score"] = std::move(score);
        }
        incident["explanations"] = std::move(drawn);
        const auto [from, to] = ShownSpanOf(incident);
        incident["shown"] = {from, to};
    }
}

} // namespace ns3
