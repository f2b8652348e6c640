// SPDX-License-Identifier: MIT
#include "rhythm.h"

#include "model/codec/quick-exp.h"

#include <algorithm>

namespace ns3::forecast
{

Rhythm::Rhythm()
{
    m_recent.reserve(RECENT);
}

/** @return the step of a time between two moments; 0 where it is too short or too long to count */
std::size_t
Rhythm::StepOf(Nanos lag)
{
    const auto step = static_cast<std::size_t>(std::max(lag + STEP / 2, Nanos(0)) / STEP);
    return step >= FIRST && step + 1 < STEPS ? step : 0;
}

void
Rhythm::Add(Nanos at)
{
    // Several paths that fall silent together are one event.
    if (!m_recent.empty() && std::chrono::abs(at - m_recent.back()) < 3 * STEP)
    {
        return;
    }
    Fade(at);
    while (m_recent.size() >= RECENT ||
           (!m_recent.empty() && at - m_recent.front() >= static_cast<int>(STEPS) * STEP))
    {
        m_recent.erase(m_recent.begin());
    }
    for (const Nanos before : m_recent)
    {
        if (const std::size_t step = StepOf(at - before))
        {
            for (const std::size_t near : {step - 1, step, step + 1})
            {
                m_pairs[near] += 1;
                m_allPairs += 1;
                m_mostPairs = std::max(m_mostPairs, m_pairs[near]);
            }
        }
    }
    m_silences += 1;
    m_recent.push_back(at);
}

void
Rhythm::Fade(Nanos now)
{
    constexpr Nanos FADING_STEP = std::chrono::minutes(1);
    constexpr Nanos MEMORY = std::chrono::hours(1);
    constexpr float FORGOTTEN = 1e-6F; // before floats become so small that they are slow
    if (now < m_faded + FADING_STEP)
    {
        return;
    }
    const float kept = codec::QuickExp(-Ratio(now - m_faded, MEMORY));
    const auto fade = [kept](float& count) { count = count < FORGOTTEN ? 0 : count * kept; };
    std::ranges::for_each(m_pairs, fade);
    fade(m_allPairs);
    fade(m_mostPairs);
    fade(m_silences);
    m_faded = now;
}

std::array<float, 4>
Rhythm::Describe(Nanos due) const
{
    constexpr float DOUBT = 2; // so many pairs say nothing yet
    const float byChance = m_allPairs / (STEPS - FIRST);
    float best = 0;
    float all = 0;
    float allByChance = 0;
    for (const Nanos before : m_recent)
    {
        if (const std::size_t step = StepOf(due - before))
        {
            best = std::max(best, m_pairs[step]);
            all += m_pairs[step];
            allByChance += byChance;
        }
    }
    return {Log((best + DOUBT) / (byChance + DOUBT)),
            Log((all + DOUBT) / (allByChance + DOUBT)),
            Log((m_mostPairs + DOUBT) / (byChance + DOUBT)),
            Log(m_mostPairs / (m_silences + DOUBT))};
}

} // namespace ns3::forecast
