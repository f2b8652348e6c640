// SPDX-License-Identifier: MIT
// All times are in seconds.
#include "random-life.h"

#include "model/codec/draws.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <utility>

namespace ns3::stalls
{

namespace
{

using codec::Draws;

constexpr double ENDLESS = std::numeric_limits<double>::infinity();
constexpr double STEP = 0.1; //!< in which the rate of allocation is constant
constexpr double LONGEST_PAUSE = 30;

Nanos
InNanos(double seconds)
{
    return std::chrono::round<Nanos>(std::chrono::duration<double>(seconds));
}

Pause
PauseOf(double start, double length)
{
    return {InNanos(start), InNanos(std::min(length, LONGEST_PAUSE)), {}, {}};
}

/** The logarithm of a factor that wanders around 1 (an Ornstein-Uhlenbeck process). */
struct Wander
{
    double Step(double span, Draws& draws)
    {
        const double kept = std::exp(-span / memory);
        value = kept * value + std::sqrt(1 - kept * kept) * deviation * draws.Normal();
        return value;
    }

    double deviation{0};
    double memory{1};
    double value{0};
};

/** Pauses of one cause: log-normal, and a few far longer. */
struct Lengths
{
    Lengths(double low, double high, Draws& kind)
        : median(kind.Scale(low, high)),
          spread(kind.Scale(0.05, 0.9)),
          outliers(kind.Chance(0.6) ? kind.Scale(1e-3, 0.05) : 0),
          outlier(kind.Scale(2, std::max(3.0, 1.5 / median)))
    {
    }

    double Draw(Draws& draws) const
    {
        const double factor = draws.Chance(outliers) ? outlier * std::exp(0.7 * draws.Normal()) : 1;
        return median * factor * std::exp(spread * draws.Normal());
    }

    double median;
    double spread;   //!< deviation of the logarithm
    double outliers; //!< share
    double outlier;  //!< median factor
};

/** A generational garbage collector, and the program whose garbage it collects. */
class Collector
{
  public:
    explicit Collector(Draws& kind)
        : m_gap(kind.Scale(1.5, 80)),
          m_young(0.005, std::min(2.0, m_gap / 4), kind),
          m_major(0.05, 6, kind),
          m_isConcurrent(kind.Chance(0.6)),
          m_marking(kind.Scale(0.5, 15)),
          m_full(kind.Chance(0.6) ? 1 : kind.Between(0.8, 1)),
          m_fullSpread(kind.Chance(0.5) ? 0 : kind.Scale(0.005, 0.08)),
          m_early(kind.Chance(0.35) ? kind.Scale(0.005, 0.3) : 0),
          m_oldFull(kind.Between(0.35, 0.98)),
          m_oldLive(m_oldFull * kind.Between(0.2, 0.95)),
          m_promoted((m_oldFull - m_oldLive) / kind.Scale(kind.Chance(0.15) ? 1 : 8, 1500)),
          m_chunk(kind.Scale(0.002, 0.03)),
          m_readEvery(kind.Chance(0.7) ? 1 : 2 + kind.Below(9)),
          m_phase(kind.Chance(0.5) ? kind.Scale(100, 8000) : ENDLESS),
          m_phaseSpread(kind.Between(0.3, 1.5))
    {
        const bool isSteady = kind.Chance(0.15);
        m_trend = {isSteady ? 0.02 : kind.Between(0, 0.9), kind.Scale(30, 5000)};
        m_burst = {isSteady ? 0.02 : kind.Scale(0.1, 1.3), kind.Scale(0.2, 10)};
        m_work = {kind.Between(0, 0.6), kind.Scale(10, 3000)};
    }

    /** Lives until `end`; appends its pauses, and readings unless these are null. */
    void Run(double end, Draws& draws, std::vector<Pause>& pauses, std::vector<TimedReading>* read)
    {
        m_old = draws.Between(m_oldLive, m_oldFull);
        double young = 0;
        double limit = m_full;
        for (std::size_t step = 0; m_now < end; ++step)
        {
            ChangePhase(draws);
            const double unevenness = m_trend.Step(STEP, draws) + m_burst.Step(STEP, draws);
            const double allocated = STEP / m_gap * m_load * std::exp(unevenness);
            m_now += STEP * std::min(1.0, (limit - young) / allocated);
            young += allocated;
            if (young >= limit)
            {
                pauses.push_back(CollectYoung(limit, draws));
                young = 0;
                limit = draws.Chance(m_early) ? m_full * draws.Between(0.02, 1)
                                              : m_full * (1 - m_fullSpread * draws.Between(0, 2));
            }
            if (m_now >= m_marked)
            {
                pauses.push_back(Stop(m_major.Draw(draws)));
                m_marked = ENDLESS;
                m_isSwept = true;
            }
            if (read && step % m_readEvery == 0)
            {
                const auto seen = static_cast<float>(m_chunk * std::floor(young / m_chunk));
                read->push_back({InNanos(m_now + draws.Between(0, STEP / 2)),
                                 {seen, static_cast<float>(m_old)}});
            }
        }
    }

  private:
    /** A program has phases with another load, and with more or less that survives. */
    void ChangePhase(Draws& draws)
    {
        if (m_now >= m_phaseEnd)
        {
            const double spread = m_phase == ENDLESS || draws.Chance(0.4) ? 0 : m_phaseSpread;
            m_load = std::min(std::exp(spread * draws.Normal()), m_gap);
            m_survival = std::exp(spread * draws.Normal());
            m_phaseEnd = m_now + draws.Exponential(m_phase) * (spread > 0 ? 0.5 : 1);
        }
    }

