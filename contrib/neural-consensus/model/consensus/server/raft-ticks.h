// SPDX-License-Identifier: MIT
#ifndef RAFT_TICKS_H
#define RAFT_TICKS_H

#include <chrono>
#include <cmath>

namespace ns3
{

/**
 * The time of a server that counts its timeouts in ticks, as etcd does: between two ticks it knows
 * no later time than that of the first, and looks at no timeout. Without a period it is the
 * clock's.
 */
class RaftTicks
{
  public:
    using Time = std::chrono::nanoseconds;

    /** @param period of the ticks, 0 for none; @param start of the server, when the first one is */
    void Start(Time period, Time start)
    {
        m_period = period;
        m_start = start;
    }

    /** @return the time of the last tick */
    Time LastTick(Time now) const
    {
        return HasNone() ? now : m_start + (now - m_start) / m_period * m_period;
    }

    /** @return when the server looks at a deadline */
    Time NextTick(Time deadline) const
    {
        if (HasNone() || deadline == Time::max())
        {
            return deadline;
        }
        const Time last = LastTick(deadline);
        return last == deadline ? deadline : last + m_period;
    }

    /**
     * @param random from 0 to below 1: place of a timeout in its range
     * @param range of the timeout
     * @return the place of a whole tick; the last one of the range is none
     */
    double WholeTick(double random, Time range) const
    {
        const auto ticks = HasNone() ? 0.0 : static_cast<double>(range / m_period);
        return ticks > 0 ? std::floor(random * ticks) / ticks : random;
    }

  private:
    bool HasNone() const
    {
        return m_period == Time::zero();
    }

    Time m_period{};
    Time m_start{};
};

} // namespace ns3

#endif /* RAFT_TICKS_H */
