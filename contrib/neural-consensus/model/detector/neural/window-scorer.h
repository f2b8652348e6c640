#ifndef WINDOW_SCORER_H
#define WINDOW_SCORER_H

#include "peer-scorer.h"

#include <vector>

namespace ns3::neural
{

/** A model that sees windows, with the last rows of each peer for memory. */
class WindowScorer : public PeerScorer
{
  public:
    void SetPeerCount(std::size_t peers) override;
    void Forget(uint32_t peer) override;
    void Take(const std::vector<uint32_t>& peers, const float* rows) override;
    void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) override;
    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override;

  protected:
    /**
     * @param config whose `window` is the number of rows that Forward() gets of each peer
     * @param calibration of the model
     * @param derived values that a subclass appends to each row before it passes the row on
     */
    explicit WindowScorer(const ModelConfig& config,
                          const Calibration& calibration = {},
                          std::size_t derived = 0);

    /** Scores the peers. Their `windows` are [peers, rows, values], the oldest row first. */
    virtual void Forward(const std::vector<uint32_t>& peers,
                         const float* windows,
                         Wanted wanted,
                         Scores* scores) = 0;

  private:
    /** Lays the windows of peers side by side in m_windows. */
    void Gather(const std::vector<uint32_t>& peers);

    std::size_t m_width;           //!< features of a row
    std::size_t m_length;          //!< rows of a window
    std::vector<float> m_rows;     //!< the last m_length rows of each peer, as a ring
    std::vector<uint64_t> m_taken; //!< rows of each peer since it was forgotten
    std::vector<float> m_windows;  //!< of one call
};

} // namespace ns3::neural

#endif /* WINDOW_SCORER_H */
