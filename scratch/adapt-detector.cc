// Adapts a trained detector to another deployment, from recordings of it, and writes a model file.
//
//   adapt-detector --model=neural --data=results/runs --out=adapted.ncm

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/detector/learning/fine-tuning.h"
#include "model/detector/learning/forecast-trainer.h"
#include "model/detector/learning/run-reader.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/resolved-detector.h"
#include "model/detector/neural/scorer-factory.h"
#include "programs/files/atomic-file.h"
#include "programs/files/rehearsal-runs.h"
#include "programs/options/adapt-options.h"
#include "programs/options/pass-progress.h"
#include "programs/options/program.h"
#include "programs/options/training-progress.h"
#include "programs/replay/recorded-samples.h"

#include "ns3/neural-corpus.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <expected>
#include <filesystem>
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

/** @param done a sentence for each part that was adapted */
void
WriteCard(const AdaptOptions& options, const std::vector<std::string>& done, std::ostream& out)
{
    const Calibration calibration = ReadModelFile(options.out).calibration;
    out << "# `" << options.out << "`\n\nMade from `" << options.model
        << "` by `adapt-detector`, with the seed " << options.tuning.seed << ". It "
        << codec::Join(done) << ":\n\n";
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
AdaptToHeartbeats(const AdaptOptions& options, StoredModel& model)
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
        recordings.push_back(ReadSamples(path, SAMPLES, options.tuning.seed));
        if (recordings.back().Count() < FEWEST)
        {
            throw std::invalid_argument(path + ": " + std::to_string(recordings.back().Count()) +
                                        " heartbeats, expected " + std::to_string(FEWEST) +
                                        " or more");
        }
    }
    forecast::ForecastTraining training;
    training.steps = 100 * options.tuning.epochs.value_or(10);
    training.learningRate = options.tuning.learningRate.value_or(3e-4);
    training.seed = options.tuning.seed;
    training.progress = WatchPass(options.quiet, "learning");
    model.forecast =
        options.tuning.fromScratch
            ? forecast::ForecastFromScratch(std::move(recordings), paths, training)
            : forecast::AdaptForecast(*model.forecast, std::move(recordings), paths, training);
    return Format("adapted to {} recording(s)", options.heartbeats.size());
}

/** Without `wantsLabels`, the runs of folders get those that they have. */
void
ForEachRun(const AdaptOptions& options,
           const std::vector<std::string>& paths,
           Profile profile,
           std::optional<bool> wantsLabels,
           const std::function<void(CorpusRun run, bool hasLabels)>& take)
{
    for (const std::string& path : paths)
    {
#ifdef NC_HAVE_HDF5
        if (ForEachShard(path, {options.split}, [&](CorpusRun run) { take(std::move(run), true); }))
        {
            continue;
        }
#endif
        for (const std::string& folder : FindRuns({path}))
        {
            const bool hasLabels =
                wantsLabels.value_or(std::filesystem::exists(folder + "/labels.csv"));
            take(ReadRun(folder, profile, DatasetOptions().maxRows, hasLabels), hasLabels);
        }
    }
}

/** @return whether the labels show a fault, or else why they cannot be read */
std::expected<bool, std::string>
ShowsFaults(const AdaptOptions& options)
{
    bool showsFaults = false;
    const auto look = [&showsFaults](const CorpusRun& run, bool /* hasLabels */) {
        showsFaults = showsFaults || std::ranges::any_of(run.rows, [](const CorpusRow& row) {
                          return row.label.value_or(FailureClass::HEALTHY) != FailureClass::HEALTHY;
                      });
    };
    try
    {
        ForEachRun(options, options.data, Profile::CORE, true, look);
        return showsFaults;
    }
    catch (const std::runtime_error& error)
    {
        // This throws if the labels are not the cause.
        ForEachRun(options, options.data, Profile::CORE, false, look);
        return std::unexpected(error.what());
    }
}

Known
WhatIsKnown(const AdaptOptions& options)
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
        std::cerr << "adapt-detector: the labels show faults, which --known=healthy teaches as "
                     "normal, or as cuts"
                  << std::endl;
    }
    return known;
}

/** @return what was done */
std::string
ReplaceClusterNetwork(const AdaptOptions& options, StoredModel& model)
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

