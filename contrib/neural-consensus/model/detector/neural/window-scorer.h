#ifndef WINDOW_SCORER_H
#define WINDOW_SCORER_H

#include "peer-scorer.h"

#include <memory>
#include <vector>

namespace ns3::neural
{

class Model; // neural-backend.h

/** A model that sees windows, with the last rows of each peer for memory. */
class WindowScorer : public PeerScorer
{
  public:
    /** @param model not null */
    explicit WindowScorer(std::unique_ptr<Model> model);
    ~WindowScorer() override;

    const ModelConfig& Config() const override;
    const Calibration& GetCalibration() const override;
    void SetPeerCount(std::size_t peers) override;
    void Forget(uint32_t peer) override;
    bool IsReady(uint32_t peer) const override;
    void Take(const std::vector<uint32_t>& peers, const float* rows) override;
    void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) override;
    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override;

  private:
    /** Lays the windows of peers side by side in m_windows. */
    void Gather(const std::vector<uint32_t>& peers);

    std::unique_ptr<Model> m_model;
    std::size_t m_width;           //!< features of a row
    std::size_t m_length;          //!< rows of a window
    std::vector<float> m_rows;     //!< the last m_length rows of each peer, as a ring
    std::vector<uint64_t> m_taken; //!< rows of each peer since it was forgotten
    std::vector<float> m_windows;  //!< of one call
};

} // namespace ns3::neural

#endif /* WINDOW_SCORER_H */
