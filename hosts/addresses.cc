// SPDX-License-Identifier: MIT
#include "addresses.h"

#include "message.h"

#include <algorithm>
#include <array>
#include <boost/asio/ip/v6_only.hpp>
#include <linux/filter.h>
#include <stdexcept>
#include <sys/socket.h>

namespace hosts
{

using boost::asio::ip::udp;

Address::Address(const std::string& text)
    : host(text)
{
    const std::size_t end = text.find(']');
    const std::size_t colon = text.rfind(':');
    if (end != std::string::npos && text.front() == '[')
    {
        host = text.substr(1, end - 1);
        port = end + 1 < text.size() ? text.substr(end + 2) : port;
    }
    else if (colon != std::string::npos && text.find(':') == colon)
    {
        host = text.substr(0, colon);
        port = text.substr(colon + 1);
    }
    const bool isNumber = port.find_first_not_of("0123456789") == std::string::npos;
    if (host.empty() || host.find_first_of(" ,\"") != std::string::npos || port.empty() ||
        (isNumber && (port.size() > 5 || std::stoi(port) > 65535)))
    {
        throw std::invalid_argument("'" + text + "': expected HOST, HOST:PORT or [ADDRESS]:PORT");
    }
}

Address::Found
Address::Resolve() const
{
    constexpr std::size_t MOST = 8;
    boost::asio::io_context own;
    boost::system::error_code error;
    Found found;
    for (const auto& entry : udp::resolver(own).resolve(host, port, udp::resolver::flags(), error))
    {
        auto& all = found.endpoints;
        if (all.size() < MOST && !std::ranges::contains(all, entry.endpoint()))
        {
            all.push_back(entry.endpoint());
        }
    }
    found.error = error ? error.message() : "";
    return found;
}

Ports::Ports(boost::asio::io_context& context, const Address& listen)
    : m_context(context)
{
    Address::Found found = listen.Resolve();
    std::vector<Endpoint>& places = found.endpoints;
    if (!places.empty() && places[0].address().is_v6() && places[0].address().is_unspecified())
    {
        places.emplace_back(udp::v4(), places[0].port());
    }
    for (const Endpoint& at : places)
    {
        const auto isAlike = [&at](const Socket& each) {
            return each.local_endpoint().protocol() == at.protocol();
        };
        try
        {
            if (std::ranges::none_of(m_strangers, isAlike))
            {
                Open(at, false); // fails if any process has the port, even one that would share it
                m_strangers.push_back(Open(at, true));
                m_strangers.back().set_option(Socket::receive_buffer_size(1)); // as small as may be
            }
        }
        catch (const boost::system::system_error& error)
        {
            found.error = error.code().message();
            if (error.code() == boost::asio::error::address_in_use)
            {
                found.error += ", maybe by another watch-hosts";
                m_strangers.clear();
                break;
            }
        }
    }
    if (m_strangers.empty())
    {
        throw std::runtime_error("cannot listen at " + listen.host + ", port " + listen.port +
                                 ": " + found.error);
    }
}

Socket
Ports::Open(const Endpoint& at, bool isShared) const
{
    using ReusePort = boost::asio::detail::socket_option::boolean<SOL_SOCKET, SO_REUSEPORT>;
    // The kernel drops what does not begin like a message, behind UDP's header of 8 bytes.
    std::array<sock_filter, 4> steps{{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 8),
                                      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, Message::MAGIC, 1, 0),
                                      BPF_STMT(BPF_RET | BPF_K, 0),
                                      BPF_STMT(BPF_RET | BPF_K, 0xffff)}};
    const sock_fprog program{steps.size(), steps.data()};
    Socket socket(m_context, at.protocol());
    setsockopt(socket.native_handle(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
    socket.set_option(ReusePort(isShared));
    if (at.address().is_v6())
    {
        socket.set_option(boost::asio::ip::v6_only(true));
    }
    socket.non_blocking(true);
    socket.bind(at);
    return socket;
}

Socket
Ports::Connect(const Endpoint& to) const
{
    for (const Socket& stranger : m_strangers)
    {
        if (stranger.local_endpoint().protocol() == to.protocol())
        {
            Socket socket = Open(stranger.local_endpoint(), true);
            socket.connect(to);
            return socket;
        }
    }
    throw std::runtime_error(std::string("this host does not listen on ") +
                             (to.address().is_v6() ? "IPv6" : "IPv4"));
}

std::vector<Socket>&
Ports::Strangers()
{
    return m_strangers;
}

} // namespace hosts
