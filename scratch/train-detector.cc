// Trains the neural detector on the observations of simulated runs and writes a model file.
//
//   train-detector --data=results/runs --out=results/model.ncm --history=results/history.csv

#include "model/codec/format.h"
#include "model/codec/input-file.h"
#include "model/codec/json-text.h"
#include "model/codec/text-lines.h"
#include "model/detector/learning/adaptation.h"
#include "model/detector/learning/run-reader.h"
#include "model/detector/learning/training.h"
#include "model/detector/learning/window-dataset.h"
#include "model/detector/neural/decider.h"
#include "model/detector/neural/model-config.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/files/atomic-file.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"
#include "programs/options/training-progress.h"

#include "ns3/neural-corpus.h"

#include <boost/program_options.hpp>
#include <fstream>
#include <iomanip>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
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
    std::vector<std::string> data;
    std::string out;
    std::string history;
    std::string forecast{"models/core.ncm"};
    std::string reportRules;
    bool forecastDecides{false};
    bool allWindows{false};
    bool quiet{false};
    bool onsets{false};
    std::string familyWeights;
    std::size_t observers{2};
    ModelConfig model;
    TrainingConfig training;
};

/** An option that is a whole number, with the field's present value as its default. */
template <typename T>
po::typed_value<WholeNumber>*
Count(T& field)
{
    return po::value<WholeNumber>()
        ->value_name("N")
        ->default_value({static_cast<uint64_t>(field)})
        ->notifier([&field](const WholeNumber& number) {
            // Larger than any range, so that the check of ranges sees it.
            constexpr uint64_t MOST = 1ULL << 30;
            field = static_cast<T>(std::is_same_v<T, uint64_t> ? number.value
                                                               : std::min(number.value, MOST));
        });
}

po::typed_value<double>*
Real(double& field)
{
    return po::value<double>(&field)->value_name("X")->default_value(field, Format("{:g}", field));
}

po::typed_value<bool>*
Flag(bool& field)
{
    return po::value(&field)->value_name("0|1")->default_value(field);
}

std::vector<std::string>
ParseNames(const std::string& text)
{
    std::vector<std::string> names;
    std::istringstream parts(text);
    std::string part;
    while (std::getline(parts, part, ','))
    {
        names.push_back(part);
    }
    return names;
}

std::vector<std::size_t>
ParseLayers(const std::string& text)
{
    std::vector<std::size_t> layers;
    for (const std::string& part : ParseNames(text))
    {
        WholeNumber units;
        std::istringstream in(part);
        if (!(in >> units))
        {
            throw std::invalid_argument("classifier is '" + text +
                                        "': expected sizes of layers such as 64,32");
        }
        layers.push_back(units.value);
    }
    return layers;
}

std::map<std::string, float>
ParseFamilyWeights(const std::string& text)
{
    constexpr float MOST = 1000;
    std::map<std::string, float> weights;
    for (const std::string& part : ParseNames(text))
    {
        std::istringstream in(part);
        std::string family;
        float weight = 0;
        const bool isRead = std::getline(in, family, ':') && in >> weight && in.eof();
        if (!isRead || weight <= 0 || weight > MOST || !weights.emplace(family, weight).second)
        {
            throw std::invalid_argument("family-weights has '" + part +
                                        "': expected each family once, as in lan:3, with a weight "
                                        "above 0 and up to 1000");
        }
    }
    return weights;
}

