// SPDX-License-Identifier: MIT
#include "lateness-record.h"

#include "model/codec/quick-exp.h"

#include <algorithm>
#include <chrono>

namespace ns3::forecast
{

void
LatenessRecord::Add(Nanos now, float lateness, float unrest)
{
    constexpr Nanos FADING_STEP = std::chrono::seconds(20);
    constexpr float BINS_A_LOG = STEPS * 1.44269504F;
    const bool fades = now >= m_faded + FADING_STEP;
    if (fades)
    {
        Fade(now);
    }
    const float log = Log(lateness);
    const std::size_t place =
        std::min(BINS - 1, static_cast<std::size_t>(std::max(0.0F, log - Log(0)) * BINS_A_LOG));
    for (Bin* bin : {&m_bins[place], &m_all})
    {
        bin->count += 1;
        bin->logs += log;
        bin->unrest += unrest;
    }
    m_highest = std::max(m_highest, place);
    if (fades || place >= m_lowest)
    {
        FindTail();
    }
}

void
LatenessRecord::Fade(Nanos now)
{
    constexpr Nanos MEMORY = std::chrono::hours(2);
    constexpr float FORGOTTEN = 1e-6F; // before floats become so small that they are slow
    const float kept = codec::QuickExp(-Ratio(now - m_faded, MEMORY));
    const auto fade = [kept](Bin& bin) {
        bin = bin.count * kept < FORGOTTEN
                  ? Bin{}
                  : Bin{bin.count * kept, bin.logs * kept, bin.unrest * kept};
    };
    std::ranges::for_each(m_bins, fade);
    fade(m_all);
    m_faded = now;
}

void
LatenessRecord::FindTail()
{
    m_tail.lateness.fill(Log(0));
    m_tail.between.fill(Log(0));
    m_tail.warning.fill(0);
    float wanted = 0.5F;
    constexpr std::size_t HALVES = 2 * RANKS - 1; // the last rank has nothing after it
    std::size_t half = 0;
    Bin later;
    // The first bin has the heartbeats that were not late at all.
    for (m_lowest = m_highest + 1; m_lowest > 1 && half < HALVES;)
    {
        const Bin& bin = m_bins[--m_lowest];
        later.count += bin.count;
        later.unrest += bin.unrest;
        for (; half < HALVES && later.count >= wanted; ++half, wanted *= 2)
        {
            (half % 2 == 0 ? m_tail.lateness : m_tail.between)[half / 2] = bin.logs / bin.count;
            if (half % 2 == 0)
            {
                m_tail.warning[half / 2] = later.unrest / later.count - UsualUnrest();
            }
        }
    }
}

const LatenessRecord::Tail&
LatenessRecord::GetTail() const
{
    return m_tail;
}

float
LatenessRecord::Count() const
{
    return m_all.count;
}

float
LatenessRecord::UsualUnrest() const
{
    return m_all.count > 0 ? m_all.unrest / m_all.count : 0;
}

} // namespace ns3::forecast
