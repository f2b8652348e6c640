// SPDX-License-Identifier: MIT
#include "host-life.h"

#include "model/codec/draws.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <utility>

namespace ns3::stalls
{

namespace
{

constexpr Nanos READING_INTERVAL = std::chrono::seconds(1);

/** @return the factor by which a reading is wrong; the same for all who ask for this reading */
float
ErrorOf(int64_t reading)
{
    constexpr double DEVIATION = 0.05;
    static const auto errors = [] {
        std::array<float, 4093> drawn{};
        codec::Draws draws(1);
        for (float& error : drawn)
        {
            error = static_cast<float>(1 + DEVIATION * draws.Normal());
        }
        return drawn;
    }();
    return errors[static_cast<std::size_t>(reading) % errors.size()];
}

/** @return the last reading until a time, or the first one; there is at least one */
const HeapReading&
LatestOf(const std::vector<TimedReading>& readings, Nanos time)
{
    const auto later = std::partition_point(std::next(readings.begin()),
                                            readings.end(),
                                            [time](const auto& each) { return each.time <= time; });
    return std::prev(later)->heap;
}

} // namespace

HostLife::HostLife(std::vector<Pause> pauses, std::vector<TimedReading> readings, Nanos length)
    : m_pauses(std::move(pauses)),
      m_readings(std::move(readings)),
      m_length(length)
{
    for (const Pause& pause : m_pauses)
    {
        if (pause.youngBefore)
        {
            m_collections.push_back({pause.start, pause.start + pause.length, *pause.youngBefore});
        }
        if (pause.oldAfter)
        {
            m_old.push_back({pause.start, {0, *pause.oldAfter}});
        }
    }
}

const std::vector<Pause>&
HostLife::Pauses() const
{
    return m_pauses;
}

Nanos
HostLife::Length() const
{
    return m_length;
}

std::optional<Pause>
HostLife::NextPause(Nanos time) const
{
    if (m_pauses.empty())
    {
        return std::nullopt;
    }
    const Nanos within = time % m_length;
    const auto next = std::ranges::partition_point(m_pauses, [within](const auto& each) {
        return each.start < within;
    });
    Pause pause = next != m_pauses.end() ? *next : m_pauses.front();
    pause.start += time - within + (next != m_pauses.end() ? Nanos(0) : m_length);
    return pause;
}

std::optional<HeapReading>
HostLife::HeapAt(Nanos time) const
{
    if (!m_readings.empty())
    {
        return LatestOf(m_readings, time % m_length);
    }
    return m_collections.empty() ? std::nullopt : std::optional(Interpolate(time % m_length));
}

HeapReading
HostLife::Interpolate(Nanos time) const
{
    const auto next = std::ranges::partition_point(m_collections, [time](const auto& each) {
        return each.start <= time;
    });
    const bool isLast = next == m_collections.end();
    const Collection& coming = isLast ? m_collections.front() : *next;
    const Nanos until = coming.start + (isLast ? m_length : Nanos(0));
    const Nanos emptied =
        next == m_collections.begin() ? m_collections.back().end - m_length : std::prev(next)->end;
    const Nanos read = time - time % READING_INTERVAL;
    HeapReading heap{0, m_old.empty() ? 0 : LatestOf(m_old, time).old};
    if (read > emptied)
    {
        const double share = std::chrono::duration<double>(read - emptied) / (until - emptied);
        const float young = coming.youngBefore * static_cast<float>(share);
        heap.young = std::min(1.0F, young * ErrorOf(read / READING_INTERVAL));
    }
    return heap;
}

} // namespace ns3::stalls