po::options_description
Describe(Options& options)
{
    ModelConfig& model = options.model;
    TrainingConfig& training = options.training;
    po::options_description all("Usage: train-detector --data=DIR... --out=FILE [option]...\n"
                                "Trains the neural detector on the observations of runs",
                                100);
    po::options_description files("Files", 100);
    auto addFiles = files.add_options();
    addFiles("help", "show this help and exit; --version shows the version");
    addFiles("config",
             po::value(&options.config)->value_name("FILE"),
             "INI file with any of these options; the command line overrides it");
    addFiles("allow-code", po::bool_switch(), ALLOW_CODE_HELP);
    addFiles("write-config", "print such a file with all options and their defaults, and exit");
    addFiles(
        "data",
        po::value(&options.data)->value_name("DIR"),
        "a run (observations.csv, labels.csv), a folder of runs, a shard of a corpus (.h5) or a "
        "folder with shards, of which those for training and validation are taken; any number");
    addFiles("out", po::value(&options.out)->value_name("FILE"), "the model file to write");
    addFiles("history",
             po::value(&options.history)->value_name("FILE"),
             "CSV to write, one row an epoch");
    addFiles(
        "forecast",
        po::value(&options.forecast)->value_name("FILE")->default_value(options.forecast),
        "a model file whose forecast, which decides on suspicions, becomes part of the new one "
        "(train-forecast trains one)");
    addFiles("forecast-decides",
             Flag(options.forecastDecides),
             "the forecast decides on suspicions with --detector=lstm, too");
    addFiles("report-rules",
             po::value(&options.reportRules)->value_name("FILE"),
             "when classes are reported, as in models/vitals-rules.json; the rules of all others "
             "are fitted to the validation runs");
    addFiles("quiet", po::bool_switch(&options.quiet), "no progress; only the summary at the end");
    po::options_description network("Network", 100);
    auto addNetwork = network.add_options();
    addNetwork(
        "type",
        po::value<std::string>()
            ->value_name("NAME")
            ->default_value(ModelTypeNames().front())
            ->notifier([&model](const std::string& name) { model.type = ParseModelType(name); }),
        "lstm-autoencoder, which sees windows, or streaming, which carries a state from tick to "
        "tick");
    addNetwork("profile",
               po::value<std::string>()->value_name("NAME")->default_value("core")->notifier(
                   [&model](const std::string& name) { model.profile = ParseProfile(name); }),
               "what the model sees of a peer: core, witness or vitals; the data may have more");
    addNetwork(
        "features",
        po::value<std::string>()
            ->value_name("NAME,NAME,...")
            ->notifier([&model](const std::string& text) { model.features = ParseNames(text); }),
        "which features of the profile it sees (doc/design/neural-detector.md); by default all "
        "that every "
        "run has");
    addNetwork("window", Count(model.window), "ticks of a window, 1 to 1000");
    addNetwork("hidden", Count(model.hidden), "units of an LSTM layer, 1 to 1024");
    addNetwork("layers", Count(model.layers), "LSTM layers of encoder and of decoder, 1 to 8");
    addNetwork("latent", Count(model.latent), "size of the latent vector, 1 to 1024");
    addNetwork("classifier",
               po::value<std::string>()->value_name("N,N,...")->default_value("64,32")->notifier(
                   [&model](const std::string& text) { model.classifier = ParseLayers(text); }),
               "units of the classifier's hidden layers, at most 8 of 1 to 4096");
    addNetwork("causes", Flag(model.hasCauses), "also name the cause of slow and pre-failure");
    addNetwork("dropout", Real(model.dropout), "share of units dropped in training, 0 to 0.9");
    po::options_description course("Training", 100);
    auto addCourse = course.add_options();
    addCourse("epochs", Count(training.epochs), "maximum number of epochs, 1 to 100000");
    addCourse("batch-size", Count(training.batchSize), "windows of a step, 1 to 65536");
    addCourse("learning-rate", Real(training.learningRate), "of Adam, above 0 and up to 1");
    addCourse("reconstruction-weight",
              Real(training.reconstructionWeight),
              "of the reconstruction error of healthy windows in the loss, 0 to 1000");
    addCourse("classification-weight",
              Real(training.classificationWeight),
              "of the weighted cross-entropy in the loss, 0 to 1000");
    addCourse("max-class-weight",
              Real(training.maxClassWeight),
              "cap of a class's weight, which is its inverse frequency; 1 to 1000");
    addCourse("gradient-clip",
              Real(training.gradientClip),
              "largest norm of the gradient, above 0 and up to 1000000");
    addCourse("weight-decay",
              Real(training.weightDecay),
              "share of the learning rate by which weights shrink at each step (AdamW), 0 to 1");
    addCourse("input-noise",
              Real(training.inputNoise),
              "deviation of random offsets on the normalised features, 0 to 10");
    addCourse("least-scale",
              Real(training.leastScale),
              "a feature's scale is its deviation in health, and at least this share of that in "
              "all windows; 0 to 10");
    addCourse("patience",
              Count(training.patience),
              "epochs without a better validation loss before it stops, 1 to 100000");
    addCourse("schedule-factor",
              Real(training.scheduleFactor),
              "multiplies the learning rate on a plateau, 0.01 to 1");
    addCourse("schedule-patience",
              Count(training.schedulePatience),
              "epochs without a better validation loss before that, 0 to 100000");
    addCourse("cosine",
              Flag(training.cosine),
              "lower the learning rate to 0 over all epochs instead, as streaming always does");
    addCourse("all-windows",
              Flag(options.allWindows),
              "also train on faults that are not identifiable, and late in crashes and cuts");
    addCourse("onsets",
              Flag(options.onsets),
              "the first seconds of slowness count more than later ones, so that short and faint "
              "faults are learned");
    addCourse("family-weights",
              po::value(&options.familyWeights)->value_name("FAMILY:X,..."),
              "how many times the runs of these families of a corpus count, as in lan:3,wan:0.5");
    addCourse(
        "validation-share",
        Real(training.validationShare),
        "share of the runs to validate on, up to 0.99; a corpus has runs for that. With 0, all "
        "runs train, the last epoch counts, and the report rules are fitted to these runs");
    addCourse("windows-per-epoch",
              Count(training.windowsPerEpoch),
              "windows drawn for an epoch at most, 1 to 100000000");
    addCourse("observers",
              Count(options.observers),
              "observers of each peer to train on in a run, 1 to 100; their data are much alike");
    addCourse("balanced", Flag(training.balanced), "draw every class equally often");
    addCourse("seed", Count(training.seed), "of initial weights, dropout, split and drawing");
    addCourse("threads", Count(training.threads), "of LibTorch, 1 to 64; only 1 is deterministic");
    addCourse("device",
              po::value(&training.device)->value_name("NAME")->default_value(training.device),
              "where to train: cpu, or cuda for a GPU");
    all.add(files).add(network).add(course);
    return all;
}

