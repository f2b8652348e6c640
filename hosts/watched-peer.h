// SPDX-License-Identifier: MIT
#ifndef HOSTS_WATCHED_PEER_H
#define HOSTS_WATCHED_PEER_H

#include "watcher.h"

#include <array>
#include <string>
#include <utility>

namespace hosts
{

/** What a Watcher knows of a peer. */
struct Watcher::Peer
{
    Peer(boost::asio::io_context& context,
         WatcherSettings::Peer of,
         boost::asio::ip::udp::socket connected)
        : host(std::move(of)),
          session(Session::Draw()),
          socket(std::move(connected)),
          deadline(context)
    {
    }

    WatcherSettings::Peer host;
    uint64_t tag{0}; //!< for its name
    Session session;
    PeerClock clock;
    hd_peer* detector{nullptr};
    boost::asio::ip::udp::socket socket;
    std::array<uint8_t, 2 * Message::SIZE> bytes{};
    boost::asio::steady_timer deadline; //!< looks whether it is to be suspected
    bool waits{false};                  //!< whether that runs
    bool known{false};                  //!< whether it has ever been heard
    bool misnames{false};               //!< whether it has called this host by another name
    bool suspected{false};
    std::string kind;  //!< as which it is suspected
    Nanos since{};     //!< it is suspected
    Nanos heard{};     //!< its latest heartbeat; at first, when the watch began
    Nanos refused{};   //!< when its host last said that nobody listens
    Nanos roundTrip{}; //!< the latest one
    int64_t sent{0};   //!< of its latest heartbeat, as recorded
    uint64_t heartbeats{0};
    uint64_t missed{0};
};

} // namespace hosts

#endif /* HOSTS_WATCHED_PEER_H */
