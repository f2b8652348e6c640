// Adapts a trained detector to another deployment, from recordings of it, and writes a model file.
//
//   adapt-detector --model=neural --data=results/runs --out=adapted.ncm

#include "model/codec/text-values.h"
#include "model/detector/learning/adaptation.h"
#include "model/detector/learning/cluster-training.h"
#include "model/detector/learning/forecast-trainer.h"
#include "model/detector/learning/run-reader.h"
#include "model/detector/learning/training.h"
#include "model/detector/learning/window-dataset.h"
#include "model/detector/neural/cluster-network.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/resolved-detector.h"
#include "programs/files/atomic-file.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/pass-progress.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"
#include "programs/options/training-progress.h"
#include "programs/replay/recorded-samples.h"

#include "ns3/neural-corpus.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <expected>
#include <format>
#include <iomanip>
#include <iostream>
#include <memory>
#include <optional>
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
    std::vector<std::string> heartbeats;
    std::string known{"auto"};
    std::string forecast;
    std::string cluster;
    std::string only;
    std::vector<std::string> rehearsed;
    double rehearsalWeight{1};
    std::string averageWith;
    std::vector<std::string> holds;
    std::string split{"train"};
    std::string out;
    std::string card;
    WholeNumber episodes{0};
    WholeNumber epochs{10};
    WholeNumber windowsPerEpoch{5000};
    bool freezeEncoder{false};
    bool allLayers{false};
    bool fromScratch{false};
    bool weightsOnly{false};
    double inputNoise{0};
    bool allWindows{false};
    std::optional<double> learningRate;
    WholeNumber seed{1};
    std::string device{"cpu"};
    bool checksOnly{false};
    bool quiet{false};
};

po::options_description
Describe(Options& options)
{
    po::options_description all(
        "Usage: adapt-detector --model=FILE --recording=FILE|--data=DIR... --out=FILE "
        "[option]...\n"
        "Adapts a trained detector to another deployment, from recordings of it. It does not "
        "check\nthat the new model is better: neural-consensus adapt does",
        100);
    auto add = all.add_options();
    add("help", "show this help and exit; --version shows the version");
    add("config",
        po::value(&options.config)->value_name("FILE"),
        "INI file with any of these options; the command line overrides it");
    add("allow-code", po::bool_switch(), ALLOW_CODE_HELP);
    add("model",
        po::value(&options.model)->value_name("FILE"),
        "a model file, or neural or lstm for the pretrained ones");
    add("forecast",
        po::value(&options.forecast)->value_name("FILE"),
        "a model file whose forecast replaces that of --model");
    add("cluster",
        po::value(&options.cluster)->value_name("FILE"),
        "a model file whose cluster network replaces that of --model, or none to remove it");
    add("average-with",
        po::value(&options.averageWith)->value_name("FILE"),
        "the model from which --model was fine-tuned: its weights go halfway back");
    add("hold",
        po::value(&options.holds)->value_name("[CAUSE=]TIME"),
        "how long slowness has to last until it is an incident, for all causes or for processor, "
        "memory, disk, link or other; any number. New weights drop the holds of --model");
    add("data",
        po::value(&options.data)->value_name("DIR"),
        "a run (observations.csv), a folder of runs, a shard of a corpus (.h5) or a folder with "
        "shards; any number");
    add("recording",
        po::value(&options.heartbeats)->value_name("FILE"),
        "a recording of heartbeats of healthy servers (doc/reference/files.md), any number: adapts "
        "the forecast, which decides on suspicions; an hour works better than ten minutes");
    add("known",
        po::value(&options.known)->value_name("WHAT")->default_value(options.known),
        "what is known about the data. labels: fine-tunes the model on labels.csv. healthy: it has "
        "no faults; calibrates the anomaly score, and raises the threshold of each class that is "
        "reported wrongly. nothing: "
        "estimates the frequency of each class. auto needs labels: labels if these show a "
        "fault, otherwise healthy");
    add("only",
        po::value(&options.only)->value_name("PART"),
        "classifier or cluster: train only this network on --data. With cluster and "
        "--from-scratch, any model of the profile vitals gets a new cluster network");
    add("rehearse",
        po::value(&options.rehearsed)->value_name("DIR"),
        "runs as for --data, any number, on which the cluster network keeps its outputs");
    add("rehearsal-weight",
        po::value(&options.rehearsalWeight)->value_name("X")->default_value(1),
        "of these runs in the loss, beside those of --data");
    add("out", po::value(&options.out)->value_name("FILE"), "the model file to write");
    add("card",
        po::value(&options.card)->value_name("FILE"),
        "Markdown to write: what was adapted, from what and how");
    add("split",
        po::value(&options.split)->value_name("NAME")->default_value(options.split),
        "which runs of a corpus: train, validation or test");
    add("episodes",
        po::value(&options.episodes)->value_name("N")->default_value(options.episodes),
        "with labels: train only the classifier, on this many episodes of each class, drawn at "
        "random; 0 for all");
    add("all-windows",
        po::bool_switch(&options.allWindows),
        "with labels: also train on faults that are not identifiable, as for the default models");
    add("epochs",
        po::value(&options.epochs)->value_name("N")->default_value(options.epochs),
        "epochs for the layers behind the encoder, and then as many for all layers, 1 to 100000; "
        "the forecast takes 100 steps in each, and the cluster network has one stage");
    add("freeze-encoder",
        po::bool_switch(&options.freezeEncoder),
        "train only the layers behind the encoder: the classifier, and the decoder if there is "
        "one");
    add("all-layers",
        po::bool_switch(&options.allLayers),
        "train all layers in one stage, from the full learning rate down to 0");
    add("from-scratch",
        po::bool_switch(&options.fromScratch),
        "as --all-layers, but from random weights, and without a cluster network: the baseline "
        "of transfer learning");
    add("weights-only",
        po::bool_switch(&options.weightsOnly),
        "with labels: train on all data without validation, and keep the model's report rules, "
        "offsets and scaling of the inputs");
    add("windows-per-epoch",
        po::value(&options.windowsPerEpoch)
            ->value_name("N")
            ->default_value(options.windowsPerEpoch),
        "of an lstm-autoencoder: windows drawn for an epoch at most, 1 to 100000000");
    add("learning-rate",
        po::value<double>()->value_name("X")->notifier(
            [&options](double rate) { options.learningRate = rate; }),
        "of the forecast (0.0003), and of the layers behind the encoder (0.001); all layers get a "
        "tenth of it, and the cluster network a quarter, or from scratch all of it (0.004)");
    add("input-noise",
        po::value(&options.inputNoise)->value_name("X")->default_value(0),
        "deviation of random offsets on the classifier's normalised features, 0 to 10");
    add("seed",
        po::value(&options.seed)->value_name("N")->default_value(options.seed),
        "seed of the random sampling");
    add("device",
        po::value(&options.device)->value_name("NAME")->default_value(options.device),
        "where the classifier trains: cpu, or cuda for a GPU");
    add("check",
        po::bool_switch(&options.checksOnly),
        "only check that this build can train a classifier on --device");
    add("quiet", po::bool_switch(&options.quiet), "no progress");
    return all;
}

