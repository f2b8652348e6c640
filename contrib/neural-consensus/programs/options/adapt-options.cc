// SPDX-License-Identifier: MIT
#include "adapt-options.h"

#include "allow-code.h"
#include "model/detector/neural/resolved-detector.h"
#include "option-kinds.h"
#include "program.h"
#include "taken-files.h"

#include <boost/program_options.hpp>
#include <stdexcept>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

/** @return the value of an option whose default follows from the data */
template <typename Given, typename Value>
po::typed_value<Given>*
IntoOptional(Value& value, const char* name)
{
    return po::value<Given>()->value_name(name)->notifier([&value](const Given& given) {
        if constexpr (std::is_same_v<Given, WholeNumber>)
        {
            value = given.value;
        }
        else
        {
            value = given;
        }
    });
}

void
CheckAdaptFiles(const AdaptOptions& options)
{
    TakenFiles files;
    files.Read({options.config});
    files.Read(options.heartbeats);
    files.Read(options.data, {".h5"});
    files.Read(options.rehearsed, {".h5"});
    files.Write("out", options.out);
    // --out may update these.
    files.Read({neural::ModelFileIn(options.model),
                neural::ModelFileIn(options.forecast),
                neural::ModelFileIn(options.cluster)});
    files.Write("card", options.card);
}

} // namespace

po::options_description
Describe(AdaptOptions& options)
{
    po::options_description all(
        "Usage: adapt-detector --model=FILE --recording=FILE|--data=DIR... --out=FILE "
        "[option]...\n"
        "Adapts a trained detector to another deployment, from recordings of it. It rehearses "
        "other runs,\nso that the model does not forget, but only neural-consensus adapt checks "
        "that it is better",
        100);
    neural::FineTuning::Settings& tuning = options.tuning;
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
        "no faults, so long silences are cuts; fine-tunes the model on that, calibrates the "
        "anomaly score, and raises the "
        "threshold of each class that is still reported wrongly. nothing: estimates the frequency "
        "of each class. auto needs labels: labels if these show a fault, otherwise healthy");
    add("only",
        po::value(&options.only)->value_name("PART"),
        "classifier or cluster: train only this network on --data. With cluster and "
        "--from-scratch, any model of the profile vitals gets a new cluster network");
    add("rehearse",
        po::value(&options.rehearsed)->value_name("DIR"),
        "runs as for --data, any number, on which the model keeps its outputs: best those of its "
        "own training, or none. By default, varied runs are simulated once, and kept in 300 MB of "
        "~/.cache/neural-consensus or XDG_CACHE_HOME");
    add("rehearsal-weight",
        po::value(&tuning.rehearsalWeight)->value_name("X")->default_value(1),
        "multiplies the weight of these runs, which falls as --data gets longer");
    add("show-rehearsal",
        po::bool_switch(&options.showsRehearsal),
        "only print the folder of the default runs to rehearse, and simulate them if need be");
    add("out", po::value(&options.out)->value_name("FILE"), "the model file to write");
    add("card",
        po::value(&options.card)->value_name("FILE"),
        "Markdown to write: what was adapted, from what and how");
    add("split",
        po::value(&options.split)->value_name("NAME")->default_value(options.split),
        "which runs of a corpus: train, validation or test");
    add("episodes",
        IntoOptional<WholeNumber>(tuning.episodes, "N"),
        "with labels: train only the classifier, on this many episodes of each class, drawn at "
        "random; by default on all");
    add("epochs",
        IntoOptional<WholeNumber>(tuning.epochs, "N"),
        "1 to 100000; by default fewer as --data gets longer. The forecast takes 100 steps in each "
        "of its 10");
    add("freeze-encoder",
        po::bool_switch(&tuning.freezeEncoder),
        "train only the layers behind the encoder: the classifier, and the decoder if there is "
        "one");
    add("from-scratch",
        po::bool_switch(&tuning.fromScratch),
        "begin with random weights, without a rehearsal and a cluster network: the baseline of "
        "transfer learning");
    add("windows-per-epoch",
        IntoOptional<WholeNumber>(tuning.windowsPerEpoch, "N"),
        "of an lstm-autoencoder: windows drawn for an epoch at most, 1 to 100000000; by default "
        "1000 for each minute of --data");
    add("learning-rate",
        IntoOptional<double>(tuning.learningRate, "X"),
        "of the forecast (0.0003) and the classifier (0.001); the cluster network gets half of the "
        "classifier's, or from scratch all of it (0.004)");
    add("input-noise",
        IntoOptional<double>(tuning.inputNoise, "X"),
        "deviation of random offsets on the normalised features, 0 to 10; by default 0.2 for the "
        "classifier, and 0.05 for the cluster network");
    add("seed",
        IntoOptional<WholeNumber>(tuning.seed, "N"),
        "of the random sampling; by default 1");
    add("device",
        po::value(&tuning.device)->value_name("NAME")->default_value(tuning.device),
        "where the classifier trains: cpu, or cuda for a GPU");
    add("check",
        po::bool_switch(&options.checksOnly),
        "only check that this build can train a classifier on --device");
    add("quiet", po::bool_switch(&options.quiet), "no progress");
    return all;
}

void
Validate(const AdaptOptions& options)
{
    RequireOption(!options.model.empty(), "model");
    RequireOption(!options.data.empty() || !options.heartbeats.empty() ||
                      !options.forecast.empty() || !options.holds.empty() ||
                      !options.cluster.empty(),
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
    const neural::FineTuning::Settings& tuning = options.tuning;
    if (!(tuning.rehearsalWeight > 0) ||
        (!options.rehearsed.empty() && (tuning.fromScratch || options.data.empty())))
    {
        throw std::invalid_argument(
            "--rehearse: expected --data, a --rehearsal-weight above 0, and no --from-scratch");
    }
    if (tuning.fromScratch && tuning.freezeEncoder)
    {
        throw std::invalid_argument("--freeze-encoder: expected no --from-scratch beside it");
    }
    CheckAdaptFiles(options);
}

} // namespace ns3
