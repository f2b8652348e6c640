#ifndef SILENCE_WATCH_H
#define SILENCE_WATCH_H

#include "silence-history.h"

#include <optional>

namespace ns3::neural
{

/**
 * For how long peers have given no sign of life to an observer: since a message of theirs, or since
 * others say that they heard them. Pure: time comes with the calls, on the observer's clock.
 */
class SilenceWatch
{
  public:
    using Nanos = detection::Nanos;

    /**
     * @param peers how many there are
     * @param interval their heartbeat period
     */
    SilenceWatch(std::size_t peers, Nanos interval);

    /** Forgets everything; the observation begins now, and all peers live. */
    void Start(Nanos now);

    /**
     * A peer gives a sign of life.
     * @param peer which one
     * @param alive when it lived for sure, at most `now`
     * @param now when this is known
     * @return the silence that this ends; nothing where later signs were known
     */
    std::optional<Silence> Hear(std::size_t peer, Nanos alive, Nanos now);

    /** @return its latest sign of life */
    Nanos LastSign(std::size_t peer) const;

    /** @return what to compare its silence with */
    const SilenceScales& ScalesOf(std::size_t peer) const;

    /** @return since when it observes */
    Nanos Begun() const;

  private:
    struct Peer
    {
        Nanos last{};
        Nanos scaled{}; //!< when `scales` was made
        SilenceScales scales{};
    };

    Nanos m_interval;
    Nanos m_begun{};
    SilenceHistory m_history;
    std::vector<Peer> m_peers;
};

} // namespace ns3::neural

#endif /* SILENCE_WATCH_H */
