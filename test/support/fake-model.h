#ifndef FAKE_MODEL_H
#define FAKE_MODEL_H

#include "model/detector/neural/calibration.h"
#include "model/detector/neural/model-config.h"
#include "model/detector/neural/peer-scorer.h"

#include "ns3/neural-features.h"
#include "ns3/nstime.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace ns3::neural
{

/**
 * Stands in for a trained network: the probability of `crashed`, or of another class, is the last
 * row's silence in units of 400 ms, the rest is `healthy`. It keeps a record of its work.
 */
class FakeModel : public PeerScorer
{
  public:
    /** What a model was asked to do; outlives it. */
    struct Record
    {
        std::vector<std::pair<Time, std::size_t>> batches; //!< when, and how many peers were scored
        FailureClass silentPeersAre{FailureClass::CRASHED};
        Calibration calibration; //!< of the models that are made from now on
    };

    /**
     * @param rows that it wants to see of a peer first
     * @param record to keep
     */
    FakeModel(std::size_t rows, Record& record)
        : PeerScorer({}, record.calibration),
          m_record(record)
    {
        m_config.window = rows;
        // A class is named as soon as it is more probable than health.
        m_calibration.reportRules.fill({0, 1e-9, 0, 4});
    }

    /** @param profile that it claims to want; core without this */
    void See(Profile profile)
    {
        m_config.profile = profile;
    }

    void NameBy(const ClassOffsets& offsets)
    {
        m_calibration.namingOffsets = offsets;
    }

    bool CanPeek() const override
    {
        return true;
    }

    void SetPeerCount(std::size_t peers) override
    {
        m_peers.resize(peers);
    }

    void Forget(uint32_t peer) override
    {
        m_peers[peer] = {};
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            m_peers[peers[i]].silence = rows[i * CORE_FEATURES + TIME_SINCE_LAST];
        }
    }

    void Score(const std::vector<uint32_t>& peers, Wanted /* wanted */, Scores* scores) override
    {
        m_record.batches.emplace_back(Simulator::Now(), peers.size());
        for (const uint32_t peer : peers)
        {
            *scores++ = Judge(m_peers[peer].silence);
        }
    }

    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override
    {
        m_record.batches.emplace_back(Simulator::Now(), peers.size());
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            scores[i] = Judge(rows[i * CORE_FEATURES + TIME_SINCE_LAST]);
        }
    }

  private:
    struct Peer
    {
        float silence{0};
    };

    Scores Judge(float silence) const
    {
        const float failed = std::min(silence / 0.4F, 1.0F);
        Scores scores;
        scores.anomaly = silence;
        scores.probability[static_cast<std::size_t>(m_record.silentPeersAre)] = failed;
        scores.probability[static_cast<std::size_t>(FailureClass::HEALTHY)] = 1 - failed;
        return scores;
    }

    Record& m_record;
    std::vector<Peer> m_peers;
};

} // namespace ns3::neural

#endif /* FAKE_MODEL_H */