/** @param done a sentence for each part that was adapted */
void
WriteCard(const Options& options, const std::vector<std::string>& done, std::ostream& out)
{
    const Calibration calibration = ReadModelFile(options.out).calibration;
    out << "# `" << options.out << "`\n\nMade from `" << options.model
        << "` by `adapt-detector`, with " << options.epochs << " epochs and seed " << options.seed
        << ". It " << codec::Join(done) << ":\n\n";
    for (const auto* paths : {&options.heartbeats, &options.data})
    {
        for (const std::string& path : *paths)
        {
            out << "- `" << path << "`\n";
        }
    }
    out << "\n| class | expected share | evidence for a report |\n|---|---:|---:|\n"
        << std::setprecision(3);
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        out << "| " << FailureClassNames()[i] << " | " << calibration.classShares[i] << " | ";
        if (i > 0)
        {
            out << calibration.reportRules[i].threshold;
        }
        out << " |\n";
    }
}

void
RequireForecast(const StoredModel& model, const std::string& path)
{
    if (!model.forecast)
    {
        throw std::invalid_argument("model file " + path +
                                    ": has no forecast, expected one of version 5 or later");
    }
}

/** Has the model learn from recordings when to suspect a peer. @return what was done */
std::string
AdaptToHeartbeats(const Options& options, StoredModel& model)
{
    constexpr std::size_t SAMPLES = 2000;
    constexpr std::size_t FEWEST = 1000;
    RequireForecast(model, options.model);
    std::vector<forecast::ForecastSamples> recordings;
    std::vector<forecast::Observed> paths;
    for (const std::string& path : options.heartbeats)
    {
        std::vector<forecast::Observed> more = ReadPaths(path);
        std::move(more.begin(), more.end(), std::back_inserter(paths));
        recordings.push_back(ReadSamples(path, SAMPLES, options.seed.value));
        if (recordings.back().Count() < FEWEST)
        {
            throw std::invalid_argument(path + ": " + std::to_string(recordings.back().Count()) +
                                        " heartbeats, expected " + std::to_string(FEWEST) +
                                        " or more");
        }
    }
    forecast::ForecastTraining training;
    training.steps = 100 * options.epochs.value;
    training.learningRate = options.learningRate.value_or(3e-4);
    training.seed = options.seed.value;
    training.progress = WatchPass(options.quiet, "learning");
    model.forecast =
        options.fromScratch
            ? forecast::ForecastFromScratch(std::move(recordings), paths, training)
            : forecast::AdaptForecast(*model.forecast, std::move(recordings), paths, training);
    return "adapted to " + std::to_string(options.heartbeats.size()) + " recording(s)";
}

