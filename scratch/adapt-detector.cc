// Adapts a trained detector to another deployment, from recordings of it, and writes a model file.
//
//   adapt-detector --model=models/witness.ncm --known=healthy --data=results/quiet
//   --out=adapted.ncm

#include "model/learning/adaptation.h"
#include "model/learning/forecast-trainer.h"
#include "model/learning/run-reader.h"
#include "model/learning/training.h"
#include "model/learning/window-dataset.h"
#include "model/neural/model-file.h"
#include "model/neural/neural-backend.h"
#include "study/files/atomic-file.h"
#include "study/options/option-kinds.h"
#include "study/options/pass-progress.h"
#include "study/options/program.h"
#include "study/options/training-progress.h"
#include "study/replay/recorded-samples.h"

#include "ns3/neural-corpus.h"

#include <boost/program_options.hpp>
#include <iomanip>
#include <iostream>
#include <memory>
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
    std::string model;
    std::vector<std::string> data;
    std::vector<std::string> heartbeats;
    std::string known{"healthy"};
    std::string split{"train"};
    std::string out;
    std::string card;
    WholeNumber episodes{0};
    WholeNumber epochs{10};
    WholeNumber windowsPerEpoch{5000};
    bool freezeEncoder{false};
    double learningRate{1e-3};
    WholeNumber seed{1};
    bool quiet{false};
};

po::options_description
Describe(Options& options)
{
    po::options_description all(
        "Usage: adapt-detector --model=FILE --recording=FILE|--data=DIR... --out=FILE "
        "[option]...\n"
        "Adapts a trained detector to another deployment, from recordings of it",
        100);
    auto add = all.add_options();
    add("help", "show this help and exit; --version shows the version");
    add("config",
        po::value<std::string>()->value_name("FILE"),
        "INI file with any of these options; the command line overrides it");
    add("model", po::value(&options.model)->value_name("FILE"), "a model file of either type");
    add("data",
        po::value(&options.data)->value_name("DIR"),
        "a run (observations.csv), a folder of runs, a shard of a corpus (.h5) or a folder with "
        "shards; any number");
    add("recording,heartbeats",
        po::value(&options.heartbeats)->value_name("FILE"),
        "a recording of heartbeats of healthy servers (doc/files.md), any number: adapts the "
        "forecast, which decides on suspicions; an hour works better than ten minutes; also "
        "--heartbeats");
    add("known",
        po::value(&options.known)->value_name("WHAT")->default_value(options.known),
        "what is known about the data. healthy: it has no faults, and ten minutes are enough; "
        "calibrates false alarms and the anomaly score, and an lstm-autoencoder learns to "
        "reconstruct it. nothing: estimates the frequency of each class. labels: fine-tunes the "
        "model on labels.csv");
    add("out", po::value(&options.out)->value_name("FILE"), "the model file to write");
    add("card",
        po::value(&options.card)->value_name("FILE"),
        "Markdown to write: what was adapted, from what and how");
    add("split",
        po::value(&options.split)->value_name("NAME")->default_value(options.split),
        "which runs of a corpus: train, validation or test");
    add("episodes",
        po::value(&options.episodes)->value_name("N")->default_value(options.episodes),
        "with labels: train on this many episodes of each class, drawn at random; 0 for all");
    add("epochs",
        po::value(&options.epochs)->value_name("N")->default_value(options.epochs),
        "epochs for the layers behind the encoder, and then as many for all layers, 1 to 100000");
    add("freeze-encoder",
        po::bool_switch(&options.freezeEncoder),
        "train only the layers behind the encoder: the classifier, and the decoder if there is "
        "one");
    add("windows-per-epoch",
        po::value(&options.windowsPerEpoch)
            ->value_name("N")
            ->default_value(options.windowsPerEpoch),
        "of an lstm-autoencoder: windows drawn for an epoch at most, 1 to 100000000");
    add("learning-rate",
        po::value(&options.learningRate)
            ->value_name("X")
            ->default_value(options.learningRate, "0.001"),
        "of the layers behind the encoder; a tenth of it for all");
    add("seed",
        po::value(&options.seed)->value_name("N")->default_value(options.seed),
        "seed of the random sampling");
    add("quiet", po::bool_switch(&options.quiet), "no progress");
    return all;
}

