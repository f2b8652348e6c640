// SPDX-License-Identifier: MIT
#ifndef HOSTS_ADDRESSES_H
#define HOSTS_ADDRESSES_H

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <string>
#include <vector>

namespace hosts
{

using Endpoint = boost::asio::ip::udp::endpoint;
using Socket = boost::asio::ip::udp::socket;

/** A host as its user names it. */
struct Address
{
    /** @throws std::invalid_argument unless it is HOST, HOST:PORT or [HOST]:PORT */
    explicit Address(const std::string& text);

    /** What a name server says. */
    struct Found
    {
        std::vector<Endpoint> endpoints;
        std::string error; //!< why there are none
    };

    /** May take seconds. */
    Found Resolve() const;

    std::string host;
    std::string port{"9700"};
};

/** The places at which this process sends and receives: one for IPv4, one for IPv6, or both. */
class Ports
{
  public:
    /**
     * @param context that runs the sockets
     * @param listen an address of this host; `[::]` stands for all of both kinds
     * @throws std::runtime_error where it is not this host's, or another process has the port
     */
    Ports(boost::asio::io_context& context, const Address& listen);

    /**
     * @return a socket that takes only what comes from there and looks like a message
     * @throws std::runtime_error where no route leads there
     */
    Socket Connect(const Endpoint& to) const;

    /** @return the sockets that take such messages from anywhere else, without waiting */
    std::vector<Socket>& Strangers();

  private:
    Socket Open(const Endpoint& at, bool isShared) const;

    boost::asio::io_context& m_context;
    std::vector<Socket> m_strangers;
};

} // namespace hosts

#endif /* HOSTS_ADDRESSES_H */
