#include "window-dataset.h"

#include "healthy-labels.h"
#include "model/codec/format.h"
#include "model/detector/features/feature-columns.h"
#include "model/detector/features/panel-columns.h"
#include "model/detector/neural/range-check.h"
#include "run-reader.h"

#include <algorithm>
#include <iostream>
#include <map>
#include <ranges>
#include <set>
#include <stdexcept>
#include <tuple>

namespace ns3::neural
{

namespace
{

/** @return the rows of so many observers of each target; which ones goes around with the target */
std::vector<uint32_t>
ChooseRows(const CorpusRun& run, std::size_t most)
{
    std::map<uint32_t, std::set<uint32_t>> observers;
    for (const CorpusRow& row : run.rows)
    {
        observers[row.target].insert(row.observer);
    }
    std::set<std::pair<uint32_t, uint32_t>> chosen;
    for (const auto& [target, all] : observers)
    {
        const std::vector<uint32_t> ids(all.begin(), all.end());
        for (std::size_t i = 0; i < std::min(most, ids.size()); ++i)
        {
            chosen.emplace(ids[(target + i) % ids.size()], target);
        }
    }
    std::vector<uint32_t> order;
    for (std::size_t i = 0; i < run.rows.size(); ++i)
    {
        if (chosen.contains({run.rows[i].observer, run.rows[i].target}))
        {
            order.push_back(static_cast<uint32_t>(i));
        }
    }
    return order;
}

/** @return the run as if nothing were wrong in it, without features */
CorpusRun
AllHealthy(const CorpusRun& run)
{
    CorpusRun healthy;
    healthy.subtypes = {"none"};
    healthy.rows.assign_range(run.rows | std::views::transform(HealthyRowLike));
    return healthy;
}

/**
 * Most windows of slowness belong to a few long faults, but a diagnosis is won or lost in a fault's
 * first seconds. So these count more. The late ones must not count less, or a model takes a
 * lasting delay for a new route.
 */
float
EmphasisOf(const LabelledWindow& window)
{
    constexpr float USUAL_AGE_S = 10; // from which a slow window counts once
    constexpr float MOST = 3;
    return window.label == FailureClass::SLOW
               ? std::clamp(USUAL_AGE_S / (window.age + 0.01F), 1.0F, MOST)
               : 1;
}

/** @return what the last row of a window says of it, where its label has stood for so long */
LabelledWindow
WindowOf(const CorpusRow& row, std::chrono::nanoseconds age, const DatasetOptions& options)
{
    const bool capped =
        row.label == FailureClass::CRASHED || row.label == FailureClass::PARTITIONED;
    LabelledWindow window;
    window.time = row.time;
    window.observer = row.observer;
    window.target = row.target;
    window.label = *row.label;
    window.identifiable = row.identifiable.at(static_cast<std::size_t>(options.profile));
    window.identifiableBy = row.identifiable;
    window.predictable = row.predictable;
    window.grace = row.grace;
    window.naturalSilence = row.naturalSilence;
    window.pastCap = capped && age >= options.stretchCap;
    window.oracle = row.oracle.value_or(*row.label);
    window.crashChance = row.oracle ? row.crashChance : LabelledWindow::UNKNOWN;
    window.weight = row.weight;
    window.age = std::chrono::duration<float>(age).count();
    window.emphasis = options.favoursOnsets ? EmphasisOf(window) : 1;
    window.secondsToCrash = row.secondsToCrash;
    return window;
}

} // namespace

WindowDataset::WindowDataset(const DatasetOptions& options)
    : m_options(options),
      m_features(options.features.empty() ? FeatureNames(options.profile) : options.features)
{
    RequireInRange<std::size_t>("window", options.window, 1, 1000);
}

void
WindowDataset::AddRun(const std::string& folder)
{
    AddRun(ReadRun(folder, m_options.profile, m_options.maxRows - m_rowCount, m_options.labelled));
}

void
WindowDataset::AddRun(const CorpusRun& run)
{
    Add(run, m_options.labelled, m_options.observers);
}

void
WindowDataset::AddRehearsal(const CorpusRun& run, bool hasLabels)
{
    Add(run, hasLabels, 1);
    m_runs.back().isRehearsed = true;
}

std::vector<uint32_t>
WindowDataset::Teach(std::vector<Scores> scores, double weight)
{
    m_taught = std::make_shared<const std::vector<Scores>>(std::move(scores));
    std::vector<uint32_t> changed;
    double sum = 0;
    for (uint32_t index = 0; index < m_windows.size(); ++index)
    {
        LabelledWindow& window = m_windows[index];
        const Scores& said = m_taught->at(index);
        const auto likeliest = static_cast<FailureClass>(
            std::ranges::max_element(said.probability) - said.probability.begin());
        const bool isFalse = m_runs[window.run].hasLabels && window.IsHealthy() &&
                             !window.naturalSilence && likeliest != FailureClass::HEALTHY;
        if (m_runs[window.run].isRehearsed && !window.pastCap && !isFalse)
        {
            window.taught = &said;
            window.steady = window.steady && likeliest == window.label;
            window.label = likeliest;
            window.cause = HasCause(likeliest) ? said.cause : FailureCause::NONE;
            sum += window.weight;
            changed.push_back(index);
        }
    }
    for (const uint32_t index : changed)
    {
        m_windows[index].weight *= static_cast<float>(weight / sum);
    }
    return changed;
}

void
WindowDataset::Add(const CorpusRun& run, bool hasLabels, std::size_t observers)
{
    const std::string name = "run " + run.name;
    const std::size_t width = FeatureNames(run.profile).size();
    if (run.profile < m_options.profile)
    {
        throw std::runtime_error(name + ": expected the features of the profile " +
                                 ProfileNames()[static_cast<std::size_t>(m_options.profile)]);
    }
    DropFeatures(name, run.missing);
    std::vector<uint32_t> order = ChooseRows(run, observers);
    if (m_rowCount + order.size() > m_options.maxRows)
    {
        throw std::runtime_error(
            Format("{}: expected at most {} rows in all runs", name, m_options.maxRows));
    }
    std::ranges::stable_sort(order, [&run](uint32_t a, uint32_t b) {
        return std::tie(run.rows[a].observer, run.rows[a].target) <
               std::tie(run.rows[b].observer, run.rows[b].target);
    });

    Run added;
    added.name = run.name;
    added.family = run.family;
    added.split = run.split;
    added.features.reserve(order.size() * m_features.size());
    const std::vector<std::size_t> columns = ColumnsOf(m_features);
    for (const uint32_t index : order)
    {
        const float* row = run.features.data() + index * width;
        for (const std::size_t column : columns)
        {
            added.features.push_back(row[column]);
        }
    }
    added.hasLabels = hasLabels;
    if (hasLabels)
    {
        AddWindows(run, order);
    }
    else
    {
        AddWindows(AllHealthy(run), order);
    }
    m_runs.push_back(std::move(added));
    m_rowCount += order.size();
    m_oracles += run.hasOracle && hasLabels ? 1 : 0;
}

/** Does without features that a run has not, unless they were asked for by name. */
void
WindowDataset::DropFeatures(const std::string& whose, const std::vector<std::string>& missing)
{
    for (const std::string& name : missing)
    {
        const auto found = std::ranges::find(m_features, name);
        if (found == m_features.end())
        {
            continue;
        }
        // Such runs have worked with the shipped model before it had these features.
        if (!m_options.features.empty() && ColumnsOf({name}).front() >= DELAY_EXCESS)
        {
            std::cerr << whose << " lacks the features from " << name
                      << " on. They count as 0, which makes the model worse: record it again"
                      << std::endl;
            return;
        }
        if (!m_options.features.empty())
        {
            throw std::runtime_error(whose + ": expected the feature " + name +
                                     ", which recordings of earlier versions do not have");
        }
        const std::size_t width = m_features.size();
        const auto column = static_cast<std::size_t>(found - m_features.begin());
        m_features.erase(found);
        for (Run& run : m_runs)
        {
            std::size_t kept = 0;
            for (std::size_t i = 0; i < run.features.size(); ++i)
            {
                if (i % width != column)
                {
                    run.features[kept++] = run.features[i];
                }
            }
            run.features.resize(kept);
        }
    }
}

void
WindowDataset::AddWindows(const CorpusRun& added, const std::vector<uint32_t>& order)
{
    const auto run = static_cast<uint32_t>(m_runs.size());
    std::vector<uint16_t> subtypes; // of the dataset, by those of the run
    for (const std::string& name : added.subtypes)
    {
        subtypes.push_back(PlaceOf(name, m_subtypes));
    }
    const auto weighted = m_options.familyWeights.find(added.family);
    const float familyWeight = weighted == m_options.familyWeights.end() ? 1 : weighted->second;
    const CorpusRow* previous = nullptr;
    std::size_t consecutive = 0;        // rows up to here without a gap
    std::size_t alike = 0;              // rows up to here with this label, without a gap
    const CorpusRow* stretch = nullptr; // first row of the stretch with this label, gaps allowed
    for (std::size_t i = 0; i < order.size(); ++i)
    {
        const CorpusRow& row = added.rows[order[i]];
        const bool samePair = previous != nullptr && previous->observer == row.observer &&
                              previous->target == row.target;
        const bool follows = samePair && (row.time - previous->time) * 2 <= m_options.tick * 3;
        const bool sameLabel = follows && previous->label == row.label;
        if (!follows)
        {
            m_pieces.push_back({run, static_cast<uint32_t>(i), 0, samePair, m_windows.size()});
        }
        ++m_pieces.back().rows;
        consecutive = follows ? consecutive + 1 : 1;
        alike = !row.label ? 0 : sameLabel ? alike + 1 : 1;
        stretch = samePair ? stretch : nullptr;
        previous = &row;
        if (!row.label)
        {
            continue;
        }
        // A stretch outlasts the observer's own outages: the crash is still the same one.
        if (stretch == nullptr || stretch->label != row.label)
        {
            stretch = &row;
        }
        if (row.weight == 0)
        {
            continue;
        }
        LabelledWindow window = WindowOf(row, row.time - stretch->time, m_options);
        window.run = run;
        window.weight *= familyWeight;
        window.lastRow = static_cast<uint32_t>(i);
        window.subtype = subtypes.at(row.subtype);
        if (HasCause(window.label))
        {
            window.cause = CauseOfSubtype(added.subtypes[row.subtype]);
        }
        window.steady = alike >= m_options.window;
        (consecutive < m_options.window ? m_earlyRows : m_windows).push_back(window);
    }
}

std::size_t
WindowDataset::WindowLength() const
{
    return m_options.window;
}

std::chrono::nanoseconds
WindowDataset::Tick() const
{
    return m_options.tick;
}

const std::vector<std::string>&
WindowDataset::FeaturesOfRows() const
{
    return m_features;
}

std::size_t
WindowDataset::FeatureCount() const
{
    return m_features.size();
}

std::size_t
WindowDataset::RunCount() const
{
    return m_runs.size();
}

std::size_t
WindowDataset::RowCount() const
{
    return m_rowCount;
}

const std::string&
WindowDataset::SplitOf(uint32_t run) const
{
    return m_runs[run].split;
}

const std::string&
WindowDataset::NameOf(uint32_t run) const
{
    return m_runs[run].name;
}

const std::string&
WindowDataset::FamilyOf(uint32_t run) const
{
    return m_runs[run].family;
}

const std::vector<std::string>&
WindowDataset::Subtypes() const
{
    return m_subtypes;
}

bool
WindowDataset::HasOracle() const
{
    return !m_runs.empty() && m_oracles == m_runs.size();
}

const std::vector<LabelledWindow>&
WindowDataset::Windows() const
{
    return m_windows;
}

const std::vector<LabelledWindow>&
WindowDataset::EarlyRows() const
{
    return m_earlyRows;
}

const float*
WindowDataset::Features(const LabelledWindow& window) const
{
    return Row(window.run, window.lastRow + 1 - m_options.window);
}

const std::vector<RowPiece>&
WindowDataset::Pieces() const
{
    return m_pieces;
}

const float*
WindowDataset::Row(uint32_t run, std::size_t row) const
{
    return m_runs[run].features.data() + row * m_features.size();
}

} // namespace ns3::neural
