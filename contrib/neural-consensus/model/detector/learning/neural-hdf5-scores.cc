#include "neural-hdf5-file.h"
#include "run-reader.h"
#include "score-file.h"
#include "window-dataset.h"

#include <algorithm>
#include <iterator>
#include <ostream>
#include <set>
#include <stdexcept>
#include <string>

/**
 * @file
 * `evaluate-detector --scores=FILE` writes the model's output for each window as HDF5. It includes
 * grace periods, but no windows that end more than 5 s after a crash or a cut. The group `rows` is
 * ordered by run, observer, peer and time. It has the columns of `labels.csv`, with names stored as
 * enumerations, and these:
 * - `run`, `family`: for training data, `FAMILY-SEED` and the kind of network; otherwise the folder
 *   and `none`
 * - `time_ns`: end of the window
 * - `age_s`: how long the peer has had this `label` and `subtype`
 * - `weight`: number of windows that the row represents
 * - `oracle_class`, `oracle_p_crash`: the values of `oracle.csv`, if every run has that file
 * - `class`, `anomaly`, `probability`: the model's output, with the probabilities in the order of
 *   `confusion_matrix.csv`
 *
 * With more than about 2,000 runs, `run` is an index into the dataset `names/run`.
 */

namespace ns3::neural
{

namespace
{

/** @return what HDF5 answered, unless that is a failure */
template <typename T>
T
Must(T answer)
{
    if (answer < 0)
    {
        throw std::runtime_error("cannot write scores: expected memory for a file of HDF5");
    }
    return answer;
}

/** A file in memory, so that it can be written like any other. */
Hdf5Handle
MakeFile()
{
    constexpr std::size_t GROWTH = 1 << 24;
    const Hdf5Handle access(Must(H5Pcreate(H5P_FILE_ACCESS)), H5Pclose);
    Must(H5Pset_fapl_core(access, GROWTH, false));
    return {Must(H5Fcreate("scores", H5F_ACC_TRUNC, H5P_DEFAULT, access)), H5Fclose};
}

/** @return whether HDF5 takes the names as one enumeration: as a header it has at most 64 KiB */
bool
FitEnumeration(const std::vector<std::string>& names)
{
    constexpr std::size_t MOST = 65000;
    std::size_t bytes = 0;
    for (const std::string& name : names)
    {
        bytes += name.size() / 8 * 8 + 8 + sizeof(int16_t); // padded, with a zero at its end
    }
    return bytes <= MOST;
}

/** Columns with a row for each window that was scored. */
class ScoreTable
{
  public:
    explicit ScoreTable(const WindowDataset& dataset)
        : m_windows(dataset.Windows()),
          m_file(MakeFile()),
          m_group(Must(H5Gcreate2(m_file, "rows", H5P_DEFAULT, H5P_DEFAULT, H5P_DEFAULT)), H5Gclose)
    {
        for (std::size_t i = 0; i < m_windows.size(); ++i)
        {
            if (!m_windows[i].pastCap)
            {
                m_rows.push_back(i);
            }
        }
    }

    /**
     * @param name of the column
     * @param type of its values in memory and in the file
     * @param valueOf a window, from its index
     * @param width numbers in a value
     */
    template <typename ValueOf>
    void Add(const char* name, hid_t type, const ValueOf& valueOf, hsize_t width = 1)
    {
        std::vector<decltype(valueOf(std::size_t{}))> values;
        values.reserve(m_rows.size());
        std::ranges::transform(m_rows, std::back_inserter(values), valueOf);
        constexpr hsize_t CHUNK = 1 << 16;
        const hsize_t extent[2] = {m_rows.size(), width};
        const hsize_t chunk[2] = {std::clamp<hsize_t>(m_rows.size(), 1, CHUNK), 1};
        const int dimensions = width == 1 ? 1 : 2;
        const Hdf5Handle space(Must(H5Screate_simple(dimensions, extent, nullptr)), H5Sclose);
        const Hdf5Handle how(Must(H5Pcreate(H5P_DATASET_CREATE)), H5Pclose);
        Must(H5Pset_obj_track_times(how, false));
        Must(H5Pset_chunk(how, dimensions, chunk));
        Must(H5Pset_shuffle(how));
        Must(H5Pset_deflate(how, 1));
        const Hdf5Handle column(
            Must(H5Dcreate2(m_group, name, type, space, H5P_DEFAULT, how, H5P_DEFAULT)),
            H5Dclose);
        Must(H5Dwrite(column, type, H5S_ALL, H5S_ALL, H5P_DEFAULT, values.data()));
    }

    /**
     * A column of codes, whose names are kept in the file: that of the code 0 first. They make an
     * enumeration, or where they are too many for one a list of texts, `names/NAME`.
     */
    template <typename CodeOf>
    void AddNames(const char* name, const std::vector<std::string>& names, const CodeOf& codeOf)
    {
        if (!FitEnumeration(names))
        {
            Add(name, H5T_NATIVE_INT32, [&](std::size_t i) {
                return static_cast<int32_t>(codeOf(i));
            });
            AddTexts(std::string("names/") + name, names);
            return;
        }
        const Hdf5Handle type(Must(H5Tenum_create(H5T_NATIVE_INT16)), H5Tclose);
        for (std::size_t i = 0; i < names.size(); ++i)
        {
            const auto code = static_cast<int16_t>(i);
            Must(H5Tenum_insert(type, names[i].c_str(), &code));
        }
        Add(name, type, [&codeOf](std::size_t i) { return static_cast<int16_t>(codeOf(i)); });
    }