WindowDataset
ReadData(const Options& options, const ModelConfig& model, bool labelled)
{
    DatasetOptions datasetOptions;
    datasetOptions.window = model.window;
    datasetOptions.profile = model.profile;
    datasetOptions.features = model.Inputs();
    datasetOptions.labelled = labelled;
    WindowDataset dataset(datasetOptions);
#ifdef NC_HAVE_HDF5
    AddRuns(dataset, options.data, {options.split});
#else
    for (const std::string& run : FindRuns(options.data))
    {
        dataset.AddRun(run);
    }
#endif
    return dataset;
}

/** @return whether the labels show a fault, or else why they cannot be read */
std::expected<bool, std::string>
ShowsFaults(const Options& options)
{
    try
    {
        const WindowDataset dataset = ReadData(options, ModelConfig(), true);
        return std::any_of(
            dataset.Windows().begin(),
            dataset.Windows().end(),
            [](const auto& window) { return window.label != FailureClass::HEALTHY; });
    }
    catch (const std::runtime_error& error)
    {
        ReadData(options, ModelConfig(), false); // throws if the labels are not the cause
        return std::unexpected(error.what());
    }
}

Known
WhatIsKnown(const Options& options)
{
    if (options.known == "auto")
    {
        const auto showsFaults = ShowsFaults(options);
        if (!showsFaults)
        {
            throw std::runtime_error(showsFaults.error() +
                                     "; for runs without labels, give --known=healthy if they "
                                     "have no faults, or else --known=nothing");
        }
        return *showsFaults ? Known::LABELS : Known::HEALTHY;
    }
    const Known known = ParseKnown(options.known);
    if (known == Known::HEALTHY && ShowsFaults(options).value_or(false))
    {
        std::cerr
            << "adapt-detector: the labels show faults, which --known=healthy teaches as normal"
            << std::endl;
    }
    return known;
}

/** @return what was done */
std::string
ReplaceClusterNetwork(const Options& options, StoredModel& model)
{
    if (options.cluster == "none")
    {
        model.cluster.clear();
        return "left out any cluster network";
    }
    model.cluster = ReadModelFile(ModelFileIn(options.cluster)).cluster;
    if (model.cluster.empty() || model.config.profile != Profile::VITALS)
    {
        throw std::invalid_argument("--cluster: expected a file with a cluster network, and a "
                                    "--model of the profile vitals");
    }
    return "took the cluster network of " + options.cluster;
}

/** Runs without labels count as healthy. Those of earlier versions are left out. */
std::vector<ClusterRun>
ReadClusterRuns(const Options& options,
                const std::vector<std::string>& paths,
                const Normaliser& normaliser,
                bool labelled)
{
    constexpr std::size_t MOST_ROWS = 12'000'000;
    std::vector<ClusterRun> runs;
    const auto take = [&](CorpusRun run) {
        run.states = labelled ? run.states : std::vector<TrueState>();
        if (std::optional<ClusterRun> usable = ToClusterRun(run, normaliser))
        {
            runs.push_back(*std::move(usable));
        }
    };
    for (const std::string& path : paths)
    {
#ifdef NC_HAVE_HDF5
        if (ForEachShard(path, {options.split}, take))
        {
            continue;
        }
#endif
        for (const std::string& folder : FindRuns({path}))
        {
            take(ReadRun(folder, Profile::VITALS, MOST_ROWS, labelled));
        }
    }
    return runs;
}

/** Healthy runs alone would teach it that nothing is ever slow. */
bool
TrainsClusterNetwork(const Options& options, Known known, const StoredModel& model)
{
    const bool canLearn =
        known == Known::LABELS || (known == Known::HEALTHY && !options.rehearsed.empty());
    if (options.only != "cluster")
    {
        return canLearn && options.only.empty() && options.episodes.value == 0 &&
               !options.fromScratch && !options.freezeEncoder && !model.cluster.empty();
    }
    if (!canLearn)
    {
        throw std::invalid_argument("--only=cluster: expected runs with labels, or healthy ones "
                                    "and --rehearse");
    }
    if (model.config.Inputs() != FeatureNames(Profile::VITALS) ||
        (model.cluster.empty() && !options.fromScratch))
    {
        throw std::invalid_argument("--only=cluster: expected a model with a cluster network, or "
                                    "--from-scratch and one with all features of vitals");
    }
    return true;
}

