// Scores a trained detector on runs that it never saw, by window and by episode.
//
//   evaluate-detector --model=results/model.ncm --data=results/test-runs --out=results/evaluation

#include "model/codec/format.h"
#include "model/detector/learning/calibrate.h"
#include "model/detector/learning/evaluation-pictures.h"
#include "model/detector/learning/evaluation-report.h"
#include "model/detector/learning/evaluation.h"
#include "model/detector/learning/run-reader.h"
#include "model/detector/learning/score-file.h"
#include "model/detector/learning/window-dataset.h"
#include "model/detector/learning/window-scores.h"
#include "model/detector/neural/calibration.h"
#include "model/detector/neural/model-config.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/range-check.h"
#include "model/detector/neural/resolved-detector.h"
#include "model/detector/neural/scorer-factory.h"
#include "programs/files/atomic-file.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"

#include "ns3/neural-corpus.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <filesystem>
#include <functional>
#include <iostream>
#include <list>
#include <memory>
#include <numeric>
#include <stdexcept>
#include <string>
#include <vector>

namespace
{

using namespace ns3;
using namespace ns3::neural;
namespace po = boost::program_options;

struct Options
{
    std::string config;
    std::string model;
    std::vector<std::string> data;
    std::string split{"test"};
    std::string out;
    std::string scores;
    std::string fitRules;
    double reportPrice{USUAL_REPORT_PRICE};
    std::string device{"cpu"};
    WholeNumber replicates{1000};
    WholeNumber seed{1};
};

po::options_description
Describe(Options& options)
{
    po::options_description all(
        "Usage: evaluate-detector --model=FILE --data=DIR... --out=DIR [option]...\n"
        "Writes evaluation.json, confusion_matrix.csv and metrics.csv, draws "
        "confusion_matrix.svg and\nreliability.svg, and prints a table",
        100);
    auto add = all.add_options();
    add("help", "show this help and exit; --version shows the version");
    add("config",
        po::value(&options.config)->value_name("FILE"),
        "INI file with any of these options; the command line overrides it");
    add("allow-code", po::bool_switch(), ALLOW_CODE_HELP);
    add("model",
        po::value(&options.model)->value_name("FILE"),
        "neural or lstm for their pretrained models, a model file of train-detector, or a Python "
        "file");
    add("data",
        po::value(&options.data)->value_name("DIR"),
        "a run (observations.csv, labels.csv), a folder of runs, a shard of a corpus (.h5) or a "
        "folder with shards; any number");
    add("split",
        po::value(&options.split)->value_name("NAME")->default_value(options.split),
        "which runs of a corpus: train, validation, test or all");
    add("out",
        po::value(&options.out)->value_name("DIR"),
        "folder to write to; made where it does not exist");
    add("scores",
        po::value(&options.scores)->value_name("FILE"),
        "HDF5 file to write: the model's output for every window");
    add("fit-rules",
        po::value(&options.fitRules)->value_name("FILE"),
        "model file to write: the model with report rules that are fitted to these runs");
    add("report-price",
        po::value(&options.reportPrice)
            ->value_name("X")
            ->default_value(options.reportPrice, "0.02"),
        "for --fit-rules, the macro-F1 that twice as many wrong reports have to buy, 0 to 1");
    add("replicates",
        po::value(&options.replicates)->value_name("N")->default_value(options.replicates),
        "bootstrap samples of the runs, 0 (no intervals) to 1000000");
    add("seed",
        po::value(&options.seed)->value_name("N")->default_value(options.seed),
        "of the bootstrap");
    add("device",
        po::value(&options.device)->value_name("NAME")->default_value(options.device),
        "cpu or cuda");
    return all;
}

#ifdef NC_HAVE_HDF5
/** @return the splits that a name stands for */
std::vector<std::string>
SplitsOf(const std::string& name)
{
    const std::vector<std::string> all{"train", "validation", "test"};
    if (name != "all" && !std::ranges::contains(all, name))
    {
        throw std::invalid_argument("option --split is '" + name +
                                    "': expected train, validation, test or all");
    }
    return name == "all" ? all : std::vector<std::string>{name};
}
#endif

/** Names the class of each window. */
std::vector<FailureClass>
Name(const std::vector<Scores>& scores, const ClassOffsets& offsets)
{
    std::vector<FailureClass> predicted(scores.size());
    std::ranges::transform(scores, predicted.begin(), [&](const Scores& each) {
        return NameClass(each.probability, offsets);
    });
    return predicted;
}

using Writer = void (*)(const Evaluation&, std::ostream&);
const std::vector<std::pair<std::string, Writer>> RESULTS{
    {"evaluation.json", WriteEvaluationJson},
    {"confusion_matrix.csv", WriteConfusionMatrix},
    {"metrics.csv", WriteMetrics},
    {"confusion_matrix.svg", DrawConfusionMatrix},
    {"reliability.svg", DrawReliability}};

/** Writes all files before the first of them gets its name; some may be written already. */
void
WriteFiles(const Evaluation& evaluation, const std::string& folder, std::list<AtomicFile>& written)
{
    for (const auto& [name, write] : RESULTS)
    {
        written.emplace_back((std::filesystem::path(folder) / name).string());
        write(evaluation, written.back().Stream());
    }
    for (AtomicFile& file : written)
    {
        file.Commit();
    }
}

void
CheckOutputs(const Options& options)
{
    TakenFiles files;
    files.Read({options.config, options.model});
    files.Read(options.data, {".h5"});
    for (const auto& result : RESULTS)
    {
        files.Write("out", options.out + "/" + result.first);
    }
    files.Write("scores", options.scores);
    files.Write("fit-rules", options.fitRules);
}

StoredModel
WithFittedRules(const Options& options,
                const WindowDataset& dataset,
                const std::vector<Scores>& scores)
{
    for (uint32_t run = 0; run < dataset.RunCount(); ++run)
    {
        if (dataset.SplitOf(run) == "test")
        {
            throw std::invalid_argument("option --fit-rules: test runs must not shape a model, "
                                        "expected --split=validation");
        }
    }
    StoredModel model = ReadModelFile(options.model);
    model.calibration = CalibrateRules(dataset, scores, model.calibration, options.reportPrice);
    return model;
}

int
EvaluateDetector(int argc, char* argv[])
{
    Options options;
    const po::options_description described = Describe(options);
    const po::variables_map given = ParseOptions(argc, argv, described);
    if (given.count("help"))
    {
        std::cout << described;
        return 0;
    }
    RequireOption(!options.model.empty(), "model");
    options.model = ModelFileIn(options.model);
    RequireOption(!options.data.empty(), "data");
    RequireOption(!options.out.empty(), "out");
    CheckOutputs(options);
    if (options.replicates.value > 1000000)
    {
        throw std::invalid_argument(
            Format("replicates is {}: expected 0 to 1000000", options.replicates.value));
    }
    RequireInRange("report-price", options.reportPrice, 0.0, 1.0);
    const auto scorer = LoadScorer(options.model, options.device);
    DatasetOptions datasetOptions;
    datasetOptions.window = scorer->Config().window;
    datasetOptions.profile = scorer->Config().profile;
    datasetOptions.features = scorer->Config().Inputs();
    WindowDataset dataset(datasetOptions);
#ifdef NC_HAVE_HDF5
    AddRuns(dataset, options.data, SplitsOf(options.split));
#else
    for (const std::string& run : FindRuns(options.data))
    {
        dataset.AddRun(run);
    }
#endif
    MakeOutputFolder(options.out);
    std::list<AtomicFile> files;
    if (!options.scores.empty())
    {
#ifndef NC_HAVE_HDF5
        throw std::invalid_argument("option --scores: expected a build with HDF5");
#else
        CheckRunNames(dataset);
#endif
        files.emplace_back(options.scores);
    }
    std::vector<uint32_t> runs(dataset.RunCount());
    std::iota(runs.begin(), runs.end(), 0U);
    const auto wanted =
        options.scores.empty() ? PeerScorer::Wanted::CLASSES : PeerScorer::Wanted::ALL;
    const std::vector<Scores> scores = ScoreWindows(*scorer, dataset, runs, wanted);
    ClassOffsets offsets = scorer->GetCalibration().namingOffsets;
    if (!options.fitRules.empty())
    {
        const StoredModel fitted = WithFittedRules(options, dataset, scores);
        files.emplace_back(options.fitRules).Stream() << EncodeModelFile(fitted);
        offsets = fitted.calibration.namingOffsets;
    }
    const std::vector<FailureClass> named = Name(scores, offsets);

    EvaluationOptions evaluationOptions;
    evaluationOptions.replicates = options.replicates.value;
    evaluationOptions.seed = options.seed.value;
    Evaluation evaluation = Evaluate(dataset.Windows(), named, evaluationOptions);
    evaluation.headline = EvaluateAllRows(dataset, named, evaluationOptions);
    AddReliability(dataset.Windows(), scores, evaluation);
    if (dataset.HasOracle())
    {
        evaluation.oracle = std::make_shared<const Evaluation>(
            EvaluateOracle(dataset.Windows(), evaluationOptions));
    }
#ifdef NC_HAVE_HDF5
    if (!options.scores.empty())
    {
        WriteScores(dataset, scores, named, files.front().Stream());
    }
#endif
    WriteFiles(evaluation, options.out, files);
    WriteEvaluationTable(evaluation, std::cout);
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("evaluate-detector", [&] { return EvaluateDetector(argc, argv); });
}
