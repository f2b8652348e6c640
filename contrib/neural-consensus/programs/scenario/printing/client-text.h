// SPDX-License-Identifier: MIT
#ifndef CLIENT_TEXT_H
#define CLIENT_TEXT_H

#include "programs/scenario/figures/client-figures.h"

#include <map>
#include <ostream>
#include <string>

namespace ns3
{

/** @return a note if one client has fared far worse than most others; otherwise nothing */
std::string NoteOnWorstClient(const std::map<uint32_t, ClientFigures>& clients);

/** Writes clients.csv. */
void WriteClients(std::ostream& out,
                  const std::map<uint32_t, ClientFigures>& clients,
                  const RunSpan& span);

} // namespace ns3

#endif /* CLIENT_TEXT_H */