/** Trains the model's cluster network, or a new one. @return what was done */
std::string
AdaptClusterNetwork(const Options& options, Known known, StoredModel& model)
{
    ClusterTraining training;
    training.start = options.fromScratch ? std::vector<StoredTensor>() : model.cluster;
    training.normaliser =
        model.cluster.empty() ? model.normaliser : NormaliserOfCluster(model.cluster);
    training.runs =
        ReadClusterRuns(options, options.data, training.normaliser, known == Known::LABELS);
    if (training.runs.empty() && options.only == "cluster")
    {
        throw std::invalid_argument("--only=cluster: expected runs with states.csv, which a run "
                                    "writes with --observations --profile=vitals");
    }
    if (training.runs.empty())
    {
        return "kept its cluster network, since no run has states.csv and all features";
    }
    training.rehearsed = ReadClusterRuns(options, options.rehearsed, training.normaliser, false);
    if (training.rehearsed.empty() && !options.rehearsed.empty())
    {
        throw std::invalid_argument("--rehearse: expected runs with all features of vitals");
    }
    training.rehearsalWeight = options.rehearsalWeight;
    training.epochs = options.epochs.value;
    training.learningRate = options.fromScratch ? options.learningRate.value_or(4e-3)
                                                : options.learningRate.value_or(1e-3) / 4;
    training.inputNoise = options.inputNoise;
    training.seed = options.seed.value;
    training.device = options.device;
    PassProgress progress(options.quiet, "trained");
    training.progress = [&](std::size_t step, std::size_t steps, double loss) {
        progress.Show(step, steps, ", loss " + std::to_string(loss));
    };
    model.cluster = LoadBackend().TrainCluster(training);
    return std::format("trained its cluster network on {} run(s)", training.runs.size());
}

/** Adapts the classifier, and writes the model. @return what was done */
std::string
AdaptToRuns(const Options& options,
            Known known,
            const TrainingConfig& training,
            StoredModel model,
            std::ostream& out)
{
    if ((options.fromScratch || options.weightsOnly) && known != Known::LABELS)
    {
        const std::string option = options.fromScratch ? "--from-scratch" : "--weights-only";
        throw std::invalid_argument(option + ": expected runs with faults and their labels");
    }
    const WindowDataset dataset = ReadData(options, model.config, known == Known::LABELS);
    TrainingData data = WindowsToAdaptTo(dataset, options.allWindows);
    if (known == Known::LABELS && options.episodes.value > 0)
    {
        KeepEpisodes(data, options.episodes.value, options.seed.value);
    }
    const bool learns = known == Known::LABELS ||
                        (known == Known::HEALTHY && model.config.type != ModelType::STREAMING);
    const bool wantsValidation = learns && !options.weightsOnly;
    const bool isValidated = wantsValidation && HoldOut(data);
    if (wantsValidation && !isValidated)
    {
        std::cerr << "adapt-detector: too little data to hold any out, so the validation scores "
                     "are those of the training"
                  << std::endl;
    }
    const auto observer = options.quiet ? std::make_unique<TrainingObserver>()
                                        : std::make_unique<TrainingProgress>(training.epochs);
    LoadBackend().Adapt(std::move(model), known, training, data, out, *observer);
    return "adapted to " + std::to_string(data.training.size()) + " windows of " +
           std::to_string(dataset.RunCount()) +
           " run(s) with --known=" + KnownNames()[static_cast<std::size_t>(known)] +
           (options.freezeEncoder ? " --freeze-encoder" : "") +
           (options.fromScratch ? " --from-scratch" : "") +
           (options.weightsOnly ? " --weights-only" : "") +
           (isValidated ? ", validated on " + std::to_string(data.validation.size()) + " others"
                        : "");
}

void
CheckOutputs(const Options& options)
{
    TakenFiles files;
    files.Read({options.config});
    files.Read(options.heartbeats);
    files.Read(options.data, {".h5"});
    files.Read(options.rehearsed, {".h5"});
    files.Write("out", options.out);
    // --out may update these.
    files.Read({ModelFileIn(options.model),
                ModelFileIn(options.forecast),
                ModelFileIn(options.cluster),
                ModelFileIn(options.averageWith)});
    files.Write("card", options.card);
}

