// SPDX-License-Identifier: MIT
#ifndef REMOVALS_H
#define REMOVALS_H

#include "ns3/incident.h"
#include "ns3/nanoseconds.h"

#include <map>
#include <vector>

namespace ns3::neural
{

/** When the operator has had servers out of the cluster. One that has never joined is not out. */
class Removals
{
  public:
    /**
     * Takes a committed change. Each member reports it, and the first report counts.
     * @param time of the report
     * @param entry of the log that has the change
     * @param server that has joined or left
     * @param isRemoved whether it has left
     */
    void Take(Nanos time, uint64_t entry, uint32_t server, bool isRemoved);

    bool IsRemoved(uint32_t server) const;

    /** @return when the server has last been added again; 0 if it never was, and Nanos::max() if it
     * is out */
    Nanos MemberSince(uint32_t server) const;

    /** @return from each removal until the server was added again, or else until Nanos::max() */
    std::vector<TimeSpan> SpansOf(uint32_t server) const;

  private:
    struct Server
    {
        uint64_t entry{0}; //!< of its latest change
        std::vector<TimeSpan> spans;
    };

    std::map<uint32_t, Server> m_servers;
};

} // namespace ns3::neural

#endif /* REMOVALS_H */