void
CheckOutputs(const Options& options)
{
    TakenFiles files;
    files.Read({options.config, options.reportRules});
    files.Read(options.data, {".h5"});
    files.Write("out", options.out);
    files.Read({options.forecast}); // which --out may update
    files.Write("history", options.history);
}

void
WriteHistory(const TrainingReport& report, std::ostream& out)
{
    out << "epoch,learning_rate,train_loss,train_reconstruction,train_classification,"
           "validation_loss,validation_reconstruction,validation_classification,"
           "validation_accuracy,validation_macro_f1,best\n"
        << std::setprecision(9);
    for (const EpochReport& row : report.history)
    {
        out << row.epoch << ',' << row.learningRate << ',' << row.trainLoss << ','
            << row.trainReconstruction << ',' << row.trainClassification << ','
            << row.validationLoss << ',' << row.validationReconstruction << ','
            << row.validationClassification << ',' << row.validationAccuracy << ','
            << row.validationMacroF1 << ',' << (row.epoch == report.bestEpoch) << '\n';
    }
}

/** @return their text, which is valid */
std::string
ReadRules(const std::string& path)
{
    codec::InputFile file(OwnOrShippedFile(path));
    if (!file)
    {
        throw std::invalid_argument("option --report-rules: cannot read " + path);
    }
    codec::TextLines lines(file, path);
    const std::string text = codec::ReadJsonText(lines);
    ParseReportRules(text);
    return text;
}

