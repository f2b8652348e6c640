#include "evaluation-report.h"

#include "model/codec/format.h"

#include "ns3/nanoseconds.h"

#include <cmath>
#include <iomanip>
#include <nlohmann/json.hpp>
#include <ostream>
#include <string>

namespace ns3::neural
{

namespace
{

using Json = nlohmann::ordered_json;

/** Decimals of scores in files and on screen. */
constexpr int FILE_DECIMALS = 6;
constexpr int TABLE_DECIMALS = 3;

std::string
Decimal(const std::optional<double>& value, int decimals, const char* undefined)
{
    if (!value)
    {
        return undefined;
    }
    return Format("{:.{}f}", *value, decimals);
}

std::string
Cell(const std::optional<double>& value)
{
    return Decimal(value, FILE_DECIMALS, "");
}

template <typename Work>
void
ForEachClass(const Work& work)
{
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        work(static_cast<FailureClass>(i), FailureClassNames()[i]);
    }
}

Json
OrNull(const std::optional<double>& value)
{
    return value ? Json(*value) : Json(nullptr);
}

Json
OrNull(const std::optional<Interval>& interval)
{
    return interval ? Json{interval->low, interval->high} : Json(nullptr);
}

/** Weighted windows are told as whole ones. */
long long
Whole(double count)
{
    return std::llround(count);
}

Json
ScoringJson(const Scoring& scoring, const ConfusionMatrix& episodes, std::size_t thinBelow)
{
    Json classes = Json::object();
    Json counts = Json::array();
    ForEachClass([&](FailureClass c, const std::string& name) {
        classes[name] = {{"precision", OrNull(scoring.confusion.Precision(c))},
                         {"recall", OrNull(scoring.confusion.Recall(c))},
                         {"f1", OrNull(scoring.confusion.F1(c))},
                         {"support", Whole(scoring.confusion.Support(c))},
                         {"episodes", Whole(episodes.Support(c))},
                         {"thin", Whole(episodes.Support(c)) < static_cast<long long>(thinBelow)}};
        Json row = Json::array();
        ForEachClass([&](FailureClass predicted, const std::string&) {
            row.push_back(Whole(scoring.confusion.Count(c, predicted)));
        });
        counts.push_back(row);
    });
    return {{"total", Whole(scoring.confusion.Total())},
            {"accuracy", scoring.confusion.Accuracy()},
            {"macro_f1", scoring.confusion.MacroF1()},
            {"macro_f1_ci95", OrNull(scoring.macroF1)},
            {"five_class_f1", scoring.confusion.FiveClassF1()},
            {"five_class_f1_ci95", OrNull(scoring.fiveClassF1)},
            {"classes", classes},
            {"confusion", counts}};
}

Json
PartJson(const EvaluationPart& part, std::size_t thinBelow)
{
    return {{"window", ScoringJson(part.windows, part.episodes.confusion, thinBelow)},
            {"episode", ScoringJson(part.episodes, part.episodes.confusion, thinBelow)}};
}

Json
ReliabilityJson(const Reliability& reliability)
{
    Json bins = Json::array();
    for (const auto& [weight, confidence, right] : reliability.Bins())
    {
        if (weight > 0)
        {
            bins.push_back({{"windows", Whole(weight)},
                            {"confidence", confidence / weight},
                            {"right", right / weight}});
        }
    }
    return {{"calibration_error", OrNull(reliability.CalibrationError())}, {"bins", bins}};
}

void
WriteMetricsRows(const char* scope,
                 const char* unit,
                 const Scoring& scoring,
                 const EvaluationPart& part,
                 std::size_t thinBelow,
                 std::ostream& out)
{
    const ConfusionMatrix& windows = part.windows.confusion;
    const ConfusionMatrix& episodes = part.episodes.confusion;
    bool anyThin = false;
    ForEachClass([&](FailureClass c, const std::string& name) {
        const bool thin = Whole(episodes.Support(c)) < static_cast<long long>(thinBelow);
        anyThin = anyThin || thin;
        out << scope << ',' << unit << ',' << name << ',' << Cell(scoring.confusion.Precision(c))
            << ',' << Cell(scoring.confusion.Recall(c)) << ',' << Cell(scoring.confusion.F1(c))
            << ',' << Whole(windows.Support(c)) << ',' << Whole(episodes.Support(c)) << ',' << thin
            << '\n';
    });
    out << scope << ',' << unit << ",macro,,," << Cell(scoring.confusion.MacroF1()) << ','
        << Whole(windows.Total()) << ',' << Whole(episodes.Total()) << ',' << anyThin << '\n';
}

std::string
ScoreText(double score, const std::optional<Interval>& interval = {})
{
    const auto text = [](double value) { return Decimal(value, TABLE_DECIMALS, "-"); };
    return text(score) +
           (interval ? " (" + text(interval->low) + " to " + text(interval->high) + ")" : "");
}

void
WriteTablePart(const char* title, const Scoring& scoring, std::ostream& out)
{
    out << title << ": five classes "
        << ScoreText(scoring.confusion.FiveClassF1(), scoring.fiveClassF1) << ", macro-F1 "
        << ScoreText(scoring.confusion.MacroF1(), scoring.macroF1) << ", accuracy "
        << ScoreText(scoring.confusion.Accuracy()) << '\n';
}

} // namespace

