#include "silence-watch.h"

#include <chrono>

namespace ns3::neural
{

namespace
{

/** Scales change slowly, and cost more than a message. */
constexpr detection::Nanos SCALES_LIFE = std::chrono::seconds(1);

} // namespace

SilenceWatch::SilenceWatch(std::size_t peers, Nanos interval)
    : m_interval(interval),
      m_history(peers, interval),
      m_peers(peers)
{
}

void
SilenceWatch::Start(Nanos now)
{
    m_begun = now;
    m_history = SilenceHistory(m_peers.size(), m_interval);
    for (std::size_t i = 0; i < m_peers.size(); ++i)
    {
        m_peers[i] = {now, now, m_history.ScalesOf(i)};
    }
}

std::optional<Silence>
SilenceWatch::Hear(std::size_t index, Nanos alive, Nanos now)
{
    Peer& peer = m_peers[index];
    if (now < peer.last)
    {
        Start(now); // the observer's own clock was set back
    }
    if (alive <= peer.last)
    {
        return std::nullopt;
    }
    const Silence ended{std::chrono::duration<double>(now - peer.last).count(), peer.scales};
    m_history.Add(index, now, ended.seconds);
    peer.last = alive;
    if (now - peer.scaled >= SCALES_LIFE)
    {
        peer.scaled = now;
        peer.scales = m_history.ScalesOf(index);
    }
    return ended;
}

detection::Nanos
SilenceWatch::LastSign(std::size_t peer) const
{
    return m_peers[peer].last;
}

const SilenceScales&
SilenceWatch::ScalesOf(std::size_t peer) const
{
    return m_peers[peer].scales;
}

detection::Nanos
SilenceWatch::Begun() const
{
    return m_begun;
}

} // namespace ns3::neural
