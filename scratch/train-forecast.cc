// SPDX-License-Identifier: MIT
// Trains the part of the neural detector that decides on suspicions, and puts it into a model file.
//
//   train-forecast --model=models/core.ncm --recording=mine.csv --out=results/core.ncm

#include "model/detector/learning/forecast-samples.h"
#include "model/detector/learning/forecast-trainer.h"
#include "model/detector/learning/random-network.h"
#include "model/detector/learning/young-samples.h"
#include "model/detector/neural/model-file.h"
#include "programs/files/atomic-file.h"
#include "programs/options/allow-code.h"
#include "programs/options/pass-progress.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"
#include "programs/replay/recorded-samples.h"

#include <algorithm>
#include <atomic>
#include <boost/program_options.hpp>
#include <cmath>
#include <future>
#include <iostream>
#include <optional>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

namespace
{

using namespace ns3;
using namespace ns3::forecast;
namespace po = boost::program_options;

struct Options
{
    std::string config;
    std::vector<std::string> models;
    std::vector<std::string> out;
    std::vector<std::string> recordings;
    WholeNumber random{5000};
    WholeNumber steps{40000};
    WholeNumber seed{1};
    WholeNumber threads{0};
    bool goOn{false};
    bool zero{false};
    bool constant{false};
    bool quiet{false};
};

po::options_description
Describe(Options& options)
{
    po::options_description all(
        "Usage: train-forecast --model=FILE --out=FILE [option]...\n"
        "Trains the forecast, which decides when the neural detector suspects a silent peer",
        100);
    all.add_options()("help", "show this help and exit; --version shows the version")(
        "config",
        po::value(&options.config)->value_name("FILE"),
        "INI file with any of these options; the command line overrides it")("allow-code",
                                                                             po::bool_switch(),
                                                                             ALLOW_CODE_HELP)(
        "model",
        po::value(&options.models)->value_name("FILE"),
        "a model file whose other parts are kept; any number")(
        "out",
        po::value(&options.out)->value_name("FILE"),
        "the model file to write, one for each --model")(
        "recording",
        po::value(&options.recordings)->value_name("FILE"),
        "heartbeats of healthy servers in a real network, any number (doc/reference/files.md)")(
        "random-networks",
        po::value(&options.random)->value_name("N")->default_value(options.random),
        "synthetic networks, half of them with hosts that stall, with 2 or 4 hours of heartbeats "
        "each; the second stage keeps a fifth of them, and adds the recordings and the first "
        "minutes of six times as many")(
        "steps",
        po::value(&options.steps)->value_name("N")->default_value(options.steps),
        "steps of gradient descent on these networks; an eighth as many follow in the second "
        "stage")("go-on",
                 po::bool_switch(&options.goOn),
                 "begin with the forecast of the first --model, and skip the first stage")(
        "seed",
        po::value(&options.seed)->value_name("N")->default_value(options.seed),
        "seed of all random numbers")(
        "threads",
        po::value(&options.threads)->value_name("N")->default_value(options.threads),
        "threads that generate networks, 0 for one on each core; the result is the same")(
        "zero",
        po::bool_switch(&options.zero),
        "do not train: all weights are 0, to see what the detector does without them")(
        "constant",
        po::bool_switch(&options.constant),
        "do not train: the forecast always says that the next heartbeat is on time, so that only "
        "the rules around it are left")("quiet", po::bool_switch(&options.quiet), "no progress");
    return all;
}

/** Of the networks that are made up, and of the steps, this share serves in the second stage. */
constexpr uint64_t FEWER_NETWORKS = 5;
constexpr uint64_t FEWER_STEPS = 8;
constexpr uint64_t MORE_YOUNG_NETWORKS = 6;

ForecastCourse
MakeUp(uint64_t networks, const Options& options)
{
    constexpr std::size_t SAMPLES = 130;
    constexpr uint64_t SEEDS = 1000000;
    ForecastCourse course;
    const PassListener progress = WatchPass(options.quiet, "making networks up");
    // Each network has a seed and a place of its own, so the threads don't change the result.
    course.networks.resize(networks, ForecastSamples(SAMPLES, 0));
    std::atomic<uint64_t> next{0};
    const auto work = [&](bool reports) {
        for (uint64_t i = next++; i < networks; i = next++)
        {
            const uint64_t seed = SEEDS * options.seed.value + i;
            const auto make = i % 4 < 2 ? MakeRandomNetwork : MakeRandomHosts;
            course.networks[i] = SamplesOf(make(seed, i % 2 ? 2 : 4), SAMPLES, seed);
            if (reports && progress)
            {
                progress(i + 1, networks);
            }
        }
    };
    const uint64_t threads =
        options.threads.value > 0 ? options.threads.value : std::thread::hardware_concurrency();
    std::vector<std::future<void>> others;
    while (others.size() + 1 < std::min(threads, networks))
    {
        others.push_back(std::async(std::launch::async, work, false));
    }
    work(true);
    for (std::future<void>& other : others)
    {
        other.get();
    }
    return course;
}

/**
 * @param young takes the first minutes of observers that start at any time in them
 * @return networks like the recorded ones; each file counts as much
 */
ForecastCourse
VaryRecordings(const Options& options, YoungSamples& young)
{
    constexpr std::size_t FEWEST = 1000; // nothing can be told from a handful of heartbeats
    constexpr std::size_t SAMPLES = 400;
    constexpr uint64_t VARIATIONS = 32;
    ForecastCourse course;
    for (const std::string& file : options.recordings)
    {
        std::vector<Observed> paths = ReadPaths(file);
        const auto isShort = [](const Observed& path) { return path.heartbeats.size() < FEWEST; };
        std::erase_if(paths, isShort);
        if (paths.empty())
        {
            throw std::invalid_argument(file + ": too short, expected " + std::to_string(FEWEST) +
                                        " heartbeats or more from one server");
        }
        for (uint64_t i = 0; i < VARIATIONS; ++i)
        {
            const uint64_t seed = VARIATIONS * options.seed.value + i;
            const Observed varied = Vary(paths, seed);
            course.networks.push_back(SamplesOf(varied, SAMPLES, seed));
            young.Add(varied, i);
        }
    }
    return course;
}

/** @param first the forecast of the first model, if it has one */
LatenessNetwork::Weights
Learn(const Options& options, const std::optional<LatenessNetwork::Weights>& first)
{
    LatenessNetwork::Weights weights{};
    weights.scale.fill(1);
    if (options.zero)
    {
        return weights;
    }
    if (options.constant)
    {
        // Components of the distribution: alike in weight, narrow, at no lateness; nothing held up.
        constexpr std::size_t COMPONENTS = LatenessDistribution<double>::HELD_UP;
        std::fill_n(&weights.lastBias[COMPONENTS], COMPONENTS, std::log(1e-4F));
        std::fill_n(&weights.lastBias[2 * COMPONENTS], COMPONENTS, -10);
        weights.lastBias[3 * COMPONENTS] = -30;
        return weights;
    }
    if (options.random.value == 0 || (options.goOn && !first))
    {
        throw std::invalid_argument(options.goOn ? "option --go-on: expected a --model with a "
                                                   "forecast, and --random-networks above 0"
                                                 : "option --random-networks: expected 1 or more");
    }
    YoungSamples young(options.seed.value);
    ForecastCourse recorded = VaryRecordings(options, young); // first, since a file may be wrong
    ForecastTraining training;
    training.seed = options.seed.value;
    if (options.goOn)
    {
        weights = *first;
    }
    else
    {
        std::vector<ForecastCourse> courses;
        courses.push_back(MakeUp(options.random.value, options));
        training.steps = options.steps.value;
        training.progress = WatchPass(options.quiet, "learning");
        weights = LearnForecast(StartForecast(courses, training.seed), courses, training);
        training.progress = nullptr;
    }
    // Half of the samples are of young paths.
    std::vector<ForecastCourse> courses;
    courses.push_back(MakeUp((options.random.value - 1) / FEWER_NETWORKS + 1, options));
    courses.front().weight = 2;
    courses.push_back(std::move(recorded));
    courses.push_back({1, young.Take()});
    young.AddSynthetic(MORE_YOUNG_NETWORKS * options.random.value,
                       WatchPass(options.quiet, "making young networks up"));
    courses.push_back({2.5, young.Take()});
    training.steps = (options.steps.value + FEWER_STEPS - 1) / FEWER_STEPS;
    training.learningRate = 7e-4; // gently, or it learns the few long silences by heart
    training.progress = WatchPass(options.quiet, "learning from young paths and recordings");
    return LearnForecast(weights, courses, training);
}

int
Train(int argc, char* argv[])
{
    Options options;
    const po::options_description described = Describe(options);
    if (ParseOptions(argc, argv, described).count("help"))
    {
        std::cout << described;
        return 0;
    }
    if (options.models.empty() || options.models.size() != options.out.size())
    {
        throw std::invalid_argument(
            "options --model and --out: expected one of each at least, and as many of both");
    }
    TakenFiles files; // not the models, which --out may update
    files.Read({options.config});
    files.Read(options.recordings);
    for (const std::string& out : options.out)
    {
        files.Write("out", out);
    }
    std::vector<neural::StoredModel> models;
    for (const std::string& path : options.models)
    {
        models.push_back(neural::ReadModelFile(path));
    }
    const LatenessNetwork::Weights weights = Learn(options, models.front().forecast);
    for (std::size_t i = 0; i < models.size(); ++i)
    {
        models[i].forecast = weights;
        AtomicFile out(options.out[i]);
        out.Stream() << EncodeModelFile(models[i]);
        out.Commit();
        std::cout << "wrote " << options.out[i] << std::endl;
    }
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("train-forecast", [&] { return Train(argc, argv); });
}
