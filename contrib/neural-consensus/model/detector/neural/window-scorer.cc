#include "window-scorer.h"

#include <algorithm>

namespace ns3::neural
{

WindowScorer::WindowScorer(const ModelConfig& config,
                           const Calibration& calibration,
                           std::size_t derived)
    : PeerScorer(config, calibration),
      m_width(config.Inputs().size() + derived),
      m_length(config.window)
{
}

void
WindowScorer::SetPeerCount(std::size_t peers)
{
    m_rows.resize(peers * m_length * m_width);
    m_taken.resize(peers);
}

void
WindowScorer::Forget(uint32_t peer)
{
    m_taken[peer] = 0;
}

void
WindowScorer::Take(const std::vector<uint32_t>& peers, const float* rows)
{
    for (const uint32_t peer : peers)
    {
        const std::size_t slot = peer * m_length + m_taken[peer] % m_length;
        std::copy_n(rows, m_width, m_rows.data() + slot * m_width);
        rows += m_width;
        ++m_taken[peer];
    }
}

void
WindowScorer::Gather(const std::vector<uint32_t>& peers)
{
    m_windows.resize(peers.size() * m_length * m_width);
    float* to = m_windows.data();
    for (const uint32_t peer : peers)
    {
        // The oldest row is where the next one will go.
        const float* ring = m_rows.data() + peer * m_length * m_width;
        const std::size_t oldest = m_taken[peer] % m_length * m_width;
        to = std::copy(ring + oldest, ring + m_length * m_width, to);
        to = std::copy_n(ring, oldest, to);
    }
}

void
WindowScorer::Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores)
{
    Gather(peers);
    Forward(peers, m_windows.data(), wanted, scores);
}

void
WindowScorer::Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores)
{
    Gather(peers);
    for (std::size_t i = 0; i < peers.size(); ++i)
    {
        std::copy_n(rows + i * m_width,
                    m_width,
                    m_windows.data() + ((i + 1) * m_length - 1) * m_width);
    }
    Forward(peers, m_windows.data(), Wanted::CLASSES, scores);
}

} // namespace ns3::neural
