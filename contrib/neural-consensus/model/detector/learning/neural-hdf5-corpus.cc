#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/detector/features/feature-columns.h"
#include "neural-corpus.h"
#include "neural-hdf5-file.h"
#include "run-reader.h"
#include "window-dataset.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <ranges>
#include <stdexcept>
#include <tuple>
#include <utility>

namespace ns3::neural
{

namespace fs = std::filesystem;

namespace
{

constexpr uint64_t FORMAT_VERSION = 2;
constexpr int64_t MAX_SERVERS = 65535;
constexpr int64_t MAX_TIME_NS = 1'000'000'000'000'000'000;

/** What the head of a shard says of its run. */
CorpusRun
ReadHead(const Hdf5File& file)
{
    if (file.Text("format") != "neural-consensus-corpus" ||
        file.Number("version", 1000000) != FORMAT_VERSION)
    {
        file.Fail("the format neural-consensus-corpus, version " + std::to_string(FORMAT_VERSION));
    }
    CorpusRun run;
    run.part = file.Text("part");
    run.family = file.Text("family");
    run.split = file.Text("split");
    run.seed = file.Number("seed", std::numeric_limits<int64_t>::max());
    run.name = Format("{}-{}", run.family, run.seed);
    run.servers = static_cast<uint32_t>(file.Number("servers", MAX_SERVERS));
    return run;
}

/** The columns of a shard's rows, as they are in the file. */
struct Columns
{
    Columns(const Hdf5File& file, std::size_t count, std::size_t width)
        : rows(count),
          time(file.Integers("rows/time_ns", rows)),
          observer(file.Integers("rows/observer", rows)),
          target(file.Integers("rows/target", rows)),
          predictable(file.Integers("rows/predictable", rows)),
          grace(file.Integers("rows/grace", rows)),
          naturalSilence(file.Has("rows/natural_silence")
                             ? file.Integers("rows/natural_silence", rows)
                             : std::vector<int64_t>(rows)),
          features(file.Reals("rows/features", rows, width)),
          secondsToCrash(file.Reals("rows/seconds_to_crash", rows)),
          weight(file.Reals("rows/weight", rows)),
          label(file.Enumeration("rows/label", rows)),
          subtype(file.Enumeration("rows/subtype", rows))
    {
        for (std::size_t i = 0; i < identifiable.size(); ++i)
        {
            const std::string name = std::string("rows/") + IDENTIFIABLE_COLUMNS[i];
            identifiable[i] = file.Integers(name.c_str(), rows);
        }
    }

