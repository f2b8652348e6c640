#ifndef PEER_SCORER_H
#define PEER_SCORER_H

#include "neural-types.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3::neural
{

struct Calibration; // calibration.h
struct ModelConfig; // model-config.h

/**
 * A trained model at work: rows of many peers in, scores out, and between them what it remembers of
 * each peer. Peers are numbered from 0; a number may stand for any pair of observer and target. Not
 * for use from several threads at once.
 *
 * Rows are raw features of Config().profile, side by side in the order of `peers`, which names each
 * peer once.
 */
class PeerScorer
{
  public:
    virtual ~PeerScorer() = default;

    /** @return type and sizes the model was trained with */
    virtual const ModelConfig& Config() const = 0;

    /** @return what was measured of it after training */
    virtual const Calibration& GetCalibration() const = 0;

    /** Remembers so many peers from now on; nothing is known of those that are new. */
    virtual void SetPeerCount(std::size_t peers) = 0;

    /** Forgets all about a peer, as after a restart of its observer. */
    virtual void Forget(uint32_t peer) = 0;

    /** @return whether the peer has been seen for long enough to be judged: Config().window ticks
     */
    virtual bool IsReady(uint32_t peer) const = 0;

    /** Takes the rows of a tick. */
    virtual void Take(const std::vector<uint32_t>& peers, const float* rows) = 0;

    /** What is wanted of a score: the anomaly may cost as much as the classes. */
    enum class Wanted : uint8_t
    {
        CLASSES, //!< leaves the anomaly at 0
        ALL
    };

    /**
     * Scores peers as of the last tick.
     * @param peers whom
     * @param wanted what of the scores
     * @param scores takes one for each of them
     */
    virtual void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) = 0;

    /**
     * Scores peers, classes alone, as if these rows had come in place of the last tick's; remembers
     * nothing of it.
     */
    virtual void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) = 0;
};

/** @return whether the file is a TorchScript module: LibTorch saves them as ZIP archives */
bool IsScript(const std::string& path);

/**
 * Reads a model file. LibTorch, which takes most of a second to load, is needed only for models of
 * the type LSTM_AUTOENCODER and for TorchScript modules.
 * @param path a model file as for ReadModelFile(), or a TorchScript module that does the same
 *        (doc/training.md)
 * @param device "cpu" or "cuda"
 * @throws std::runtime_error in one line that names the file and what was expected, where it is
 *         missing, corrupt, not a model of this project or of another version, and as
 *         LoadBackend()
 * @throws std::invalid_argument where the model cannot run on the device
 */
std::unique_ptr<PeerScorer> LoadScorer(const std::string& path, const std::string& device);

} // namespace ns3::neural

#endif /* PEER_SCORER_H */
