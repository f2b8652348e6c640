// SPDX-License-Identifier: MIT
#ifndef SCOREBOARD_H
#define SCOREBOARD_H

#include "raft-types.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::raft
{

/** The entries after index `begin` up to index `end`, or the bytes of a snapshot between them. */
struct Range
{
    uint64_t begin{0};
    uint64_t end{0}; //!< above `begin`, except for an empty snapshot
};

/**
 * The messages with entries or with chunks of a snapshot that one follower has not acknowledged,
 * and which of them are lost.
 *
 * Each message has a round of its own, which its answer repeats, as with QUIC's packet numbers
 * (RFC 9002). A message is lost if the follower lacked it when it answered a later one, and it has
 * not arrived within the reorder window since (RACK, RFC 8985). That window is learned from the
 * messages that were only late. No timeout is needed, since heartbeats keep asking.
 */
class Scoreboard
{
  public:
    /** Forgets all messages, but not the reorder window. */
    void Clear();

    /** Takes note of a message whose range follows that of the last one. */
    void Add(Range range, uint64_t bytes, uint64_t round, TimePoint now);

    /**
     * Takes note of an answer which shows that the follower has everything up to a position.
     * @param round of the message that is answered
     * @param reached that position
     * @param now when the answer arrived
     */
    void NoteArrival(uint64_t round, uint64_t reached, TimePoint now);

    /** As NoteArrival(), if the follower also says that it lacks what follows `reached`. */
    void NoteGap(uint64_t round, uint64_t reached, TimePoint now);

    /**
     * Declares the messages lost that have been missing for the reorder window.
     * @param now the time
     * @param longest limit of the reorder window
     * @return their bytes
     */
    uint64_t DeclareLosses(TimePoint now, Duration longest);

    /** @return the first message that is lost and has not been sent again */
    std::optional<Range> FindLost() const;

    /** Takes note that the message of FindLost() is sent again, in a new round. */
    void Resend(uint64_t round);

    /**
     * Forgets everything up to a position.
     * @return bytes of the messages that this completes
     */
    uint64_t Acknowledge(uint64_t position);

    /** @return whether the first unacknowledged message begins at or before a position */
    bool Covers(uint64_t position) const;
    /** @return when the oldest unacknowledged message was first sent, if there is one */
    std::optional<TimePoint> GetOldest() const;

    /** Messages and their bytes. */
    struct Amount
    {
        uint64_t messages{0};
        uint64_t bytes{0};
    };

    /** @return what is neither answered nor lost */
    Amount GetInFlight() const;
    /** @return what is not acknowledged */
    Amount GetOutstanding() const;

  private:
    enum class State : uint8_t
    {
        IN_FLIGHT, //!< on its way, or waiting for the follower's disk
        MISSING,   //!< overtaken, and still within the reorder window
        LOST,      //!< to be sent again
        EARLY      //!< waits at the follower for an earlier message
    };

    struct Sent
    {
        Range range;
        uint64_t bytes{0};
        uint64_t round{0}; //!< of its last transmission
        TimePoint firstSentAt{};
        TimePoint missingSince{}; //!< MISSING, LOST
        State state{State::IN_FLIGHT};
    };

    void Count(const Sent& sent, int sign);
    void SetState(Sent& sent, State state);

    std::vector<Sent> m_sent;       //!< by position, without gaps
    Amount m_inFlight;              //!< IN_FLIGHT and MISSING
    Amount m_outstanding;           //!< all
    uint64_t m_troubled{0};         //!< messages that are MISSING or LOST
    std::optional<Sent> m_replaced; //!< the last transmission that was repeated
    uint64_t m_answeredRound{0};    //!< highest so far
    Duration m_reorderWindow{};
};

} // namespace ns3::raft

#endif /* SCOREBOARD_H */
