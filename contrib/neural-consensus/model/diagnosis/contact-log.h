// SPDX-License-Identifier: MIT
#ifndef CONTACT_LOG_H
#define CONTACT_LOG_H

#include "incident.h"

#include "ns3/peer-arrival.h"

#include <map>
#include <optional>
#include <vector>

namespace ns3::neural
{

/**
 * What all observers know without a classifier: when they ran, and when they heard each other. It
 * keeps only gaps and losses, so it does not grow on a calm network. Takes events in their order.
 */
class ContactLog
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /** A time in which a server neither sent nor handled a heartbeat. */
    struct Absence
    {
        enum class End : uint8_t
        {
            RESUMED,
            RESTARTED,
            UNKNOWN //!< it lasts, or the server had not run before
        };

        TimeSpan span;
        End end{End::UNKNOWN};
    };

    /**
     * @param servers with the ids from 1
     * @param watched paths from each peer to its observers
     * @param period of the heartbeats
     */
    ContactLog(uint32_t servers, const std::set<Path>& watched, Nanos period);

    void TakeStart(Nanos time, uint32_t server);
    void TakeSent(Nanos time, uint32_t server);
    /** A reply also shows that the reverse path works, which counts if that is not watched. */
    void TakeArrival(Nanos time, uint32_t observer, const detection::PeerArrival& arrival);

    uint32_t Servers() const;
    Nanos Period() const;
    /** @return from which length gaps and absences count: three periods, or less if these are long
     */
    Nanos ShortestGap() const;
    /** @return the fastest round trip on the link of a path; 0 before the first */
    Nanos RoundTrip(Path path) const;
    /** @return whether a link has lost three times as many heartbeats as the median path, or that
     * none */
    bool StandsOutByLoss(Path path, TimeSpan span) const;
    /** @return the absences that count, and those that a restart has ended */
    std::vector<Absence> AbsencesOf(uint32_t server, TimeSpan run) const;
    /** @return the gaps of both paths of each watched link */
    std::map<Path, TimeSet> Gaps(TimeSpan run) const;

  private:
    struct Server
    {
        std::optional<Nanos> lastSign;
        std::vector<Absence> absences;
    };

    struct Contact
    {
        bool isWatched{false};
        Nanos lastHeard{};
        TimeSet gaps;
        Nanos lastHeartbeat{};
        TimeSet losses; //!< a period for each lost heartbeat, outside of outages
        std::optional<Nanos> roundTrip;
    };

    void Hear(Contact& contact, Nanos time) const;

    Nanos m_period;
    Nanos m_shortestGap;
    std::vector<Server> m_servers; //!< by id
    std::map<Path, Contact> m_contacts;
};

} // namespace ns3::neural

#endif /* CONTACT_LOG_H */
