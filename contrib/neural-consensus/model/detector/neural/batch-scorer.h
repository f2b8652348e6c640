// SPDX-License-Identifier: MIT
#ifndef BATCH_SCORER_H
#define BATCH_SCORER_H

#include "window-scorer.h"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace ns3::neural
{

/** The raw features of all pairs of an observer and a peer at one tick. */
struct FeatureBatch
{
    std::size_t peers{0};
    std::size_t ticks{0};            //!< of the model's window
    std::size_t features{0};         //!< in the order in which the model has named them
    const float* values{nullptr};    //!< [peers, ticks, features], the oldest tick first
    std::span<const PeerPair> pairs; //!< whom each row shows; only for Sight::CLUSTER

    /** @return a feature of a peer at the latest tick */
    float Latest(std::size_t peer, std::size_t feature) const
    {
        return values[((peer + 1) * ticks - 1) * features + feature];
    }
};

/**
 * Base class of a model of one's own, for NeuralFailureDetectorHelper::Install(). It gets one batch
 * a tick, and its scores decide on suspicions and classes (examples/a-model-in-libtorch.cc).
 * Further batches explain its incidents.
 */
class BatchScorer : public WindowScorer
{
  public:
    /** What a model may look at to score a pair. */
    enum class Sight : uint8_t
    {
        PAIR,
        CLUSTER //!< as a central monitor, which may diagnose, but not drive elections
    };

    /**
     * @param features names of the model's inputs, any of FeatureNames(Profile::VITALS)
     * @param window ticks of each peer that a batch holds, 1 to 1000
     * @param sight what the model sees beside the rows of one pair
     * @throws std::invalid_argument naming a feature that does not exist, or the window
     */
    explicit BatchScorer(const std::vector<std::string>& features,
                         std::size_t window = 1,
                         Sight sight = Sight::PAIR);

    /**
     * @return for each peer of the batch, the probabilities of the classes in the order of
     *         FailureClass, and any cause and anomaly score. Unless the probabilities sum to 1, the
     *         run ends with a std::runtime_error.
     */
    virtual std::vector<Scores> ScoreBatch(const FeatureBatch& batch) = 0;

    void Introduce(uint32_t peer, PeerPair pair) final;

  protected:
    void Forward(const std::vector<uint32_t>& peers,
                 const float* windows,
                 Wanted wanted,
                 Scores* scores) override;

  private:
    std::size_t m_ticks;
    std::vector<PeerPair> m_pairs; //!< by the number of the peer
};

} // namespace ns3::neural

#endif /* BATCH_SCORER_H */