    std::size_t rows;
    std::vector<int64_t> time;
    std::vector<int64_t> observer;
    std::vector<int64_t> target;
    std::vector<int64_t> predictable;
    std::array<std::vector<int64_t>, IDENTIFIABLE_COLUMNS.size()> identifiable;
    std::vector<int64_t> grace;
    std::vector<int64_t> naturalSilence; //!< 0 in older shards
    std::vector<float> features;
    std::vector<float> secondsToCrash;
    std::vector<float> weight;
    Hdf5File::Names label;
    Hdf5File::Names subtype;
};

int64_t
InRange(const Hdf5File& file, const char* what, int64_t value, int64_t low, int64_t high)
{
    if (value < low || value > high)
    {
        file.Fail(Format("rows/{} from {} to {}, not {}", what, low, high, value));
    }
    return value;
}

/** The class of each code of `rows/label`; of "none" nothing. */
std::map<int16_t, std::optional<FailureClass>>
ReadClasses(const Hdf5File& file, const Hdf5File::Names& label)
{
    std::map<int16_t, std::optional<FailureClass>> classes;
    for (const auto& [code, name] : label.names)
    {
        try
        {
            classes[code] =
                name == "none" ? std::nullopt : std::make_optional(ParseFailureClass(name));
        }
        catch (const std::invalid_argument& e)
        {
            file.Fail(std::string("labels that are known: ") + e.what());
        }
    }
    return classes;
}

/** Finds the profile that features of these names belong to, and which of it they lack. */
void
ReadProfile(const Hdf5File& file, const std::vector<std::string>& names, CorpusRun& run)
{
    const auto profile = ProfileOf(names);
    if (!profile)
    {
        file.Fail("the features of a profile that this program knows in rows/features");
    }
    run.profile = *profile;
    try
    {
        run.missing = MissingFeatures(names, *profile);
    }
    catch (const std::invalid_argument& e)
    {
        file.Fail(std::string("all features of a profile in rows/features: ") + e.what());
    }
}

/** Refuses a row whose fields do not fit each other, or the row before. */
void
CheckRow(const Hdf5File& file, const CorpusRun& run, std::size_t i, std::size_t width)
{
    const CorpusRow& row = run.rows[i];
    if (run.hasOracle && row.label && !row.oracle)
    {
        file.Fail(Format("a class in row {} of rows/oracle_class, as it has a label", i));
    }
    if (!(row.crashChance >= 0 && row.crashChance <= 1))
    {
        file.Fail(Format("a chance from 0 to 1 in row {} of rows/oracle_p_crash", i));
    }
    const bool isFinite = std::all_of(row.features, row.features + width, [](float feature) {
        return std::isfinite(feature);
    });
    if (!isFinite)
    {
        file.Fail(Format("finite numbers in row {} of rows/features", i));
    }
    if (!(row.weight >= 0 && std::isfinite(row.weight)) || (row.weight > 0 && !row.label))
    {
        file.Fail("a weight of 0 or more in row " + std::to_string(i) +
                  " of rows/weight, and 0 without a label");
    }
    const auto key = [](const CorpusRow& r) { return std::tie(r.observer, r.target, r.time); };
    if (i > 0 && !(key(run.rows[i - 1]) < key(row)))
    {
        file.Fail(Format("rows ordered by observer, target and time, each once; row {} is not", i));
    }
}

void
ReadRows(const Hdf5File& file, std::size_t maxRows, CorpusRun& run)
{
    const std::vector<std::string> names = file.Texts("rows/features", "names");
    ReadProfile(file, names, run);
    const std::size_t width = FeatureNames(run.profile).size();
    Columns columns(file, file.Length("rows/time_ns", maxRows), names.size());
    if (names != FeatureNames(run.profile))
    {
        columns.features = ArrangeRows(columns.features, names, run.profile);
    }
    const auto classes = ReadClasses(file, columns.label);
    run.hasOracle = file.Has("rows/oracle_class");
    Hdf5File::Names oracle;
    std::vector<float> crashChance(columns.rows);
    if (run.hasOracle)
    {
        oracle = file.Enumeration("rows/oracle_class", columns.rows);
        crashChance = file.Reals("rows/oracle_p_crash", columns.rows);
    }
    const auto oracleClasses = ReadClasses(file, oracle);
    std::map<int16_t, uint16_t> subtypes;
    for (const auto& [code, name] : columns.subtype.names)
    {
        subtypes[code] = static_cast<uint16_t>(run.subtypes.size());
        run.subtypes.push_back(name);
    }
    run.rows.resize(columns.rows);
    for (std::size_t i = 0; i < columns.rows; ++i)
    {
        CorpusRow& row = run.rows[i];
        row.time =
            std::chrono::nanoseconds(InRange(file, "time_ns", columns.time[i], 0, MAX_TIME_NS));
        row.observer =
            static_cast<uint32_t>(InRange(file, "observer", columns.observer[i], 1, run.servers));
        row.target =
            static_cast<uint32_t>(InRange(file, "target", columns.target[i], 1, run.servers));
        row.label = classes.at(columns.label.codes[i]);
        row.oracle = run.hasOracle ? oracleClasses.at(oracle.codes[i]) : std::nullopt;
        row.crashChance = row.oracle ? crashChance[i] : 0;
        row.subtype = subtypes.at(columns.subtype.codes[i]);
        row.secondsToCrash = columns.secondsToCrash[i];
        row.predictable = InRange(file, "predictable", columns.predictable[i], 0, 1) == 1;
        for (std::size_t p = 0; p < row.identifiable.size(); ++p)
        {
            row.identifiable[p] =
                InRange(file, "identifiable", columns.identifiable[p][i], 0, 1) == 1;
        }
        row.grace = InRange(file, "grace", columns.grace[i], 0, 1) == 1;
        row.naturalSilence = InRange(file, "natural_silence", columns.naturalSilence[i], 0, 1) == 1;
        row.weight = columns.weight[i];
        row.features = columns.features.data() + i * width; // they become the run's as they are
        CheckRow(file, run, i, width);
    }
    run.features = std::move(columns.features);
}

std::vector<TrueState>
ReadStates(const Hdf5File& file, std::size_t maxRows)
{
    const std::size_t count = file.Length("states/start_ns", maxRows);
    std::vector<TrueState> states;
    if (count == 0) // an enumeration cannot be empty, so these columns are numbers then
    {
        return states;
    }
    const auto starts = file.Integers("states/start_ns", count);
    const auto ends = file.Integers("states/end_ns", count);
    const auto servers = file.Integers("states/server", count);
    const auto peers = file.Integers("states/peer", count);
    const Hdf5File::Names names = file.Enumeration("states/state", count);
    const Hdf5File::Names origins = file.Enumeration("states/origin", count);
    const auto timeOf = [](int64_t ns) {
        return std::chrono::nanoseconds(std::clamp<int64_t>(ns, 0, MAX_TIME_NS));
    };
    for (std::size_t i = 0; i < count; ++i)
    {
        states.push_back({timeOf(starts[i]),
                          timeOf(ends[i]),
                          names.names.at(names.codes[i]),
                          static_cast<uint32_t>(servers[i]),
                          static_cast<uint32_t>(peers[i]),
                          origins.names.at(origins.codes[i])});
    }
    return states;
}

} // namespace

bool
IsCorpusShard(const std::string& path)
{
    std::error_code error;
    return fs::path(path).extension() == ".h5" && fs::is_regular_file(path, error);
}

CorpusRun
ReadCorpusShard(const std::string& path, std::size_t maxRows)
{
    const Hdf5File file(path);
    CorpusRun run = ReadHead(file);
    if (file.Has("rows"))
    {
        ReadRows(file, maxRows, run);
    }
    if (file.Has("states"))
    {
        run.states = ReadStates(file, maxRows);
    }
    return run;
}

std::vector<std::string>
FindCorpusShards(const std::string& path)
{
    if (IsCorpusShard(path))
    {
        return {path};
    }
    std::vector<std::string> shards;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(path, error))
    {
        if (IsCorpusShard(entry.path().string()))
        {
            shards.push_back(entry.path().string());
        }
    }
    std::ranges::sort(shards);
    return shards;
}

bool
ForEachShard(const std::string& path,
             const std::vector<std::string>& splits,
             const std::function<void(CorpusRun)>& take)
{
    const auto isWanted = [&splits](const std::string& shard) {
        const Hdf5File file(shard);
        return file.Has("rows") && std::ranges::contains(splits, ReadHead(file).split);
    };
    const std::vector<std::string> shards = FindCorpusShards(path);
    bool hasTaken = false;
    for (const std::string& shard : shards | std::views::filter(isWanted))
    {
        take(ReadCorpusShard(shard));
        hasTaken = true;
    }
    if (!shards.empty() && !hasTaken)
    {
        throw std::runtime_error("no run in " + path + ": expected one of the split " +
                                 codec::Join(splits, " or "));
    }
    return hasTaken;
}

void
AddRuns(WindowDataset& dataset,
        const std::vector<std::string>& paths,
        const std::vector<std::string>& splits)
{
    for (const std::string& path : paths)
    {
        if (!ForEachShard(path, splits, [&](const CorpusRun& run) { dataset.AddRun(run); }))
        {
            for (const std::string& run : FindRuns({path}))
            {
                dataset.AddRun(run);
            }
        }
    }
}

} // namespace ns3::neural
