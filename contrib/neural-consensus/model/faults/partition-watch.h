// SPDX-License-Identifier: MIT
#ifndef PARTITION_WATCH_H
#define PARTITION_WATCH_H

#include "fault-log.h"

#include "ns3/event-id.h"
#include "ns3/node-container.h"
#include "ns3/nstime.h"
#include "ns3/object.h"

#include <map>
#include <memory>
#include <vector>

namespace ns3
{

class HostNetwork;
class NetworkPaths;

/**
 * Finds the partitions that no fault has injected: the times in which the network has no path from
 * one server to another (NetworkPaths), as when they are out of range or a relay has crashed. A
 * pair has none while one of its own hosts is down, since that is a crash or a blackout.
 *
 * Attributes: Interval, MinDuration.
 */
class PartitionWatch : public Object
{
  public:
    static TypeId GetTypeId();

    PartitionWatch();
    ~PartitionWatch() override;

    /**
     * @param servers adopted hosts, which the log numbers from 1
     * @param start when to begin
     */
    void Start(const NodeContainer& servers, Time start);

    /**
     * Adds the partitions so far to a log, each as cuts and as a row of faults.csv.
     * @param log of the servers
     * @param ofRelays faults of other nodes, with the node's id as target. A partition that the
     * next look after such a fault finds begins with that fault, and counts as injected.
     */
    void AddTo(faults::FaultLog& log, const std::vector<faults::FaultRecord>& ofRelays = {}) const;

  protected:
    void DoDispose() override;

  private:
    void Look();
    bool IsLong(const faults::Span& span) const;

    Time m_interval;    //!< attribute Interval
    Time m_minDuration; //!< attribute MinDuration
    std::vector<Ptr<HostNetwork>> m_hosts;
    std::unique_ptr<NetworkPaths> m_paths; //!< from the first look on
    std::map<faults::Cut, Nanos> m_open;   //!< since when a direction has no path
    std::vector<faults::CutSpan> m_ended;
    EventId m_next;
};

} // namespace ns3

#endif /* PARTITION_WATCH_H */
