// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_NUMBERS_H
#define PROTOCOL_NUMBERS_H

#include <cstdint>

/**
 * @file
 * Numbers that IANA has assigned. ns-3's names for them differ between its versions.
 */
namespace ns3::protocol_number
{

// In the header of IP.
constexpr uint8_t TCP = 6;
constexpr uint8_t UDP = 17;

// EtherTypes.
constexpr uint16_t IPV4 = 0x0800;
constexpr uint16_t ARP = 0x0806;
constexpr uint16_t IPV6 = 0x86DD;

} // namespace ns3::protocol_number

#endif /* PROTOCOL_NUMBERS_H */
