// SPDX-License-Identifier: MIT
#ifndef TRANSPORT_ADDRESSES_H
#define TRANSPORT_ADDRESSES_H

#include "colocated-ids.h"
#include "message-transport.h"
#include "node-addresses.h"

/**
 * @file
 * Between the ids that a transport is given and the addresses of its sockets.
 */
namespace ns3
{

/** @return the port on which a transport listens */
inline uint16_t
ListeningPort(const MessageTransport::Setup& setup)
{
    return colocated::PortOf(colocated::IdOf(0, setup.slot), setup.port);
}

/** @return where a server or client listens */
inline Address
SocketAddressOf(const MessageTransport::Setup& setup, uint32_t id)
{
    return setup.network->SocketAddressOf(colocated::HostOf(id), colocated::PortOf(id, setup.port));
}

/** @return the server or client that sends from an address, 0 if it is no host's */
inline uint32_t
SenderAt(const MessageTransport::Setup& setup, const Address& source)
{
    const uint32_t host = setup.network->HostAt(source);
    return host == 0 ? 0 : colocated::IdOf(host, colocated::SlotOf(PortOf(source), setup.port));
}

} // namespace ns3

#endif /* TRANSPORT_ADDRESSES_H */
