// SPDX-License-Identifier: MIT
// How a Watcher reaches its peers, and what it makes of messages that do not fit its set-up.
#include "watched-peer.h"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <linux/sockios.h>
#include <sstream>
#include <sys/ioctl.h>

namespace hosts
{

namespace
{

constexpr Nanos LOOKUP_PERIOD = std::chrono::seconds(5); //!< of a peer that is silent
constexpr Nanos PATIENCE = std::chrono::seconds(2);      //!< before one reason replaces another
constexpr std::size_t MOST_STRANGERS = 20;               //!< that are reported

std::string
Text(const Endpoint& endpoint)
{
    std::ostringstream text;
    text << endpoint;
    return text.str();
}

} // namespace

/** Asks for the addresses of a silent peer, and takes the answer once it is there. */
void
Watcher::LookUp(Peer& peer, Nanos now)
{
    if (peer.lookup.valid())
    {
        if (peer.lookup.wait_for(Nanos(0)) == std::future_status::ready)
        {
            Connect(peer, peer.lookup.get());
        }
    }
    else if ((peer.suspected || !peer.known) && now - peer.lookedUp >= LOOKUP_PERIOD)
    {
        const auto task = std::make_shared<std::packaged_task<Address::Found()>>(
            [address = peer.address] { return address.Resolve(); });
        peer.lookedUp = now;
        peer.lookup = task->get_future();
        peer.resolver.Post([task] { (*task)(); });
    }
}

/** Without an answer, the addresses stay as they are: it may be the name server that is away. */
void
Watcher::Connect(Peer& peer, const Address::Found& found)
{
    std::vector<Endpoint> wanted = found.endpoints;
    std::vector<std::shared_ptr<Route>> routes;
    for (const auto& route : peer.routes)
    {
        if (found.endpoints.empty())
        {
            wanted.push_back(route->to);
        }
        if (const auto place = std::ranges::find(wanted, route->to);
            place != wanted.end() && !route->fails)
        {
            wanted.erase(place);
            routes.push_back(route);
        }
        else
        {
            route->socket.close();
        }
    }
    std::string trouble = "its name does not resolve: " + found.error;
    for (const Endpoint& to : wanted)
    {
        try
        {
            routes.push_back(std::make_shared<Route>(Route{to, m_ports.Connect(to)}));
            timespec none{};
            ioctl(routes.back()->socket.native_handle(), SIOCGSTAMPNS, &none); // now it keeps time
            Receive(peer, routes.back());
        }
        catch (const boost::system::system_error& error)
        {
            trouble = "no route to " + Text(to) + ": " + error.code().message();
        }
        catch (const std::runtime_error& error)
        {
            trouble = "no route to " + Text(to) + ": " + error.what();
        }
    }
    peer.routes = std::move(routes);
    trouble = peer.routes.empty() ? trouble : "";
    if (std::exchange(peer.trouble, trouble) == trouble)
    {
        return;
    }
    if (!trouble.empty())
    {
        m_warn(peer.address.host + ": " + trouble + "; it is tried again");
    }
    if (peer.suspected && peer.kind != KindOf(peer, Now()))
    {
        Correct(peer, KindOf(peer, Now()));
    }
}

void
Watcher::Receive(Peer& peer, const std::shared_ptr<Route>& route)
{
    const auto take = [this, &peer, route](boost::system::error_code error, std::size_t size) {
        if (!route->socket.is_open() || error == boost::asio::error::operation_aborted)
        {
            return;
        }
        if (error == boost::asio::error::connection_refused)
        {
            TakeRefusal(peer, *route);
        }
        else if (!error)
        {
            Take(peer, *route, size);
        }
        Receive(peer, route);
    };
    route->socket.async_receive(boost::asio::buffer(route->bytes), take);
}

/** What cannot be sent is lost. The error may be that of an earlier message. */
void
Watcher::Transmit(Peer& peer, Route& route, Message message)
{
    message.receiver = peer.tag;
    message.sender = static_cast<uint32_t>(m_tag);
    message.period = std::chrono::duration_cast<std::chrono::microseconds>(m_settings.period);
    boost::system::error_code error;
    route.socket.send(boost::asio::buffer(m_seal.Write(message)), 0, error);
    route.fails = error && error != boost::asio::error::connection_refused;
    if (error && !route.fails)
    {
        TakeRefusal(peer, route);
    }
}

/** The peer's host says that nobody listens there, maybe after the peer was suspected. */
void
Watcher::TakeRefusal(Peer& peer, const Route& route)
{
    const Nanos now = Now();
    if ((!peer.known || &route == peer.routes.front().get()) && now - peer.misfitAt > PATIENCE)
    {
        peer.refused = now;
        peer.misfit.clear();
        if (peer.suspected && peer.kind != "stopped")
        {
            Correct(peer, "stopped");
        }
    }
}

/** The peer speaks, but not so that it counts. */
void
Watcher::TakeMisfit(Peer& peer, const std::string& kind, const std::string& details)
{
    const Nanos now = Now();
    if (peer.misfit == kind || now - peer.misfitAt > PATIENCE)
    {
        peer.misfit = kind;
        peer.details = details;
        peer.misfitAt = now;
        if (peer.suspected && peer.kind != kind)
        {
            Correct(peer, kind);
        }
    }
}

/** Editors and `echo` add a line end to a file, so that is the usual difference. */
void
Watcher::TakeOtherKey(Peer& peer, const Route& route)
{
    if (peer.misfit == "key" && Now() - peer.misfitAt < PATIENCE / 2)
    {
        return;
    }
    const std::string& own = m_settings.key;
    const std::string bare = own.substr(0, own.find_last_not_of("\r\n") + 1);
    const std::array keys{bare, bare + '\n', bare + "\r\n", own + '\n'};
    const bool isNear = std::ranges::any_of(keys, [&route](const std::string& key) {
        return Seal(key).Read(route.bytes.data(), Message::SIZE).has_value();
    });
    TakeMisfit(peer, "key", isNear ? "its key differs by a line end" : "it has another key");
}

/** Reads one message from an address that is no peer's. It gets no answer. */
void
Watcher::HearStranger(Socket& socket)
{
    std::array<uint8_t, 2 * Message::SIZE> bytes{};
    Endpoint from;
    boost::system::error_code none;
    const std::size_t size = socket.receive_from(boost::asio::buffer(bytes), from, 0, none);
    const auto message = m_seal.Read(bytes.data(), size);
    const auto isKnown = [&from](const auto& route) { return route->to == from; };
    if (!message || message->receiver != m_tag)
    {
        return;
    }
    for (const auto& peer : m_peers)
    {
        if (peer->lookup.valid() || std::ranges::any_of(peer->routes, isKnown))
        {
            return; // it may have come before its socket
        }
        if (message->sender == static_cast<uint32_t>(peer->tag))
        {
            TakeMisfit(*peer, "address", "it sends from " + Text(from) + ", not from its address");
            return;
        }
    }
    if (m_strangers.size() < MOST_STRANGERS && m_strangers.insert(from).second)
    {
        m_warn(Text(from) + " sends heartbeats with the right key, and is no address of a peer");
    }
}

} // namespace hosts
