#include "longest-silence-detector.h"

#include "detection-constants.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3::detection
{

namespace
{

/** A younger record has seen too little to be trusted with less than half of the ceiling. */
constexpr Nanos YOUNG = std::chrono::minutes(1);

} // namespace

LongestSilenceDetector::LongestSilenceDetector(const LongestSilenceSettings& settings,
                                               std::shared_ptr<SilenceRecord> record)
    : m_settings(settings),
      m_record(std::move(record)),
      m_timeout(settings.ceiling)
{
    if (!(settings.factor > 0) || settings.window < std::chrono::seconds(1) ||
        settings.floor <= Nanos(0) || settings.ceiling < settings.floor)
    {
        throw std::invalid_argument("longest-silence: expected a factor above 0, a window of 1 s "
                                    "or more, a floor above 0 and a ceiling from there up");
    }
}

void
LongestSilenceDetector::Start(Nanos now)
{
    m_last = now;
}

void
LongestSilenceDetector::OnArrival(const PeerArrival& arrival)
{
    if (arrival.kind != PeerArrival::Kind::HEARTBEAT)
    {
        return;
    }
    const HeartbeatOrder::Verdict order = m_order.Take(arrival);
    if (order == HeartbeatOrder::Verdict::LATE)
    {
        return;
    }
    if (m_heard && order == HeartbeatOrder::Verdict::NEXT)
    {
        const Nanos silence = std::max(arrival.arrived - *m_last, Nanos(0));
        if (silence < m_settings.ceiling)
        {
            m_record->Add(arrival.arrived, silence);
        }
    }
    m_heard = true;
    m_last = arrival.arrived;
    m_timeout = Tolerated(arrival.arrived);
}

Nanos
LongestSilenceDetector::Tolerated(Nanos now) const
{
    const Nanos longest = m_record->Longest(now);
    if (longest == Nanos(0))
    {
        return m_settings.ceiling;
    }
    const Nanos least = m_record->Age(now) < YOUNG
                            ? std::max(m_settings.floor, m_settings.ceiling / 2)
                            : m_settings.floor;
    const Nanos timeout = RoundedSpan(m_settings.factor * static_cast<double>(longest.count()));
    return std::clamp(timeout, least, m_settings.ceiling);
}

double
LongestSilenceDetector::Level(Nanos now) const
{
    return m_last ? static_cast<double>((now - *m_last).count()) /
                        static_cast<double>(m_timeout.count())
                  : 0;
}

bool
LongestSilenceDetector::Suspects(Nanos now) const
{
    return m_last && now - *m_last >= m_timeout;
}

std::optional<Nanos>
LongestSilenceDetector::Deadline() const
{
    return m_last ? std::optional<Nanos>(*m_last + m_timeout) : std::nullopt;
}

} // namespace ns3::detection
