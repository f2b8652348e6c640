#ifndef DELAY_ALARM_H
#define DELAY_ALARM_H

#include "running-statistics.h"

#include "ns3/peer-arrival.h"

#include <array>
#include <cstddef>
#include <vector>

namespace ns3::neural
{

/**
 * How far one measure goes among healthy peers: the largest value of twenty minutes. What lasts for
 * long is a peer that has changed, and does not count.
 */
class UsualPeak
{
  public:
    using Nanos = detection::Nanos;

    /**
     * @param peers how many there are
     * @param longest for how long a peer may go beyond the largest without having changed
     */
    UsualPeak(std::size_t peers, Nanos longest);

    /**
     * Takes a value of a peer.
     * @return by how much it is beyond the largest; 0 where it is not
     */
    float Take(std::size_t peer, Nanos now, float value);

    /** What a peer does at the moment counts for nothing, however soon it is over. */
    void Ignore(std::size_t peer);

  private:
    /** Values of a peer that are beyond the largest, one after the other. */
    struct Rise
    {
        bool isOn{false};
        bool counts{false};
        Nanos since{};
        float peak{0};
    };

    Nanos m_longest;
    SlidingMaximum m_largest;
    std::vector<Rise> m_rises;
};

/**
 * Notices peers that have suddenly become slow: with the first message that is late, by how far it
 * is out (DelayCusum::Octaves()) beyond what is usual for the peers of this observer. Where single
 * answers are often late, it takes six in a row, by the least late of them. A heartbeat raises the
 * alarm until answers come, of which one of the next two has to be late as well: the first may have
 * been under way before.
 *
 * Pure: time comes with the calls, on the observer's clock.
 */
class DelayAlarm
{
  public:
    using Nanos = detection::Nanos;

    /** @param peers how many there are */
    explicit DelayAlarm(std::size_t peers);

    /** Forgets everything; the observation begins now. */
    void Start(Nanos now);

    /**
     * Takes an answer of a peer.
     * @param peer which one
     * @param now when it arrived
     * @param excess how far answers are out, in octaves of deviations
     * @param deviations how late this one is, in standard deviations; 0 or less where it is not
     */
    void TakeAnswer(std::size_t peer, Nanos now, float excess, float deviations);

    /** Takes a heartbeat likewise. */
    void TakeHeartbeat(std::size_t peer, Nanos now, float excess);

    /** @return whether the peer is slow */
    bool IsRaised(std::size_t peer, Nanos now) const;

  private:
    static constexpr std::size_t IN_A_ROW = 6; //!< answers

    struct Peer
    {
        std::array<float, IN_A_ROW> deviations{}; //!< of the last answers
        std::size_t answers{0};
        bool isRaised{false};
        int awaited{0}; //!< answers that may still confirm what a heartbeat said
        Nanos since{};
        bool isHeartbeatFar{false}; //!< the last one
    };

    bool IsReady(Nanos now) const;
    float Margin(Nanos now, float settled) const;

    Nanos m_begun{};
    UsualPeak m_answers;
    UsualPeak m_rows;
    UsualPeak m_heartbeats;
    std::vector<Peer> m_peers;
};

} // namespace ns3::neural

#endif /* DELAY_ALARM_H */
