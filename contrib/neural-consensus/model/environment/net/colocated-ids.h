// SPDX-License-Identifier: MIT
#ifndef COLOCATED_IDS_H
#define COLOCATED_IDS_H

#include <cstdint>

/**
 * @file
 * The ids and ports of clients that share their node with a server or another client. Each takes a
 * slot of its host, from 1 on. Its source port tells the slot, so servers need no list of them.
 */
namespace ns3::colocated
{

constexpr uint32_t SLOTS = 50;          //!< of a host, beside slot 0: the host itself
constexpr uint32_t ID_STEP = 100000;    //!< client 100003 has slot 1 of host 3
constexpr uint16_t PORT_BASE = 40000;   //!< below ns-3's ephemeral ports
constexpr uint16_t PORTS_OF_SLOT = 100; //!< one to listen on, the others for its connections

constexpr uint32_t
IdOf(uint32_t host, uint32_t slot)
{
    return host + slot * ID_STEP;
}

constexpr uint32_t
HostOf(uint32_t id)
{
    return id % ID_STEP;
}

/** @return the port on which a server or client listens, where hosts listen on `usual` */
constexpr uint16_t
PortOf(uint32_t id, uint16_t usual)
{
    return id < ID_STEP ? usual : PORT_BASE + id / ID_STEP * PORTS_OF_SLOT;
}

/** @return the slot that sends from a port, where hosts listen on `usual` */
constexpr uint32_t
SlotOf(uint16_t port, uint16_t usual)
{
    const uint32_t slot = port < PORT_BASE ? 0 : (port - PORT_BASE) / PORTS_OF_SLOT;
    return port != usual && slot <= SLOTS ? slot : 0;
}

} // namespace ns3::colocated

#endif /* COLOCATED_IDS_H */
