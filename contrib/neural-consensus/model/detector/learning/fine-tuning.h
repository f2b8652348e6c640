// SPDX-License-Identifier: MIT
#ifndef FINE_TUNING_H
#define FINE_TUNING_H

#include "adaptation.h"
#include "cluster-training.h"
#include "model/detector/neural/peer-scorer.h"
#include "window-dataset.h"

#include <iosfwd>
#include <optional>

namespace ns3::neural
{

/**
 * The one recipe by which a model learns from runs of another deployment, its *target*
 * (doc/design/adapt.md). Its classifier and its cluster network also *rehearse*: on other runs,
 * their outputs are to stay those of the original. The target counts more as its minutes grow.
 */
class FineTuning
{
  public:
    /** What is not given follows from the minutes of the target. */
    struct Settings
    {
        Known known{Known::LABELS};
        bool tunesClassifier{true};
        bool tunesCluster{true};
        bool fromScratch{false};
        bool freezeEncoder{false};
        std::size_t episodes{0}; //!< as for KeepEpisodes(); 0 for all
        std::optional<std::size_t> epochs;
        std::optional<std::size_t> windowsPerEpoch;
        std::optional<double> learningRate;
        std::optional<double> inputNoise;
        double rehearsalWeight{1};
        uint64_t seed{1};
        std::string device{"cpu"};
    };

    FineTuning(StoredModel model, Settings settings);

    /** Takes a run of the target. Call it before the first Rehearse(). */
    void AddTarget(CorpusRun run);

    /** Takes a run to rehearse. If it has labels, the original's false reports are left out. */
    void Rehearse(CorpusRun run, bool hasLabels);

    /** @return how the classifier is trained on the runs so far */
    TrainingConfig ClassifierTraining() const;

    /** @return the number of runs that the cluster network has learnt from */
    std::size_t TuneCluster(decltype(ClusterTraining::progress) progress);

    /**
     * @param original scores the runs to rehearse
     * @param out takes the model file
     * @param observer told of the progress
     * @return the number of the target's windows that the classifier has learnt from
     */
    std::size_t TuneClassifier(PeerScorer& original, std::ostream& out, TrainingObserver& observer);

    const StoredModel& Model() const;
    double Minutes() const;

  private:
    /** @return how many times as much as the target the rehearsal counts */
    double WeightOfRehearsal() const;

    StoredModel m_model;
    Settings m_settings;
    WindowDataset m_windows;
    ClusterTraining m_cluster;
    std::size_t m_targetRuns{0};
    double m_minutes{0};
};

} // namespace ns3::neural

#endif /* FINE_TUNING_H */