WindowDataset
ReadData(const Options& options)
{
    DatasetOptions datasetOptions;
    datasetOptions.window = options.model.window;
    datasetOptions.profile = options.model.profile;
    datasetOptions.features = options.model.features;
    datasetOptions.observers = options.observers;
    datasetOptions.favoursOnsets = options.onsets;
    datasetOptions.familyWeights = ParseFamilyWeights(options.familyWeights);
    WindowDataset dataset(datasetOptions);
#ifdef NC_HAVE_HDF5
    AddRuns(dataset, options.data, {"train", "validation"});
#else
    for (const std::string& run : FindRuns(options.data))
    {
        dataset.AddRun(run);
    }
#endif
    for (uint32_t run = 0; run < dataset.RunCount(); ++run)
    {
        datasetOptions.familyWeights.erase(dataset.FamilyOf(run));
    }
    if (!datasetOptions.familyWeights.empty())
    {
        throw std::invalid_argument("family-weights has '" +
                                    datasetOptions.familyWeights.begin()->first +
                                    "': expected a family of the data's shards");
    }
    return dataset;
}

int
Train(int argc, char* argv[])
{
    Options options;
    const po::options_description described = Describe(options);
    const po::variables_map given = ParseOptions(argc, argv, described);
    if (given.count("help"))
    {
        std::cout << described;
        return 0;
    }
    if (given.count("write-config"))
    {
        std::cout << WriteConfig("train-detector", described);
        return 0;
    }
    RequireOption(!options.data.empty(), "data");
    RequireOption(!options.out.empty(), "out");
    CheckOutputs(options);
    options.model.Validate();
    options.training.Validate();
    options.training.weightsOnly = options.training.validationShare == 0;
    LoadBackend().RequireDevice(options.training.device);

    const auto forecast = ReadModelFile(options.forecast).forecast;
    const std::string rules = options.reportRules.empty() ? "{}" : ReadRules(options.reportRules);

    // Opened first: an output that cannot be written is told before the training, not after it.
    AtomicFile out(options.out);
    std::optional<AtomicFile> history;
    if (!options.history.empty())
    {
        history.emplace(options.history);
    }

    const WindowDataset dataset = ReadData(options);
    // Recordings of earlier versions lack some of the profile.
    options.model.features = dataset.FeaturesOfRows();
    const TrainingData data = options.training.weightsOnly
                                  ? WindowsToAdaptTo(dataset, options.allWindows)
                                  : SplitByRun(dataset,
                                               options.training.validationShare,
                                               options.training.seed,
                                               options.allWindows);

    const auto observer = options.quiet
                              ? std::make_unique<TrainingObserver>()
                              : std::make_unique<TrainingProgress>(options.training.epochs);
    std::ostringstream trained;
    const TrainingReport report =
        LoadBackend().Train(options.model, options.training, data, trained, *observer);
    StoredModel model = DecodeModelFile(trained.str(), options.out);
    model.calibration.reportRules = ParseReportRules(rules, model.calibration.reportRules);
    model.forecast = forecast;
    model.forecastDecides = forecast && options.forecastDecides;
    out.Stream() << EncodeModelFile(model);
    if (history)
    {
        WriteHistory(report, history->Stream());
        history->Commit();
    }
    out.Commit();

    const EpochReport& best = report.history[report.bestEpoch - 1];
    std::cout << "trained on " << report.trainingWindows << " windows of " << dataset.RunCount()
              << " runs, best epoch " << report.bestEpoch << " of " << report.history.size();
    if (!options.training.weightsOnly)
    {
        std::cout << ": validation accuracy " << std::fixed << std::setprecision(3)
                  << best.validationAccuracy << ", macro-F1 " << best.validationMacroF1;
    }
    std::cout << "; wrote " << options.out << std::endl;
    if (forecast)
    {
        std::cout << "Its suspicions are decided by " << NameForecast(options.forecast)
                  << ". The trained classifier decides with --detector="
                  << (options.model.type == ModelType::STREAMING || model.forecastDecides
                          ? "neural:model=" + options.out + ",threshold=0.5"
                          : "lstm:model=" + options.out)
                  << std::endl;
    }
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("train-detector", [&] { return Train(argc, argv); });
}
