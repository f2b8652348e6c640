// SPDX-License-Identifier: MIT
#ifndef VOTE_RECORD_H
#define VOTE_RECORD_H

#include "ns3/incident.h"
#include "ns3/nanoseconds.h"

#include <deque>
#include <map>

namespace ns3::neural
{

/** Which votes the validators of a chain have cast, and which of them each has got. */
class VoteRecord
{
  public:
    /** A height, and the place of a vote among those that one validator casts about it. */
    using Step = std::pair<uint64_t, uint32_t>;

    /**
     * @param time at which the validator got the vote
     * @param path from the voter to that validator; they are the same if it has cast the vote
     * @param step of the vote
     */
    void TakeVote(Nanos time, Path path, Step step);

    /** Takes the last height that a validator has decided, as one of its heartbeats says. */
    void TakeDecided(Nanos time, uint32_t validator, uint64_t height);

    /** @return whether no validator has voted, as with Raft */
    bool IsEmpty() const;

    /**
     * The votes of a peer are missing if none has come for three blocks and 2 s. They also are if
     * the receiver has waited 3 s for a vote that the peer has cast, which is all that shows while
     * the chain halts. Validators that are behind do not count: those that wait in an earlier step,
     * and those that are catching up.
     * @param path from the peer to the validator that expects its votes
     * @param heard the time up to now in which heartbeats have come on this path without a gap
     */
    bool AreMissing(Path path, TimeSpan heard) const;

    /** @return when the receiver of a path has last got a vote of its sender; 0 if never */
    Nanos LastVoteOn(Path path) const;

  private:
    struct Latest
    {
        Step step;
        Nanos time{};
    };

    struct Validator
    {
        Latest cast;
        std::deque<Nanos> heightStarts; //!< when it has first voted in each of its last heights
        uint64_t decided{0};
        Nanos caughtUpAt{}; //!< when it has last decided a height that others had long left
    };

    std::map<uint32_t, Validator> m_validators;
    std::map<Path, Latest> m_received;
    uint64_t m_highestHeight{0}; //!< that any validator has voted in
};

} // namespace ns3::neural

#endif /* VOTE_RECORD_H */