FineTuning::Settings
SettingsOf(const AdaptOptions& options, const StoredModel& model)
{
    FineTuning::Settings settings = options.tuning;
    const bool isOfCluster = options.only == "cluster";
    settings.known = isOfCluster && options.known == "auto" ? Known::LABELS : WhatIsKnown(options);
    settings.tunesClassifier = !isOfCluster;
    settings.tunesCluster =
        isOfCluster || (options.only.empty() && !model.cluster.empty() && settings.episodes == 0 &&
                        !settings.fromScratch && !settings.freezeEncoder);
    if ((settings.fromScratch && settings.known != Known::LABELS) ||
        (isOfCluster && settings.known == Known::NOTHING))
    {
        throw std::invalid_argument(std::string(isOfCluster ? "--only=cluster" : "--from-scratch") +
                                    ": expected runs with faults and their labels");
    }
    if (isOfCluster && (model.config.Inputs() != FeatureNames(Profile::VITALS) ||
                        (model.cluster.empty() && !settings.fromScratch)))
    {
        throw std::invalid_argument("--only=cluster: expected a model with a cluster network, or "
                                    "--from-scratch and one with all features of vitals");
    }
    settings.tunesCluster = settings.tunesCluster && settings.known != Known::NOTHING;
    return settings;
}

std::vector<std::string>
RunsToRehearse(const AdaptOptions& options, Known known)
{
    const bool wantsNone = options.rehearsed == std::vector<std::string>{"none"};
    if (wantsNone && known == Known::HEALTHY)
    {
        throw std::invalid_argument("--rehearse=none: healthy runs alone would teach the model "
                                    "that nothing ever fails: expected runs to rehearse");
    }
    if (wantsNone || options.tuning.fromScratch || known == Known::NOTHING)
    {
        return {};
    }
    return options.rehearsed.empty()
               ? std::vector{RehearsalRuns(WatchPass(options.quiet, "simulating runs to rehearse"))}
               : options.rehearsed;
}

/** Has the model learn from --data, and writes it. @return what was done */
std::vector<std::string>
AdaptToRuns(const AdaptOptions& options, const StoredModel& model, std::ostream& out)
{
    const FineTuning::Settings settings = SettingsOf(options, model);
    FineTuning tuning(model, settings);
    ForEachRun(
        options,
        options.data,
        model.config.profile,
        settings.known == Known::LABELS,
        [&tuning](CorpusRun run, bool /* hasLabels */) { tuning.AddTarget(std::move(run)); });
    const std::vector<std::string> rehearsed = RunsToRehearse(options, settings.known);
    ForEachRun(options,
               rehearsed,
               model.config.profile,
               std::nullopt,
               std::bind_front(&FineTuning::Rehearse, &tuning));
    std::vector<std::string> done;
    if (settings.tunesCluster)
    {
        PassProgress progress(options.quiet, "cluster network");
        const std::size_t runs = tuning.TuneCluster([&](auto step, auto steps, double loss) {
            progress.Show(step, steps, ", loss " + std::to_string(loss));
        });
        if (runs == 0 && !settings.tunesClassifier)
        {
            throw std::invalid_argument("--only=cluster: expected runs with states.csv, which a "
                                        "run writes with --observations --profile=vitals");
        }
        done.push_back(runs > 0 ? Format("trained its cluster network on {} run(s)", runs)
                                : "kept its cluster network, since no run has states.csv and all "
                                  "features");
    }
    if (!settings.tunesClassifier)
    {
        out << EncodeModelFile(tuning.Model());
        return done;
    }
    const auto observer =
        options.quiet ? std::make_unique<TrainingObserver>()
                      : std::make_unique<TrainingProgress>(tuning.ClassifierTraining().epochs);
    const std::size_t windows =
        tuning.TuneClassifier(*LoadScorer(ModelFileIn(options.model), "cpu"), out, *observer);
    done.push_back(Format("adapted to {} windows of {:.1f} minutes with --known={}{}{}{}",
                          windows,
                          tuning.Minutes(),
                          KnownNames()[static_cast<std::size_t>(settings.known)],
                          settings.freezeEncoder ? " --freeze-encoder" : "",
                          settings.fromScratch ? " --from-scratch" : "",
                          rehearsed.empty() ? "" : " and a rehearsal"));
    return done;
}

int
AdaptDetector(int argc, char* argv[])
{
    AdaptOptions options;
    const po::options_description described = Describe(options);
    if (ParseOptions(argc, argv, described).count("help"))
    {
        std::cout << described;
        return 0;
    }
    if (options.checksOnly || options.tuning.device != "cpu")
    {
        LoadBackend().RequireDevice(options.tuning.device);
    }
    if (options.checksOnly)
    {
        return 0;
    }
    if (options.showsRehearsal)
    {
        std::cout << RehearsalRuns(WatchPass(options.quiet, "simulating runs to rehearse")) << '\n';
        return 0;
    }
    Validate(options);

    StoredModel model = ReadModelFile(ModelFileIn(options.model));
    FineTuning(model, options.tuning).ClassifierTraining().Validate();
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
    if (!options.heartbeats.empty())
    {
        done.push_back(AdaptToHeartbeats(options, model));
    }
    if (!options.data.empty())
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
    if (!options.data.empty())
    {
        done.append_range(AdaptToRuns(options, model, out.Stream()));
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