int
AdaptDetector(int argc, char* argv[])
{
    Options options;
    const po::options_description described = Describe(options);
    if (ParseOptions(argc, argv, described).count("help"))
    {
        std::cout << described;
        return 0;
    }
    if (options.checksOnly || options.device != "cpu")
    {
        LoadBackend().RequireDevice(options.device);
    }
    if (options.checksOnly)
    {
        return 0;
    }
    RequireOption(!options.model.empty(), "model");
    RequireOption(!options.data.empty() || !options.heartbeats.empty() ||
                      !options.forecast.empty() || !options.averageWith.empty() ||
                      !options.holds.empty() || !options.cluster.empty(),
                  "data");
    RequireOption(!options.out.empty(), "out");
    if (!options.holds.empty() && !options.data.empty())
    {
        throw std::invalid_argument(
            "--hold: expected no --data beside it, since holds belong to trained weights");
    }
    if (!options.only.empty() && options.only != "classifier" && options.only != "cluster")
    {
        throw std::invalid_argument("--only: expected classifier or cluster, not " + options.only);
    }
    if (!(options.rehearsalWeight > 0) || (options.fromScratch && !options.rehearsed.empty()))
    {
        throw std::invalid_argument(
            "--rehearse: expected a --rehearsal-weight above 0, and no --from-scratch");
    }
    CheckOutputs(options);
    TrainingConfig training;
    training.epochs = options.epochs.value;
    training.learningRate = options.learningRate.value_or(training.learningRate);
    training.windowsPerEpoch = options.windowsPerEpoch.value;
    training.inputNoise = options.inputNoise;
    training.freezeEncoder = options.freezeEncoder;
    training.fromScratch = options.fromScratch;
    training.weightsOnly = options.weightsOnly;
    training.allLayers = training.cosine = options.allLayers || options.fromScratch;
    training.seed = options.seed.value;
    training.device = options.device;
    training.Validate();
    if (training.allLayers && training.freezeEncoder)
    {
        throw std::invalid_argument(
            "--freeze-encoder: expected neither --all-layers nor --from-scratch beside it");
    }

    StoredModel model = ReadModelFile(ModelFileIn(options.model));
    AtomicFile out(options.out);
    std::vector<std::string> done;
    if (!options.forecast.empty())
    {
        model.forecast = ReadModelFile(ModelFileIn(options.forecast)).forecast;
        RequireForecast(model, options.forecast);
        done.push_back("took the forecast of " + options.forecast);
    }
    if (!options.cluster.empty())
    {
        done.push_back(ReplaceClusterNetwork(options, model));
    }
    if (!options.averageWith.empty())
    {
        AverageWeights(model, ReadModelFile(ModelFileIn(options.averageWith)));
        done.push_back("averaged the weights with those of " + options.averageWith);
    }
    if (!options.heartbeats.empty())
    {
        done.push_back(AdaptToHeartbeats(options, model));
    }
    if (!options.data.empty() || !options.averageWith.empty())
    {
        model.calibration.holds = {};
    }
    for (const std::string& hold : options.holds)
    {
        const std::size_t equals = hold.find('=');
        const bool namesCause = equals != std::string::npos;
        SetHold(model.calibration.holds,
                namesCause ? hold.substr(0, equals) : "",
                hold.substr(namesCause ? equals + 1 : 0));
        done.push_back("set the hold " + hold);
    }
    const bool trainsClassifier = !options.data.empty() && options.only != "cluster";
    const Known known =
        trainsClassifier || options.known != "auto" ? WhatIsKnown(options) : Known::LABELS;
    if (!options.data.empty() && TrainsClusterNetwork(options, known, model))
    {
        done.push_back(AdaptClusterNetwork(options, known, model));
    }
    else if (!options.rehearsed.empty())
    {
        throw std::invalid_argument("--rehearse: expected a cluster network that --data trains");
    }
    if (trainsClassifier && options.fromScratch)
    {
        model.cluster.clear(); // or the pretrained one would diagnose for the baseline
    }
    if (trainsClassifier)
    {
        done.push_back(AdaptToRuns(options, known, training, std::move(model), out.Stream()));
    }
    else
    {
        out.Stream() << EncodeModelFile(model);
    }
    out.Commit();
    if (!options.card.empty())
    {
        AtomicFile card(options.card);
        WriteCard(options, done, card.Stream());
        card.Commit();
    }
    std::cout << codec::Join(done) << "; wrote " << options.out << std::endl;
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("adapt-detector", [&] { return AdaptDetector(argc, argv); });
}
