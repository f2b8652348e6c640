// SPDX-License-Identifier: MIT
#ifndef CONTACTS_H
#define CONTACTS_H

#include "delay-level.h"
#include "removals.h"
#include "vote-record.h"

#include "ns3/nanoseconds.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace ns3::neural
{

/** Something that a server or its heartbeat monitor has done. */
struct SignOfLife
{
    enum class Kind : uint8_t
    {
        STARTED,
        SENT,
        GOT_HEARTBEAT,
        GOT_REPLY,
        GOT_VOTE,   //!< of a peer, or its own
        ADDED_PEER, //!< to the members of the cluster
        REMOVED_PEER
    };

    Nanos time{};
    Kind kind{Kind::SENT};
    uint32_t server{0};
    uint32_t peer{0};  //!< that has sent the message, or has joined or left
    Nanos roundTrip{}; //!< of a reply
    uint64_t entry{0}; //!< that a vote or a change is about, or a heartbeat calls settled
    uint32_t step{0};  //!< of a vote, as in VoteRecord::Step
};

/** A time in which a server neither sent nor handled a heartbeat. */
struct Absence
{
    enum class End : uint8_t
    {
        RESUMED,
        RESTARTED,
        UNKNOWN //!< the absence lasts, or the server had not run before
    };

    TimeSpan span;
    End end{End::UNKNOWN};
};

/** What all observers know without a detector: when they ran, and what they heard of each other. */
class Contacts
{
  public:
    /** What the receiver of one path has heard. */
    struct Contact
    {
        bool isWatched{false};
        Nanos lastHeard{};
        Nanos lastGapEnd{};
        Nanos lastGap{}; //!< its length
        Nanos lastHeartbeat{};
        std::optional<Nanos> roundTrip; //!< the fastest one on its link
        std::deque<TimeSpan> losses;    //!< a period for each recent lost heartbeat, but no outages
        DelayLevel roundTrips;          //!< of its link, as both ends measure them
    };

    /**
     * @param servers with the ids from 1
     * @param watched paths from each peer to its observers
     * @param period of the heartbeats
     */
    Contacts(uint32_t servers, const std::set<Path>& watched, Nanos period);

    /** Takes the signs of all servers in the order of their times. */
    void Take(const SignOfLife& sign);

    uint32_t Servers() const;
    Nanos Period() const;
    /** @return from which length gaps and absences count: three periods, or fewer long ones */
    Nanos ShortestGap() const;
    /** @return how long a change may take to show on all paths: a second, and five periods */
    Nanos SettlingTime() const;

    /** @return 0 before the first one */
    Nanos LastSign(uint32_t server) const;
    /** @return the absences that have ended; a restart ends one of any length */
    const std::vector<Absence>& AbsencesOf(uint32_t server) const;
    /** @return the end of the server's last absence that was more than a brief pause */
    Nanos BackSince(uint32_t server) const;

    /** @return the servers that it watches, or that watch it */
    const std::vector<uint32_t>& PeersOf(uint32_t server) const;

    /** @return both paths of each watched link */
    const std::map<Path, Contact>& Paths() const;
    /** @return whether a link has lost at least three times as many heartbeats as the median path
     */
    bool StandsOutByLoss(Path path, Nanos since) const;

    const Removals& GetRemovals() const;
    const VoteRecord& GetVotes() const;

  private:
    struct Server
    {
        std::optional<Nanos> lastSign;
        std::vector<Absence> absences;
        Nanos backSince{};
        std::vector<uint32_t> peers;
    };

    void TakeOfMonitor(const SignOfLife& sign);
    void NoteRunning(const SignOfLife& sign);
    void NoteHeartbeat(Contact& contact, Nanos time) const;
    void Hear(Contact& contact, Nanos time) const;

    Nanos m_period;
    Nanos m_shortestGap;
    std::vector<Server> m_servers; //!< by id
    std::map<Path, Contact> m_contacts;
    Removals m_removals;
    VoteRecord m_votes;
};

} // namespace ns3::neural

#endif /* CONTACTS_H */