    Pause CollectYoung(double young, Draws& draws)
    {
        const double work = m_survival * std::exp(m_work.Step(m_gap, draws));
        double length = work * m_young.Draw(draws);
        m_old = std::min(1.0, m_old + m_promoted * work * draws.Between(0.5, 1.5));
        if (m_old >= m_oldFull && !m_isSwept && m_marked == ENDLESS)
        {
            // A concurrent collector stops the program later, when it has marked the old heap.
            m_marked =
                m_isConcurrent ? m_now + length + m_marking * draws.Between(0.7, 1.3) : ENDLESS;
            length += m_isConcurrent ? 0 : m_major.Draw(draws);
            m_isSwept = !m_isConcurrent;
        }
        if (std::exchange(m_isSwept, false))
        {
            m_old = m_oldLive + (m_oldFull - m_oldLive) * draws.Between(0, 0.2);
        }
        Pause pause = Stop(length);
        pause.youngBefore = static_cast<float>(young);
        pause.oldAfter = static_cast<float>(m_old);
        return pause;
    }

    Pause Stop(double length)
    {
        const Pause pause = PauseOf(m_now, length);
        m_now += std::min(length, LONGEST_PAUSE);
        return pause;
    }

    double m_gap;            //!< between two young collections, under the usual load
    Lengths m_young;         //!< of young collections
    Lengths m_major;         //!< of those of the old heap
    bool m_isConcurrent;     //!< whether it marks the old heap while the program runs
    double m_marking;        //!< time that this takes
    double m_full;           //!< share of the young heap at which it is collected
    double m_fullSpread;     //!< mean share by which a collection comes sooner
    double m_early;          //!< share of collections that come at any time
    double m_oldFull;        //!< share of the old heap at which it is collected
    double m_oldLive;        //!< share that stays
    double m_promoted;       //!< share that a young collection adds
    double m_chunk;          //!< share of the young heap that is handed out at once
    std::size_t m_readEvery; //!< steps between two readings
    double m_phase;          //!< mean length
    double m_phaseSpread;    //!< deviation of the logarithms of its factors
    Wander m_trend;          //!< of the rate of allocation, slowly
    Wander m_burst;          //!< and quickly
    Wander m_work;           //!< of what survives a young collection

    double m_now{0};
    double m_old{0};
    double m_marked{ENDLESS}; //!< when marking ends
    bool m_isSwept{false};    //!< whether the next collection shows an emptier old heap
    double m_phaseEnd{0};
    double m_load{1};     //!< factor of this phase
    double m_survival{1}; //!< likewise
};

void
AddFreezes(double end, Draws& kind, Draws& draws, std::vector<Pause>& pauses)
{
    const double length = kind.Scale(0.1, 6);
    const double cycle = kind.Scale(std::max(5.0, 10 * length), 2000);
    const double spread = kind.Chance(0.3) ? 0 : kind.Scale(0.01, 0.5);
    const double jitter = kind.Chance(0.4) ? 0 : cycle * kind.Scale(1e-4, 0.1);
    for (double at = cycle * draws.Share(); at < end; at += cycle)
    {
        pauses.push_back(
            PauseOf(at + jitter * draws.Share(), length * std::exp(spread * draws.Normal())));
    }
}

/** A process that has used up its quota waits for the rest of the quota's period. */
void
AddThrottling(double end, Draws& kind, Draws& draws, std::vector<Pause>& pauses)
{
    const double period = kind.Chance(0.7) ? 0.1 : kind.Scale(0.1, 1);
    const double gap = kind.Scale(20, 2000);
    const double spell = kind.Scale(0.5, 40);
    const double waiting = kind.Between(0.3, 0.95); // share of a period
    for (double at = draws.Exponential(gap); at < end; at += draws.Exponential(gap))
    {
        for (const double until = at + draws.Exponential(spell); at < until; at += period)
        {
            const double length = period * waiting * draws.Between(0.7, 1);
            pauses.push_back(PauseOf(at + period - length, length));
        }
    }
}

void
AddSurprises(double end, Draws& kind, Draws& draws, std::vector<Pause>& pauses)
{
    const double gap = kind.Scale(60, 20000);
    const Lengths lengths(0.03, 2, kind);
    for (double at = draws.Exponential(gap); at < end; at += draws.Exponential(gap))
    {
        pauses.push_back(PauseOf(at, lengths.Draw(draws)));
    }
}

} // namespace

HostLife
MakeRandomLife(uint64_t kindSeed, uint64_t seed, Nanos length, bool isMeasured)
{
    Draws kind(kindSeed);
    Draws draws(~seed);
    const double end = InSeconds(length);
    std::vector<Pause> pauses;
    std::vector<TimedReading> readings;
    const bool collects = kind.Chance(0.8);
    if (collects)
    {
        Collector(kind).Run(end, draws, pauses, isMeasured ? &readings : nullptr);
    }
    if (kind.Chance(collects ? 0.1 : 0.8))
    {
        AddFreezes(end, kind, draws, pauses);
    }
    if (kind.Chance(collects ? 0.1 : 0.3))
    {
        AddThrottling(end, kind, draws, pauses);
    }
    if (kind.Chance(0.3))
    {
        AddSurprises(end, kind, draws, pauses);
    }
    const auto isTooLate = [length](const Pause& pause) { return pause.start >= length; };
    std::erase_if(pauses, isTooLate);
    std::ranges::stable_sort(pauses,
                             [](const Pause& a, const Pause& b) { return a.start < b.start; });
    std::ranges::stable_sort(readings,
                             [](const auto& a, const auto& b) { return a.time < b.time; });
    return {std::move(pauses), std::move(readings), length};
}

} // namespace ns3::stalls
