#ifndef WINDOW_DATASET_H
#define WINDOW_DATASET_H

#include "neural-corpus.h"

#include "ns3/neural-types.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3::neural
{

/** How windows are made of rows, and which of them count (doc/results/method.md). */
struct DatasetOptions
{
    Profile profile{Profile::CORE}; //!< of the features; data may have more
    /** Features that all data must have; without any, all of the profile that all of them have. */
    std::vector<std::string> features;
    std::size_t window{20};                             //!< rows of a window, 1..1000
    std::chrono::nanoseconds tick{100'000'000};         //!< time between the rows of a pair
    std::chrono::nanoseconds stretchCap{5'000'000'000}; //!< of one crash or partition
    std::size_t maxRows{40'000'000};                    //!< of all runs; bounds memory to 22 GB
    /** Otherwise labels are neither needed nor read, and every peer counts as healthy. */
    bool labelled{true};
    /** Of each peer of a run, at most; those of one peer see much the same. */
    std::size_t observers{std::numeric_limits<std::size_t>::max()};
    /** How many times the runs of a corpus's family count; those of other families count once. */
    std::map<std::string, float> familyWeights;
    bool favoursOnsets{false}; //!< whether windows get an emphasis by the age of their label
};

/** A window of consecutive rows of one (observer, target) pair; it carries its last row's label. */
struct LabelledWindow
{
    std::chrono::nanoseconds time{}; //!< of the last row
    uint32_t run{0};                 //!< index of the run in the dataset
    uint32_t lastRow{0};             //!< index of the last row in the run's rows
    uint32_t observer{0};
    uint32_t target{0};
    FailureClass label{FailureClass::HEALTHY};
    FailureCause cause{FailureCause::NONE};
    uint16_t subtype{0};           //!< index into WindowDataset::Subtypes()
    bool identifiable{false};      //!< for who sees the features of the dataset
    Identifiable identifiableBy{}; //!< the same by each rule
    bool predictable{false};
    bool grace{false};          //!< the fault or heal cannot have been noticed yet
    bool pastCap{false};        //!< in a stretch of a crash or partition, later than the cap
    bool naturalSilence{false}; //!< in an outage or pause that no fault has caused
    bool steady{false};         //!< all rows carry the same label
    /** What one would say who knows the hidden state; in a run without oracle.csv the label. */
    FailureClass oracle{FailureClass::HEALTHY};
    /** Chance of a crash within 5 s, as who knows the hidden state sees it; or UNKNOWN. */
    float crashChance{UNKNOWN};
    float weight{1};   //!< windows that it stands for, where healthy stretches were thinned
    float emphasis{1}; //!< further factor of its loss in training, but not of any score
    float age{0};      //!< seconds for which the label has stood
    float secondsToCrash{std::numeric_limits<float>::quiet_NaN()}; //!< NaN where there is none
    const Scores* taught{
        nullptr}; //!< in a rehearsal: what the original says, in place of the truth

    static constexpr float UNKNOWN = -1; //!< of a chance, in a run without oracle

    /** @return whether it shows what health looks like */
    bool IsHealthy() const
    {
        return label == FailureClass::HEALTHY && steady;
    }

    /** @return whether it counts in classification scores; identifiable is another question. */
    bool IsScored() const
    {
        return !grace && !pastCap;
    }

    /** @return whether it is learnt from by default: scored, and some observer could tell its
     * class. */
    bool IsForTraining() const
    {
        return IsScored() && identifiable;
    }
};

/** Rows of one pair without a gap between them. */
struct RowPiece
{
    uint32_t run{0};            //!< index of the run in the dataset
    uint32_t first{0};          //!< index of the first row in the run's rows
    uint32_t rows{0};           //!< how many
    bool continues{false};      //!< the piece before is of the same pair, earlier
    std::size_t firstWindow{0}; //!< index of the first window that ends in it, or later
};

/**
 * The observations of any number of runs, joined with their labels. Rows are held once; windows
 * point into them.
 *
 * A window ends at every labelled row that has enough rows before it without a gap: where a pair's
 * rows are more than 1.5 ticks apart (the observer was down), no window reaches across. A row whose
 * label is empty ends no window, and may be inside one.
 */
class WindowDataset
{
  public:
    explicit WindowDataset(const DatasetOptions& options);

    /** Takes a run as it was written: AddRun() of ReadRun() (run-reader.h). */
    void AddRun(const std::string& folder);

    /**
     * Takes a run of the corpus.
     * @param run with the rows of each pair by time
     * @throws std::runtime_error where there are too many rows, or the features of a smaller
     * profile
     */
    void AddRun(const CorpusRun& run);

    /** As AddRun(), for a run to rehearse. It takes only one observer of each peer. */
    void AddRehearsal(const CorpusRun& run, bool hasLabels);

    /**
     * Puts what a model says in the place of the truth, in the runs to rehearse. Where their labels
     * show that it reports a healthy peer, there is nothing to keep.
     * @param scores of the model, for each window
     * @param weight of all these windows together
     * @return the windows that it has changed
     */
    std::vector<uint32_t> Teach(std::vector<Scores> scores, double weight);

    std::size_t WindowLength() const;

    /** @return time between the rows of a pair */
    std::chrono::nanoseconds Tick() const;

    /** @return the names of the features of a row, in their order */
    const std::vector<std::string>& FeaturesOfRows() const;

    /** @return how many they are */
    std::size_t FeatureCount() const;
    std::size_t RunCount() const;
    std::size_t RowCount() const;

    /** @return the split of the corpus that the run belongs to; empty outside of one */
    const std::string& SplitOf(uint32_t run) const;

    /** @return FAMILY-SEED; outside of a corpus the name of the run's folder */
    const std::string& NameOf(uint32_t run) const;

    /** @return the family of networks; empty outside of a corpus */
    const std::string& FamilyOf(uint32_t run) const;

    /** @return the names of what windows have as their subtype */
    const std::vector<std::string>& Subtypes() const;

    /** @return whether there are runs, and each of them has an oracle */
    bool HasOracle() const;

    /** @return every window of every run, by run, observer, target and time. */
    const std::vector<LabelledWindow>& Windows() const;

    /**
     * @return the labelled rows that have too few rows before them for a window. Together with
     * Windows(), they are the same for every length of a window. Features() does not take them.
     */
    const std::vector<LabelledWindow>& EarlyRows() const;

    /** @return WindowLength() x FeatureCount() raw features, oldest row first. */
    const float* Features(const LabelledWindow& window) const;

    /** @return all rows of all runs, by run, observer, target and time */
    const std::vector<RowPiece>& Pieces() const;

    /** @return the FeatureCount() raw features of a run's row */
    const float* Row(uint32_t run, std::size_t row) const;

  private:
    struct Run
    {
        std::string name;
        std::string family;
        std::string split;
        std::vector<float> features; //!< by observer, target and time
        bool hasLabels{true};
        bool isRehearsed{false};
    };

    void Add(const CorpusRun& run, bool hasLabels, std::size_t observers);
    void DropFeatures(const std::string& whose, const std::vector<std::string>& missing);
    void AddWindows(const CorpusRun& run, const std::vector<uint32_t>& order);

    DatasetOptions m_options;
    std::vector<std::string> m_features; //!< of a row
    std::vector<Run> m_runs;
    std::vector<std::string> m_subtypes;
    std::size_t m_rowCount{0};
    std::size_t m_oracles{0}; //!< runs that have one
    std::vector<LabelledWindow> m_windows;
    std::vector<LabelledWindow> m_earlyRows;
    std::vector<RowPiece> m_pieces;
    std::shared_ptr<const std::vector<Scores>> m_taught; //!< to which windows point
};

} // namespace ns3::neural

#endif /* WINDOW_DATASET_H */