void
WriteCard(const Options& options, const TrainingData& data, std::ostream& out)
{
    const Calibration calibration = ReadModelFile(options.out).calibration;
    out << "# `" << options.out << "`\n\nAdapted from `" << options.model
        << "` by `adapt-detector --known=" << options.known
        << (options.freezeEncoder ? " --freeze-encoder" : "") << "`, seed " << options.seed
        << ", to " << data.training.size() << " windows of " << data.dataset->RunCount()
        << " run(s):\n\n";
    for (const std::string& path : options.data)
    {
        out << "- `" << path << "`\n";
    }
    out << "\n| class | expected share | evidence for one false alarm a day of a peer "
           "|\n|---|---:|---:|\n"
        << std::setprecision(3);
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        out << "| " << FailureClassNames()[i] << " | " << calibration.classShares[i] << " | ";
        if (i > 0)
        {
            out << calibration.alarmRates[i].ThresholdFor(1.0 / 24);
        }
        out << " |\n";
    }
}

/** Has the model learn from recordings when to suspect a peer, if there are any. */
void
AdaptToHeartbeats(const Options& options, StoredModel& model)
{
    constexpr std::size_t SAMPLES = 2000;
    constexpr std::size_t FEWEST = 1000;
    if (options.heartbeats.empty())
    {
        return;
    }
    if (!model.forecast)
    {
        throw std::invalid_argument("model file " + options.model +
                                    ": has no forecast, expected one of version 5 or later");
    }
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
    model.forecast = forecast::AdaptForecast(*model.forecast,
                                             std::move(recordings),
                                             paths,
                                             options.seed.value,
                                             WatchPass(options.quiet, "learning"));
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
    RequireOption(!options.model.empty(), "model");
    RequireOption(!options.data.empty() || !options.heartbeats.empty(), "data");
    RequireOption(!options.out.empty(), "out");
    const Known known = ParseKnown(options.known);
    TrainingConfig training;
    training.epochs = options.epochs.value;
    training.learningRate = options.learningRate;
    training.windowsPerEpoch = options.windowsPerEpoch.value;
    training.freezeEncoder = options.freezeEncoder;
    training.seed = options.seed.value;
    training.Validate();

    StoredModel model = ReadModelFile(options.model);
    AtomicFile out(options.out);
    AdaptToHeartbeats(options, model);
    if (options.data.empty())
    {
        out.Stream() << EncodeModelFile(model);
        out.Commit();
        std::cout << "adapted to " << options.heartbeats.size() << " recording(s); wrote "
                  << options.out << std::endl;
        return 0;
    }
    DatasetOptions datasetOptions;
    datasetOptions.window = model.config.window;
    datasetOptions.profile = model.config.profile;
    datasetOptions.features = model.config.Inputs();
    datasetOptions.labelled = known == Known::LABELS;
    WindowDataset dataset(datasetOptions);
#ifdef NC_HAVE_HDF5
    AddRuns(dataset, options.data, {options.split});
#else
    for (const std::string& run : FindRuns(options.data))
    {
        dataset.AddRun(run);
    }
#endif
    TrainingData data = WindowsToAdaptTo(dataset);
    if (known == Known::LABELS && options.episodes.value > 0)
    {
        KeepEpisodes(data, options.episodes.value, options.seed.value);
    }
    const auto observer = options.quiet ? std::make_unique<TrainingObserver>()
                                        : std::make_unique<TrainingProgress>(training.epochs);
    LoadBackend().Adapt(std::move(model), known, training, data, out.Stream(), *observer);
    out.Commit();
    if (!options.card.empty())
    {
        AtomicFile card(options.card);
        WriteCard(options, data, card.Stream());
        card.Commit();
    }
    std::cout << "adapted to " << data.training.size() << " windows of " << dataset.RunCount()
              << " run(s); wrote " << options.out << std::endl;
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("adapt-detector", [&] { return AdaptDetector(argc, argv); });
}
