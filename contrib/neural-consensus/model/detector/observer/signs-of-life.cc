// SPDX-License-Identifier: MIT
#include "signs-of-life.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/consensus-server.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

void
ListenToSignsOfLife(HeartbeatMonitor& monitor,
                    const std::function<void(const neural::SignOfLife&)>& listener)
{
    using Kind = neural::SignOfLife::Kind;
    const uint32_t server = HostIdOf(monitor.GetNode());
    const auto start = [listener, server](uint32_t, bool isUp) {
        if (isUp) // a server that crashes does not say so
        {
            listener({ToNanos(Simulator::Now()), Kind::STARTED, server});
        }
    };
    const auto send = [listener, server](uint32_t, uint32_t, uint64_t) {
        listener({ToNanos(Simulator::Now()), Kind::SENT, server});
    };
    const auto receive = [listener, server](const detection::PeerArrival& arrival) {
        const bool isHeartbeat = arrival.kind == detection::PeerArrival::Kind::HEARTBEAT;
        listener({ToNanos(Simulator::Now()),
                  isHeartbeat ? Kind::GOT_HEARTBEAT : Kind::GOT_REPLY,
                  server,
                  arrival.peer,
                  arrival.roundTrip,
                  arrival.status.settled});
    };
    monitor.TraceConnectWithoutContext("Liveness", Callback<void, uint32_t, bool>(start));
    monitor.TraceConnectWithoutContext("Tx", Callback<void, uint32_t, uint32_t, uint64_t>(send));
    monitor.TraceConnectWithoutContext("Arrival",
                                       Callback<void, const detection::PeerArrival&>(receive));
    const Ptr<ConsensusServer> replica = ConsensusServer::Of(monitor.GetNode());
    if (!replica)
    {
        return;
    }
    const auto changeMembers = [listener, server](uint32_t, const MembershipChange& change) {
        const Kind kind = change.isRemoved ? Kind::REMOVED_PEER : Kind::ADDED_PEER;
        listener({ToNanos(Simulator::Now()), kind, server, change.member, {}, change.entry});
    };
    const auto seeVote = [listener, server](uint32_t, const SeenVote& vote) {
        listener({ToNanos(Simulator::Now()),
                  Kind::GOT_VOTE,
                  server,
                  vote.voter,
                  {},
                  vote.entry,
                  vote.step});
    };
    replica->TraceConnectWithoutContext("VoteSeen",
                                        Callback<void, uint32_t, const SeenVote&>(seeVote));
    replica->TraceConnectWithoutContext(
        "Membership",
        Callback<void, uint32_t, const MembershipChange&>(changeMembers));
}

neural::Contacts
ContactsOf(const std::vector<Ptr<HeartbeatMonitor>>& monitors)
{
    uint32_t servers = 0;
    std::set<neural::Path> watched;
    for (const Ptr<HeartbeatMonitor>& monitor : monitors)
    {
        const uint32_t observer = HostIdOf(monitor->GetNode());
        servers = std::max(servers, observer);
        for (const uint32_t peer : monitor->GetWatched())
        {
            servers = std::max(servers, peer);
            watched.insert({peer, observer});
        }
    }
    return {servers, watched, ToNanos(monitors.at(0)->GetInterval())};
}

} // namespace ns3
