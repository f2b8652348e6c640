#ifndef FAULT_SITE_H
#define FAULT_SITE_H

#include "fault-host.h"
#include "fault-log.h"

#include "ns3/node-container.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace ns3::faults
{

/**
 * The servers that faults break, and the log of it. Whatever several kinds do to a server or a
 * link, and write down in the same words, goes through here.
 */
class FaultSite
{
  public:
    /** What a site tells of; each may be empty. */
    struct Listener
    {
        std::function<void(const FaultRecord&)> started;
        std::function<void(const FaultRecord&)> ended;
        /** A fault has taken a server down, after which everything on it begins afresh. */
        std::function<void(std::size_t key, uint32_t node)> crashed;
    };

    explicit FaultSite(Listener listener);

    /** @param servers faults and the log number them from 1; in place of earlier ones */
    void SetServers(const NodeContainer& servers);

    /** Logs the stop of each server application that has been installed since the last call. */
    void WatchStops();

    /** Lets go of the servers; the log stays. */
    void Dispose();

    /** @return the number of servers */
    uint32_t Size() const;
    /** @param id of 1..Size() */
    FaultHost& Host(uint32_t id) const;
    /** @return the id that each server has in messages, which is its number in most clusters */
    const std::vector<uint32_t>& HostIds() const;
    /** @return the servers that no crash holds down, in order */
    std::vector<uint32_t> Live() const;

    /** @return simulated time */
    static Nanos Now();

    /** @return what was broken so far; spans that are still open have no end */
    FaultLog& Log();
    const FaultLog& Log() const;

    /** Opens a row of faults.csv, from now on. @return its index in the log's faults */
    std::size_t OpenRecord(FaultRecord record);
    void CloseRecord(std::size_t record);

    /**
     * Takes a server down.
     * @param key of the fault
     * @param node its id
     * @param host whether the machine falls silent, too
     * @param cause the degradation that ends so, if one does
     */
    void Crash(std::size_t key, uint32_t node, bool host, std::optional<std::size_t> cause = {});
    /** Takes back what Crash() did with this key. */
    void Restart(std::size_t key, uint32_t node);

    /** Cuts these directions, or mends them; one that several faults cut takes all of them to mend.
     */
    void SetCut(const std::vector<Cut>& ways, bool cut);

    /** Takes back what a fault does to what servers send to each other. */
    void ClearImpair(std::size_t key);

  private:
    void LogLiveness(uint32_t node, std::optional<std::size_t> cause);
    void LogStop(uint32_t node);
    void LogWrite(uint32_t node, Time took);

    Listener m_listener;
    std::vector<uint32_t> m_hostIds;
    std::vector<std::unique_ptr<FaultHost>> m_hosts; //!< by server id - 1
    std::map<uint32_t, std::size_t> m_openDown;      //!< by server, index in the log's downs
    std::set<uint32_t> m_watched;                    //!< servers whose stop is logged
    std::size_t m_endedPauses{0};                    //!< at the front of the log's
    std::map<Cut, std::size_t> m_openCut;            //!< index in the log's cuts
    FaultLog m_log;
};

/** @return the directions between a server and all others that are lost; see CutDirection */
std::vector<Cut> CutsAround(uint32_t node, CutDirection direction, uint32_t servers);

} // namespace ns3::faults

#endif /* FAULT_SITE_H */
