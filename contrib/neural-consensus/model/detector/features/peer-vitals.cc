// SPDX-License-Identifier: MIT
#include "peer-vitals.h"

#include "panel-columns.h"
#include "panel-scales.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::neural
{

void
PeerVitals::Noise::Add(double reading)
{
    if (const std::optional<double> before = std::exchange(m_last, reading))
    {
        m_change.Add(std::abs(reading - *before));
        m_value = static_cast<float>(std::log2(1 + m_change.Get() / m_resolution));
    }
}

double
PeerVitals::ReadingOf(std::size_t column) const
{
    return m_signs[(column - WRITE_TIME) / 2].last;
}

void
PeerVitals::Take(const detection::VitalSigns& signs)
{
    const std::array<double, 8> told{signs.writeSeconds,
                                     signs.latenessSeconds,
                                     signs.frameErrors,
                                     signs.queueLength * MILLISECOND,
                                     signs.left[0],
                                     signs.left[1],
                                     signs.left[2],
                                     signs.left[3]};
    for (std::size_t i = 0; i < m_signs.size(); ++i)
    {
        m_signs[i].last = told[i];
        m_signs[i].mean = m_told ? m_signs[i].mean : told[i];
    }
    m_told = signs;
    m_isNew = true;
}

void
PeerVitals::TakeTick(Nanos now)
{
    constexpr Nanos READING = std::chrono::milliseconds(950); // a second, but for the clock's drift
    // What a silent peer said last is not what is usual.
    if (!std::exchange(m_isNew, false) || now - m_learnt < READING)
    {
        return;
    }
    m_learnt = now;
    std::size_t column = WRITE_TIME;
    for (Sign& sign : m_signs)
    {
        sign.mean += (sign.last - sign.mean) / (column == FRAME_ERRORS ? 30 : 10);
        sign.usual.Add(sign.last);
        column += 2;
    }
    m_writeNoise.Add(std::log2(ReadingOf(WRITE_TIME) + SMALLEST_SECONDS));
    m_memoryNoise.Add(ReadingOf(MEMORY_LEFT));
    m_quotaNoise.Add(ReadingOf(QUOTA_LEFT));
}

void
PeerVitals::Fill(float* row) const
{
    std::size_t column = WRITE_TIME;
    for (const Sign& sign : m_signs)
    {
        if (column < MEMORY_LEFT)
        {
            row[column] = AboveUsual(static_cast<float>(sign.last), sign.usual);
            row[column + 1] = AboveUsual(static_cast<float>(sign.mean), sign.usual);
        }
        else
        {
            const double usual = std::max(sign.usual.Get(), 0.01);
            const double change = (sign.last - sign.mean) / usual;
            row[column] = m_told ? static_cast<float>(std::min(sign.last / usual, 2.0)) : 1;
            row[column + 1] = static_cast<float>(std::clamp(change, -2.0, 2.0));
        }
        column += 2;
    }
    row[WRITE_TIME_NOISE] = m_writeNoise.Get();
    row[MEMORY_NOISE] = m_memoryNoise.Get();
    row[QUOTA_NOISE] = m_quotaNoise.Get();
}

} // namespace ns3::neural