void
WriteConfusionMatrix(const Evaluation& evaluation, std::ostream& out)
{
    out << "true";
    ForEachClass([&](FailureClass, const std::string& name) { out << ',' << name; });
    out << '\n';
    ForEachClass([&](FailureClass truth, const std::string& name) {
        out << name;
        ForEachClass([&](FailureClass predicted, const std::string&) {
            out << ',' << Whole(evaluation.all.windows.confusion.Count(truth, predicted));
        });
        out << '\n';
    });
}

void
WriteMetrics(const Evaluation& evaluation, std::ostream& out)
{
    const std::size_t thinBelow = evaluation.options.thinBelow;
    out << "scope,unit,class,precision,recall,f1,support_windows,episodes,thin\n";
    const auto write = [&](const char* scope, const EvaluationPart& part) {
        WriteMetricsRows(scope, "window", part.windows, part, thinBelow, out);
        WriteMetricsRows(scope, "episode", part.episodes, part, thinBelow, out);
    };
    write("identifiable", evaluation.identifiable);
    write("all", evaluation.all);
    if (evaluation.oracle)
    {
        write("oracle-identifiable", evaluation.oracle->identifiable);
        write("oracle-all", evaluation.oracle->all);
    }
}

void
WriteEvaluationJson(const Evaluation& evaluation, std::ostream& out)
{
    const EvaluationOptions& options = evaluation.options;
    Json document = {
        {"classes", FailureClassNames()},
        {"runs", evaluation.runs},
        {"bootstrap",
         {{"unit", "run"}, {"replicates", options.replicates}, {"seed", options.seed}}},
        {"thin_below_episodes", options.thinBelow},
        {"healthy_episode_s", InSeconds(options.episodes.healthyLength)},
        {"merge_gap_s", InSeconds(options.episodes.mergeGap)},
        {"identifiable", PartJson(evaluation.identifiable, options.thinBelow)},
        {"all", PartJson(evaluation.all, options.thinBelow)}};
    document["reliability"] = {{"all", ReliabilityJson(evaluation.ofAll)},
                               {"failures", ReliabilityJson(evaluation.ofFailures)}};
    if (const auto& headline = evaluation.headline)
    {
        document["headline"] = {{"total", Whole(headline->confusion.Total())},
                                {"macro_f1", headline->confusion.MacroF1()},
                                {"macro_f1_ci95", OrNull(headline->macroF1)}};
    }
    if (evaluation.oracle)
    {
        document["oracle"] = {
            {"identifiable", PartJson(evaluation.oracle->identifiable, options.thinBelow)},
            {"all", PartJson(evaluation.oracle->all, options.thinBelow)}};
    }
    out << document.dump(2) << '\n';
}

void
WriteEvaluationTable(const Evaluation& evaluation, std::ostream& out)
{
    if (const auto& headline = evaluation.headline)
    {
        out << "macro-F1 " << ScoreText(headline->confusion.MacroF1(), headline->macroF1) << " on "
            << Whole(headline->confusion.Total())
            << " moments, which are the same for every model\n"
            << "left out: grace periods, natural slowness that looks like a fault, and crashes and "
               "cuts after 5 s\n"
            << "below: only the " << Whole(evaluation.all.windows.confusion.Total())
            << " moments at which the model has a whole window\n\n";
    }
    const EvaluationPart& part = evaluation.all;
    out << std::left << std::setw(14) << "class" << std::right << std::setw(11) << "precision"
        << std::setw(9) << "recall" << std::setw(9) << "f1" << std::setw(10) << "windows"
        << std::setw(10) << "episodes" << '\n';
    bool anyThin = false;
    ForEachClass([&](FailureClass c, const std::string& name) {
        const ConfusionMatrix& windows = part.windows.confusion;
        const long long episodes = Whole(part.episodes.confusion.Support(c));
        const bool thin = episodes < static_cast<long long>(evaluation.options.thinBelow);
        anyThin = anyThin || thin;
        out << std::left << std::setw(14) << name << std::right << std::setw(11)
            << Decimal(windows.Precision(c), TABLE_DECIMALS, "-") << std::setw(9)
            << Decimal(windows.Recall(c), TABLE_DECIMALS, "-") << std::setw(9)
            << Decimal(windows.F1(c), TABLE_DECIMALS, "-") << std::setw(10)
            << Whole(windows.Support(c)) << std::setw(10) << episodes << (thin ? " thin" : "")
            << '\n';
    });
    WriteTablePart("all, by window          ", part.windows, out);
    WriteTablePart("all, by episode         ", part.episodes, out);
    WriteTablePart("identifiable, by window ", evaluation.identifiable.windows, out);
    WriteTablePart("identifiable, by episode", evaluation.identifiable.episodes, out);
    if (evaluation.oracle)
    {
        WriteTablePart("oracle, by window       ", evaluation.oracle->all.windows, out);
        WriteTablePart("oracle, by episode      ", evaluation.oracle->all.episodes, out);
    }
    out << "calibration error       : "
        << Decimal(evaluation.ofAll.CalibrationError(), TABLE_DECIMALS, "-") << ", and "
        << Decimal(evaluation.ofFailures.CalibrationError(), TABLE_DECIMALS, "-")
        << " where a failure is likeliest\n"
        << "five classes: mean F1 without pre-failure; macro-F1: with it; in brackets 95 % "
           "intervals\n"
           "identifiable: also leaves out moments at which the model's inputs cannot tell the "
           "class\n";
    if (anyThin)
    {
        out << "thin: fewer than " << evaluation.options.thinBelow
            << " episodes, too few for a claim\n";
    }
}

} // namespace ns3::neural
