// SPDX-License-Identifier: MIT
#include "missed-votes-detector.h"

namespace ns3::detection
{

MissedVotesDetector::MissedVotesDetector(std::size_t window, std::size_t limit)
    : m_missed(window),
      m_limit(limit)
{
}

void
MissedVotesDetector::Start(Nanos /* now */)
{
}

void
MissedVotesDetector::OnArrival(const PeerArrival& /* arrival */)
{
}

void
MissedVotesDetector::OnEntry(const SignedEntry& entry)
{
    m_count -= m_missed[m_next] ? 1 : 0;
    m_missed[m_next] = !entry.isSigned;
    m_count += entry.isSigned ? 0 : 1;
    m_next = (m_next + 1) % m_missed.size();
}

double
MissedVotesDetector::Level(Nanos /* now */) const
{
    return static_cast<double>(m_count);
}

bool
MissedVotesDetector::Suspects(Nanos /* now */) const
{
    return m_count >= m_limit;
}

std::optional<Nanos>
MissedVotesDetector::Deadline() const
{
    return std::nullopt; // only another entry changes anything
}

} // namespace ns3::detection
