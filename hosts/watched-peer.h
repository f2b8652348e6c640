// SPDX-License-Identifier: MIT
#ifndef HOSTS_WATCHED_PEER_H
#define HOSTS_WATCHED_PEER_H

#include "peer-clock.h"
#include "session.h"
#include "watcher.h"
#include "worker.h"

#include <array>
#include <future>
#include <string>
#include <utility>

namespace hosts
{

/** One address of a peer. Its socket is connected, so the kernel tells when nobody listens. */
struct Watcher::Route
{
    Endpoint to;
    Socket socket;
    std::array<uint8_t, 2 * Message::SIZE> bytes{};
    bool fails{false}; //!< to send, as when this host has another address now
};

/** What a Watcher knows of a peer. */
struct Watcher::Peer
{
    Peer(boost::asio::io_context& context, Address of)
        : address(std::move(of)),
          session(Session::Draw()),
          deadline(context)
    {
    }

    Address address;
    uint32_t id{0};  //!< in the recording
    uint64_t tag{0}; //!< for its name
    Nanos period{};  //!< of its heartbeats
    Session session;
    PeerClock clock;
    hd_peer* detector{nullptr};

    std::vector<std::shared_ptr<Route>> routes; //!< the first one brought its latest heartbeat
    std::string trouble;                        //!< why there is none
    Worker resolver{std::chrono::seconds(0)};
    std::future<Address::Found> lookup; //!< that is under way
    Nanos lookedUp{};                   //!< when the latest one began

    boost::asio::steady_timer deadline; //!< looks whether it is to be suspected
    bool waits{false};                  //!< whether that runs
    bool known{false};                  //!< whether it has ever been heard
    bool misnames{false};               //!< whether it has called this host by another name
    bool suspected{false};
    std::string kind;    //!< as which it is suspected
    std::string misfit;  //!< the kind that its messages last showed: "key" or "address"
    std::string details; //!< of that, for people
    Nanos misfitAt{};    //!< when they did
    Nanos since{};       //!< it is suspected
    Nanos heard{};       //!< its latest heartbeat; at first, when the watch began
    Nanos refused{};     //!< when its host last said that nobody listens
    Nanos roundTrip{};   //!< the latest one
    int64_t sent{0};     //!< of its latest heartbeat, in microseconds
    uint64_t heartbeats{0};
    uint64_t missed{0};
};

} // namespace hosts

#endif /* HOSTS_WATCHED_PEER_H */
