// SPDX-License-Identifier: MIT
#ifndef REAL_SYSTEM_H
#define REAL_SYSTEM_H

#include "real-host.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{

/**
 * A consensus system as its adapter describes it, a Python file (doc/real-systems/real-servers.md):
 * the commands that run its parts.
 */
class RealSystem
{
  public:
    /** @return the names of the adapters that come with the project, sorted */
    static std::vector<std::string> Names();

    /**
     * @param name of an adapter that comes with the project, or a file with one
     * @param servers that the cluster has
     * @throws std::invalid_argument where there is no such adapter
     */
    RealSystem(const std::string& name, uint32_t servers);

    /** @return the folder for all that a server writes */
    static std::string DiskOf(uint32_t server);

    /** @return the command for a part of the system, see systems/run.py */
    std::vector<std::string> Command(const std::vector<std::string>& part) const;

    /**
     * Runs a part to its end.
     * @param host where
     * @param part as for Command()
     * @return its last words
     * @throws std::runtime_error with them where it fails
     */
    std::string Run(const RealHost& host, const std::vector<std::string>& part) const;

  private:
    std::string m_adapter;
    uint32_t m_servers;
};

} // namespace ns3

#endif /* REAL_SYSTEM_H */
