// SPDX-License-Identifier: MIT
#ifndef PRIVATE_NAMESPACES_H
#define PRIVATE_NAMESPACES_H

#include <string>

namespace ns3
{

/** For the data of real servers: in memory, and this run's alone. */
constexpr const char* PRIVATE_FOLDER = "/dev/shm/neural-consensus";

/**
 * Runs the program again, by unshare(1), where it may make network namespaces without being root,
 * and where all that it starts ends with it. The first process ends with the second; this returns
 * in the second only, which has a PRIVATE_FOLDER, and goes before other programs where the system
 * allows it.
 * @param argv as in main()
 * @throws std::invalid_argument where the system doesn't allow such namespaces
 */
void EnterPrivateNamespaces(char* argv[]);

/** @return what tells this run from others on the machine, in the second process */
std::string NameOfRun();

} // namespace ns3

#endif /* PRIVATE_NAMESPACES_H */
