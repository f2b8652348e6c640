#include "adr-detector.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::detection
{

AdrDetector::AdrDetector(const AdrSettings& settings)
    : m_settings(settings),
      m_silence(settings.timeout)
{
    if (settings.margin < Nanos(0) || settings.period <= Nanos(0) || settings.window < 10 ||
        settings.late < 1 || settings.late > settings.window)
    {
        throw std::invalid_argument(
            "adr: expected a period above 0, a margin from 0, a window of 10 "
            "or more, and late from 1 to the window");
    }
    m_delays.reserve(settings.window);
    m_sorted.reserve(settings.window);
    m_late.reserve(settings.window);
}

void
AdrDetector::Start(Nanos now)
{
    m_silence.Start(now);
}

Nanos
AdrDetector::DelayOf(const PeerArrival& heartbeat, bool restarted)
{
    // Whatever number a peer may claim, the schedule ends after 73 years, 2^61 ns.
    const auto most = static_cast<uint64_t>((int64_t{1} << 61) / m_settings.period.count());
    if (m_delays.empty() || restarted || heartbeat.sequence - m_first.sequence > most)
    {
        m_first = heartbeat;
        for (std::vector<Nanos>* each : {&m_delays, &m_sorted, &m_late})
        {
            each->clear();
        }
        m_next = 0;
    }
    const auto periods = static_cast<int64_t>(heartbeat.sequence - m_first.sequence);
    return heartbeat.arrived - m_first.arrived - periods * m_settings.period;
}

bool
AdrDetector::IsLate(Nanos delay) const
{
    const std::size_t beyond = m_sorted.size() / 100; // a hundredth of them took longer
    return m_sorted.size() == m_settings.window &&
           delay > m_sorted[m_sorted.size() - 1 - beyond] + m_settings.margin;
}

void
AdrDetector::Learn(Nanos delay)
{
    if (m_delays.size() < m_settings.window)
    {
        m_delays.push_back(delay);
    }
    else
    {
        m_sorted.erase(std::lower_bound(m_sorted.begin(), m_sorted.end(), m_delays[m_next]));
        m_delays[m_next] = delay;
        m_next = (m_next + 1) % m_settings.window;
    }
    m_sorted.insert(std::ranges::upper_bound(m_sorted, delay), delay);
}

void
AdrDetector::LearnLate()
{
    for (const Nanos delay : m_late)
    {
        Learn(delay);
    }
    m_late.clear();
}

void
AdrDetector::OnArrival(const PeerArrival& arrival)
{
    m_silence.OnArrival(arrival);
    if (arrival.kind != PeerArrival::Kind::HEARTBEAT)
    {
        return;
    }
    const HeartbeatOrder::Verdict order = m_order.Take(arrival);
    if (order == HeartbeatOrder::Verdict::LATE)
    {
        return;
    }
    const bool isOnTop = arrival.arrived - m_arrived < m_settings.period / 10;
    m_arrived = arrival.arrived;
    const uint64_t progress = arrival.status.progress;
    const uint64_t before = m_progress.value_or(progress);
    const double grown = progress > before ? static_cast<double>(progress - before) : 0;
    m_progress = progress;
    m_recent += (grown - m_recent) / 10;
    const Nanos delay = DelayOf(arrival, order == HeartbeatOrder::Verdict::RESTART);
    if (IsLate(delay) && isOnTop)
    {
        return; // sent in time, and held up on the way or by a pause of this host
    }
    if (IsLate(delay))
    {
        m_late.push_back(delay);
        if (m_late.size() == m_settings.window)
        {
            LearnLate();
            m_usual = m_recent;
        }
        return;
    }
    // Late ones are part of what is usual, unless less got done meanwhile.
    if (GetsLessDone())
    {
        m_late.clear();
    }
    LearnLate();
    Learn(delay);
    m_usual += (grown - m_usual) / static_cast<double>(m_delays.size());
}

bool
AdrDetector::GetsLessDone() const
{
    constexpr double WORK = 0.5; // entries for a heartbeat; with fewer nobody can tell
    return m_usual > WORK && m_recent < 0.8 * m_usual;
}

bool
AdrDetector::IsSlow() const
{
    return m_late.size() >= m_settings.late && GetsLessDone();
}

double
AdrDetector::Level(Nanos now) const
{
    const double late = static_cast<double>(m_late.size()) / static_cast<double>(m_settings.late);
    return std::max(m_silence.Level(now), IsSlow() ? late : std::min(late, 0.999));
}

bool
AdrDetector::Suspects(Nanos now) const
{
    return IsSlow() || m_silence.Suspects(now);
}

std::optional<Nanos>
AdrDetector::Deadline() const
{
    const std::optional<Nanos> silent = m_silence.Deadline();
    return IsSlow() ? *silent - m_settings.timeout : silent;
}

} // namespace ns3::detection