    void WriteTo(std::ostream& out) const
    {
        Must(H5Fflush(m_file, H5F_SCOPE_GLOBAL));
        std::vector<char> bytes(
            static_cast<std::size_t>(Must(H5Fget_file_image(m_file, nullptr, 0))));
        Must(H5Fget_file_image(m_file, bytes.data(), bytes.size()));
        out.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    }

  private:
    /** @param path in the file, with groups that may be missing */
    void AddTexts(const std::string& path, const std::vector<std::string>& texts)
    {
        std::size_t size = 1;
        for (const std::string& text : texts)
        {
            size = std::max(size, text.size());
        }
        std::string padded;
        for (const std::string& text : texts)
        {
            padded += text + std::string(size - text.size(), '\0');
        }
        const hsize_t count = texts.size();
        const Hdf5Handle type(Must(H5Tcopy(H5T_C_S1)), H5Tclose);
        Must(H5Tset_size(type, size));
        Must(H5Tset_strpad(type, H5T_STR_NULLPAD));
        const Hdf5Handle space(Must(H5Screate_simple(1, &count, nullptr)), H5Sclose);
        const Hdf5Handle groups(Must(H5Pcreate(H5P_LINK_CREATE)), H5Pclose);
        Must(H5Pset_create_intermediate_group(groups, 1));
        const Hdf5Handle how(Must(H5Pcreate(H5P_DATASET_CREATE)), H5Pclose);
        Must(H5Pset_obj_track_times(how, false));
        const Hdf5Handle list(
            Must(H5Dcreate2(m_file, path.c_str(), type, space, groups, how, H5P_DEFAULT)),
            H5Dclose);
        Must(H5Dwrite(list, type, H5S_ALL, H5S_ALL, H5P_DEFAULT, padded.data()));
    }

    const std::vector<LabelledWindow>& m_windows;
    std::vector<std::size_t> m_rows; //!< indices of windows
    Hdf5Handle m_file;
    Hdf5Handle m_group;
};

} // namespace

void
CheckRunNames(const WindowDataset& dataset)
{
    std::set<std::string> names;
    for (uint32_t run = 0; run < dataset.RunCount(); ++run)
    {
        if (!names.insert(dataset.NameOf(run)).second)
        {
            throw std::runtime_error("cannot write scores: expected runs of different names, not " +
                                     dataset.NameOf(run) + " twice");
        }
    }
}

void
WriteScores(const WindowDataset& dataset,
            const std::vector<Scores>& scores,
            const std::vector<FailureClass>& named,
            std::ostream& out)
{
    CheckRunNames(dataset);
    std::vector<std::string> runs;
    std::vector<std::string> families;
    std::vector<uint16_t> familyOf;
    for (uint32_t run = 0; run < dataset.RunCount(); ++run)
    {
        runs.push_back(dataset.NameOf(run));
        const std::string& family = dataset.FamilyOf(run);
        familyOf.push_back(PlaceOf(family.empty() ? "none" : family, families));
    }
    const std::vector<LabelledWindow>& windows = dataset.Windows();
    const auto whole = [&windows](auto member) {
        return [&windows, member](std::size_t i) { return windows[i].*member; };
    };
    const auto flag = [&windows](bool LabelledWindow::* member) {
        return [&windows, member](std::size_t i) { return uint8_t{windows[i].*member}; };
    };
    const auto& names = FailureClassNames();
    const std::vector<std::string> classes(names.begin(), names.end());

    ScoreTable table(dataset);
    table.AddNames("run", runs, whole(&LabelledWindow::run));
    table.AddNames("family", families, [&](std::size_t i) { return familyOf[windows[i].run]; });
    table.Add("time_ns", H5T_NATIVE_INT64, [&](std::size_t i) {
        return int64_t{windows[i].time.count()};
    });
    table.Add("observer", H5T_NATIVE_UINT32, whole(&LabelledWindow::observer));
    table.Add("target", H5T_NATIVE_UINT32, whole(&LabelledWindow::target));
    table.AddNames("label", classes, whole(&LabelledWindow::label));
    table.AddNames("subtype", dataset.Subtypes(), whole(&LabelledWindow::subtype));
    table.Add("age_s", H5T_NATIVE_FLOAT, whole(&LabelledWindow::age));
    table.Add("seconds_to_crash", H5T_NATIVE_FLOAT, whole(&LabelledWindow::secondsToCrash));
    table.Add("weight", H5T_NATIVE_FLOAT, whole(&LabelledWindow::weight));
    table.Add("grace", H5T_NATIVE_UINT8, flag(&LabelledWindow::grace));
    table.Add("predictable", H5T_NATIVE_UINT8, flag(&LabelledWindow::predictable));
    for (std::size_t rule = 0; rule < IDENTIFIABLE_COLUMNS.size(); ++rule)
    {
        table.Add(IDENTIFIABLE_COLUMNS[rule], H5T_NATIVE_UINT8, [&](std::size_t i) {
            return uint8_t{windows[i].identifiableBy[rule]};
        });
    }
    if (dataset.HasOracle())
    {
        table.AddNames("oracle_class", classes, whole(&LabelledWindow::oracle));
        table.Add("oracle_p_crash", H5T_NATIVE_FLOAT, whole(&LabelledWindow::crashChance));
    }
    table.AddNames("class", classes, [&](std::size_t i) { return named[i]; });
    table.Add(
        "probability",
        H5T_NATIVE_FLOAT,
        [&](std::size_t i) { return scores[i].probability; },
        CLASS_COUNT);
    table.Add("anomaly", H5T_NATIVE_FLOAT, [&](std::size_t i) { return scores[i].anomaly; });
    table.WriteTo(out);
}

} // namespace ns3::neural
