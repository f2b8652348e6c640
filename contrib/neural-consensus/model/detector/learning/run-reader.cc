#include "run-reader.h"

#include "model/codec/csv-table.h"
#include "model/codec/format.h"
#include "model/detector/features/feature-columns.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <tuple>

namespace ns3::neural
{

namespace fs = std::filesystem;
using codec::CsvTable;
using std::chrono::nanoseconds;

namespace
{

const std::vector<std::string> KEY_COLUMNS{"time_s", "observer", "target"};

constexpr double MAX_TIME_SECONDS = 1e9;
constexpr double NANOS_PER_SECOND = 1e9;

/** What identifies a row; files are in its order. */
struct Key
{
    nanoseconds time{};
    uint32_t observer{0};
    uint32_t target{0};

    bool operator<(const Key& other) const
    {
        return std::tie(time, observer, target) <
               std::tie(other.time, other.observer, other.target);
    }
};

/** Reads the first three columns and checks that rows come in order. */
Key
ReadKey(const CsvTable& table, const Key& previous)
{
    Key key;
    const double seconds = table.Number<double>(0, 0.0, MAX_TIME_SECONDS);
    key.time = nanoseconds(std::llround(seconds * NANOS_PER_SECOND));
    const uint32_t most = std::numeric_limits<uint32_t>::max();
    key.observer = table.Number<uint32_t>(1, 1, most);
    key.target = table.Number<uint32_t>(2, 1, most);
    if (!(previous < key))
    {
        throw std::runtime_error(table.Where() +
                                 ": expected rows ordered by time, observer and target, each once");
    }
    return key;
}

std::vector<std::string>
WithKey(const std::vector<std::string>& names)
{
    std::vector<std::string> columns = KEY_COLUMNS;
    columns.insert(columns.end(), names.begin(), names.end());
    return columns;
}

/**
 * Older runs lack some of the last three columns. As optional columns, these would forbid a user's
 * own ones.
 * @param later takes how many of the three the file has
 */
CsvTable
OpenLabels(const std::string& path, int& later)
{
    std::vector<std::string> names{"label", "subtype", "seconds_to_crash", "predictable", "grace"};
    names.insert(names.end(), IDENTIFIABLE_COLUMNS.begin(), IDENTIFIABLE_COLUMNS.end());
    names.insert(names.end(), {"natural_silence", "congested", "misleading"});
    for (later = 3; later > 0; --later)
    {
        try
        {
            return {path, WithKey(names)};
        }
        catch (const std::runtime_error&)
        {
            names.pop_back();
        }
    }
    return {path, WithKey(names)};
}

/** Walks labels.csv along with the observations. */
class LabelReader
{
  public:
    /** @param subtypes takes the names of those that occur */
    LabelReader(const std::string& path, std::vector<std::string>& subtypes)
        : m_table(OpenLabels(path, m_laterColumns)),
          m_subtypes(subtypes)
    {
        m_more = Advance();
    }

    /**
     * Gives the row its label.
     * @return whether there was a label row of that key; keys are asked for in rising order
     */
    bool Label(const Key& key, CorpusRow& row)
    {
        while (m_more && m_key < key)
        {
            m_more = Advance();
        }
        if (!m_more || key < m_key)
        {
            return false;
        }
        if (!m_label.empty())
        {
            try
            {
                row.label = ParseFailureClass(std::string(m_label));
            }
            catch (const std::invalid_argument& e)
            {
                throw std::runtime_error(m_table.Where() + ": " + e.what());
            }
            row.secondsToCrash = m_table.Cell(5).empty()
                                     ? std::numeric_limits<float>::quiet_NaN()
                                     : m_table.Number<float>(5, 0, MAX_TIME_SECONDS);
            row.predictable = Flag(6);
            row.grace = Flag(7);
            row.naturalSilence = m_laterColumns > 0 && Flag(8 + row.identifiable.size());
            // In a run without `misleading`, `congested` marks the rows to leave out.
            row.weight =
                m_laterColumns > 1 && Flag(7 + m_laterColumns + row.identifiable.size()) ? 0 : 1;
            for (std::size_t i = 0; i < row.identifiable.size(); ++i)
            {
                row.identifiable[i] = Flag(8 + i);
            }
        }
        const std::string subtype(m_table.Cell(4));
        row.subtype = PlaceOf(subtype.empty() ? "none" : subtype, m_subtypes);
        return true;
    }

  private:
    bool Advance()
    {
        if (!m_table.Next())
        {
            return false;
        }
        m_key = ReadKey(m_table, m_key);
        m_label = m_table.Cell(KEY_COLUMNS.size());
        return true;
    }

    bool Flag(std::size_t column) const
    {
        return m_table.Number<int>(column, 0, 1) == 1;
    }

