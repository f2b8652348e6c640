#include "delay-alarm.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::neural
{

namespace
{

using detection::Nanos;

constexpr Nanos MEMORY = std::chrono::minutes(20);
constexpr Nanos LATE_ANSWERS = std::chrono::seconds(1);    //!< longer, and the peer has become slow
constexpr Nanos LATE_HEARTBEATS = std::chrono::minutes(1); //!< answers tell of those
constexpr Nanos LEARNING = std::chrono::minutes(2); //!< before, little is known of healthy peers
constexpr Nanos TO_CONFIRM = std::chrono::milliseconds(500);
constexpr int ANSWERS = 2; //!< of which one confirms a heartbeat

/**
 * Octaves beyond the largest of twenty minutes, for one message and for several in a row. In 18
 * networks without a fault no peer passed them from minute 15 to 30.
 */
constexpr float MARGIN = 2;
constexpr float ROW_MARGIN = 1;

/** So many octaves are usual for several in a row: paths may change for longer than a moment. */
constexpr float USUAL_ROW = 1.5;

/** The record of an observer that has just started may lack what is usual. */
constexpr float MORE_AT_FIRST = 2;
constexpr Nanos SETTLED = std::chrono::minutes(10);

} // namespace

UsualPeak::UsualPeak(std::size_t peers, Nanos longest)
    : m_longest(longest),
      m_largest(MEMORY),
      m_rises(peers)
{
}

float
UsualPeak::Take(std::size_t peer, Nanos now, float value)
{
    Rise& rise = m_rises[peer];
    const float largest = m_largest.Get(now);
    if (value > largest)
    {
        rise = rise.isOn ? Rise{true, rise.counts, rise.since, std::max(rise.peak, value)}
                         : Rise{true, true, now, value};
        return value - largest;
    }
    if (rise.isOn && rise.counts && now - rise.since < m_longest)
    {
        m_largest.Add(now, rise.peak);
    }
    rise = {};
    m_largest.Add(now, value);
    return 0;
}

void
UsualPeak::Ignore(std::size_t peer)
{
    m_rises[peer].counts = false;
}

DelayAlarm::DelayAlarm(std::size_t peers)
    : m_answers(peers, LATE_ANSWERS),
      m_rows(peers, LATE_ANSWERS),
      m_heartbeats(peers, LATE_HEARTBEATS),
      m_peers(peers)
{
}

void
DelayAlarm::Start(Nanos now)
{
    *this = DelayAlarm(m_peers.size());
    m_begun = now;
}

bool
DelayAlarm::IsReady(Nanos now) const
{
    return now - m_begun >= LEARNING;
}

float
DelayAlarm::Margin(Nanos now, float settled) const
{
    const auto age = static_cast<float>((now - m_begun).count());
    return settled + MORE_AT_FIRST * std::max(0.0F, 1 - age / static_cast<float>(SETTLED.count()));
}

void
DelayAlarm::TakeAnswer(std::size_t index, Nanos now, float excess, float deviations)
{
    Peer& peer = m_peers[index];
    peer.deviations[peer.answers++ % IN_A_ROW] = std::max(deviations, 0.0F);
    const float row =
        std::log2(1 + *std::min_element(peer.deviations.begin(), peer.deviations.end()));
    const float rowMargin = Margin(now, ROW_MARGIN);
    const bool isRow = m_rows.Take(index, now, row) > rowMargin && row > USUAL_ROW + rowMargin;

    const float beyond = m_answers.Take(index, now, excess);
    const bool isFar = beyond > Margin(now, MARGIN) || isRow;
    if (beyond > 0)
    {
        m_heartbeats.Ignore(index); // which the same cause made late
    }
    if (peer.isRaised && peer.awaited > 0)
    {
        // An answer that is late at all confirms it.
        peer.awaited = beyond > 0 ? 0 : peer.awaited - 1;
        peer.isRaised = beyond > 0 || peer.awaited > 0;
    }
    else
    {
        peer.isRaised = isFar && IsReady(now);
    }
}

void
DelayAlarm::TakeHeartbeat(std::size_t index, Nanos now, float excess)
{
    Peer& peer = m_peers[index];
    const bool isFar = m_heartbeats.Take(index, now, excess) > Margin(now, MARGIN);
    if (isFar && !peer.isHeartbeatFar && !peer.isRaised && IsReady(now))
    {
        peer.isRaised = true;
        peer.awaited = ANSWERS;
        peer.since = now;
    }
    peer.isHeartbeatFar = isFar; // by one late heartbeat those after it are, too
}

bool
DelayAlarm::IsRaised(std::size_t index, Nanos now) const
{
    const Peer& peer = m_peers[index];
    return peer.isRaised && !(peer.awaited > 0 && now - peer.since > TO_CONFIRM);
}

} // namespace ns3::neural
