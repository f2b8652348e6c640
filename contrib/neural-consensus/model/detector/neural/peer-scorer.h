#ifndef PEER_SCORER_H
#define PEER_SCORER_H

#include "calibration.h"
#include "model-config.h"

#include "ns3/neural-types.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

namespace ns3::neural
{

class ClusterNetwork;

/** An observer and a peer that it watches, by the ids of their hosts. */
struct PeerPair
{
    uint32_t observer{0};
    uint32_t peer{0};
};

/**
 * A trained model at work: rows of many peers in, scores out, and between them what it remembers of
 * each peer. Peers are numbered from 0; a number may stand for any pair of observer and target. Not
 * for use from several threads at once.
 *
 * A model of one's own is simpler as a BatchScorer.
 *
 * Rows are the raw features of Config().Inputs(), side by side in the order of `peers`, which names
 * each peer once.
 */
class PeerScorer
{
  public:
    virtual ~PeerScorer() = default;

    /** @return type and sizes the model was trained with */
    const ModelConfig& Config() const
    {
        return m_config;
    }

    /** @return what was measured of it after training */
    const Calibration& GetCalibration() const
    {
        return m_calibration;
    }

    /** @return the network that diagnoses slowness and lies for this model; null if it has none */
    const std::shared_ptr<const ClusterNetwork>& GetClusterNetwork() const
    {
        return m_clusterNetwork;
    }

    /** @param network as GetClusterNetwork() returns it */
    void SetClusterNetwork(std::shared_ptr<const ClusterNetwork> network)
    {
        m_clusterNetwork = std::move(network);
    }

    /** Remembers so many peers from now on; nothing is known of those that are new. */
    virtual void SetPeerCount(std::size_t peers) = 0;

    /** Says whom a number stands for, in a simulation. */
    virtual void Introduce(uint32_t /* peer */, PeerPair /* pair */)
    {
    }

    /** Forgets all about a peer, as after a restart of its observer. */
    virtual void Forget(uint32_t peer) = 0;

    /** Takes the rows of a tick. */
    virtual void Take(const std::vector<uint32_t>& peers, const float* rows) = 0;

    /** What is wanted of a score: the anomaly may cost as much as the classes. */
    enum class Wanted : uint8_t
    {
        CLASSES, //!< leaves the anomaly at 0
        ALL
    };

    /**
     * Scores peers as of the last tick. Each has been seen for Config().window ticks or more.
     * @param peers whom
     * @param wanted what of the scores
     * @param scores takes one for each of them
     */
    virtual void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) = 0;

    /**
     * Scores peers, classes alone, as if these rows had come in place of the last tick's; remembers
     * nothing of it.
     */
    virtual void Peek(const std::vector<uint32_t>& /* peers */,
                      const float* /* rows */,
                      Scores* /* scores */)
    {
    }

    /** @return whether a detector may call Peek(); if not, the model gets one batch a tick */
    virtual bool CanPeek() const
    {
        return false;
    }

  protected:
    explicit PeerScorer(ModelConfig config, const Calibration& calibration = {})
        : m_config(std::move(config)),
          m_calibration(calibration)
    {
    }

    ModelConfig m_config;
    Calibration m_calibration;

  private:
    std::shared_ptr<const ClusterNetwork> m_clusterNetwork;
};

} // namespace ns3::neural

#endif /* PEER_SCORER_H */