    int m_laterColumns{0};
    CsvTable m_table;
    std::vector<std::string>& m_subtypes;
    bool m_more{false};
    Key m_key;
    std::string_view m_label;
};

/** Opens observations.csv with the features of a profile, or says how to record them. */
CsvTable
OpenObservations(const std::string& path, Profile profile)
{
    const auto open = [&path](Profile wanted) {
        return CsvTable(path,
                        WithKey(FeatureNames(wanted)),
                        FeatureNames(Profile::VITALS),
                        LaterFeatures());
    };
    try
    {
        return open(profile);
    }
    catch (const std::runtime_error&)
    {
        open(Profile::CORE); // throws where the file has another fault
        throw std::runtime_error(path +
                                 ": too few features for this model: record with --profile=" +
                                 ProfileNames()[static_cast<std::size_t>(profile)]);
    }
}

/** Reads observations.csv together with its labels. */
void
ReadRows(const std::string& folder, std::size_t maxRows, bool labelled, CorpusRun& run)
{
    const std::vector<std::string>& names = FeatureNames(run.profile);
    const std::string path = (fs::path(folder) / "observations.csv").string();
    CsvTable table = OpenObservations(path, run.profile);
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        if (!table.Has(KEY_COLUMNS.size() + i))
        {
            run.missing.push_back(names[i]);
        }
    }
    const std::string labelPath = (fs::path(folder) / "labels.csv").string();
    std::optional<LabelReader> labels;
    if (labelled)
    {
        labels.emplace(labelPath, run.subtypes);
    }

    constexpr float MOST = std::numeric_limits<float>::max();
    Key key;
    while (table.Next())
    {
        key = ReadKey(table, key);
        CorpusRow row;
        row.time = key.time;
        row.observer = key.observer;
        row.target = key.target;
        for (std::size_t i = 0; i < names.size(); ++i)
        {
            const std::size_t column = KEY_COLUMNS.size() + i;
            run.features.push_back(table.Has(column) ? table.Number<float>(column, -MOST, MOST)
                                                     : 0.0F);
        }
        if (labels && !labels->Label(key, row))
        {
            throw std::runtime_error(table.Where() +
                                     ": expected a label with the same time, "
                                     "observer and target in " +
                                     labelPath);
        }
        if (run.rows.size() >= maxRows)
        {
            throw std::runtime_error(
                Format("{}: expected at most {} rows", table.Where(), maxRows));
        }
        run.rows.push_back(row);
    }
}

void
ReadOracle(const std::string& path, std::vector<CorpusRow>& rows)
{
    CsvTable table(path, WithKey({"class", "p_crash"}));
    Key key;
    bool more = true;
    for (CorpusRow& row : rows)
    {
        const Key wanted{row.time, row.observer, row.target};
        while (more && key < wanted)
        {
            more = table.Next();
            key = more ? ReadKey(table, key) : key;
        }
        if (!row.label)
        {
            continue;
        }
        if (!more || wanted < key)
        {
            throw std::runtime_error(path +
                                     ": expected a row for every labelled observation of the run");
        }
        try
        {
            row.oracle = ParseFailureClass(std::string(table.Cell(KEY_COLUMNS.size())));
        }
        catch (const std::invalid_argument& e)
        {
            throw std::runtime_error(table.Where() + ": " + e.what());
        }
        row.crashChance = table.Number<float>(KEY_COLUMNS.size() + 1, 0.0F, 1.0F);
    }
}

} // namespace

uint16_t
PlaceOf(const std::string& name, std::vector<std::string>& names)
{
    const auto place = std::ranges::find(names, name) - names.begin();
    if (static_cast<std::size_t>(place) == names.size())
    {
        names.push_back(name);
    }
    return static_cast<uint16_t>(place);
}

CorpusRun
ReadRun(const std::string& folder, Profile profile, std::size_t maxRows, bool labelled)
{
    CorpusRun run;
    run.name = (fs::path(folder) / "").parent_path().filename().string();
    run.profile = profile;
    ReadRows(folder, maxRows, labelled, run);
    const fs::path oracle = fs::path(folder) / "oracle.csv";
    run.hasOracle = labelled && fs::exists(oracle);
    if (run.hasOracle)
    {
        ReadOracle(oracle.string(), run.rows);
    }
    run.states = labelled ? ReadTrueStates(folder) : std::nullopt;
    return run;
}

std::vector<std::string>
FindRuns(const std::vector<std::string>& folders)
{
    const auto isRun = [](const fs::path& folder) {
        std::error_code error;
        return fs::exists(folder / "observations.csv", error);
    };
    std::vector<std::string> runs;
    for (const std::string& folder : folders)
    {
        if (isRun(folder))
        {
            runs.push_back(folder);
            continue;
        }
        std::vector<std::string> found;
        std::error_code error;
        for (const fs::directory_entry& entry : fs::directory_iterator(folder, error))
        {
            if (isRun(entry.path()))
            {
                found.push_back(entry.path().string());
            }
        }
        if (found.empty())
        {
            throw std::runtime_error("no run in " + folder +
                                     ": expected observations.csv in it or in its folders");
        }
        std::ranges::sort(found);
        runs.insert(runs.end(), found.begin(), found.end());
    }
    return runs;
}

} // namespace ns3::neural
