#ifndef FAULT_HOST_H
#define FAULT_HOST_H

#include "ns3/host-vitals.h"
#include "ns3/netem-parameters.h"
#include "ns3/node.h"
#include "ns3/nstime.h"
#include "ns3/ptr.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace ns3
{

class ConsensusServer;
class MessageInterceptor;

/**
 * One host as the fault injector handles it: applies faults that may overlap. Each fault has a key
 * of its own and takes back exactly what it added; what is in force is always the sum of those that
 * are still there. Delays add up, factors multiply, losses are independent of each other, and a
 * process runs once no crash holds it down.
 */
class FaultHost
{
  public:
    /** Identifies a fault. */
    using Key = std::size_t;

    /**
     * @param node a server's host, with a HostNetwork
     * @param hostIds of all servers; faults name a server by its place here, from 1
     */
    explicit FaultHost(Ptr<Node> node, std::vector<uint32_t> hostIds = {});

    /** @return the consensus server on this host, null if there is none */
    Ptr<ConsensusServer> GetServer() const;

    /** @return whether no crash holds the host's processes down, and its server was not stopped */
    bool IsUp() const;

    /** @return whether the machine is silent */
    bool IsHostDown() const;

    /**
     * Brings the processes down, with `host` the machine as well. The network goes first, so that
     * nothing of the dying machine (FIN, RST, ICMP) leaves it.
     */
    void Crash(Key key, bool host);

    /** Takes a crash back; with the last one all starts again, in the opposite order. */
    void Restart(Key key);

    /** Silences the machine, while its processes live on. */
    void Isolate(Key key);
    void ClearIsolate(Key key);

    void Slow(Key key, double factor, Time schedulingLatency);
    void ClearSlow(Key key);
    void Pause(Time span);

    /**
     * @param key of the fault
     * @param gauge of what it uses up
     * @param consumed yields the share that it holds by now of what is free on a healthy host
     */
    void Consume(Key key, HostGauge gauge, std::function<double()> consumed);
    void ClearConsume(Key key);

    /** The host's NIC counts such a share of all frames as spoilt. What is lost is Impair()'s. */
    void SpoilFrames(Key key, double share);
    void ClearSpoilFrames(Key key);

    void SlowDisk(Key key, double factor);
    void ClearSlowDisk(Key key);
    /** Also holds after a crash and a restart meanwhile. */
    void StallDisk(Time span);

    /** Impairs what is sent to the hosts in `to`, or to all where it is empty. */
    void Impair(Key key, const std::vector<uint32_t>& to, const NetemParameters& parameters);
    void ClearImpair(Key key);

    /** @return whether it was not cut before */
    bool Cut(uint32_t to);
    /** @return whether it is not cut any more */
    bool Mend(uint32_t to);

    void Skew(Key key, Time offset, double driftPpm);
    void ClearSkew(Key key);

    void Intercept(Key key, std::shared_ptr<MessageInterceptor> interceptor);
    void ClearIntercept(Key key);

    /** @return how long the oldest write that is not finished has taken by now, 0 without one */
    Time OldestWrite() const;
    /** @return latency that a slow disk adds to a write in the median */
    Time DiskLatency(double factor) const;
    /** @return delay that a slow processor adds to a piece of work in the mean */
    Time CpuLatency(double factor, Time schedulingLatency) const;

  private:
    struct Impairment
    {
        std::vector<uint32_t> to;
        NetemParameters parameters;
    };

    struct Skewing
    {
        Time offset;
        double driftPpm;
    };

    struct Consumption
    {
        HostGauge gauge;
        std::function<double()> share;
    };

    struct Slowness
    {
        double factor;
        Time latency;
    };

    uint32_t HostIdAt(uint32_t place) const;
    void ApplySilence();
    void ApplySlow();
    void ApplySlowDisk();
    void ApplyImpairments(const std::vector<uint32_t>& touched);
    void ApplyIntercept();
    void ApplyConsumption(HostGauge gauge);
    void ApplySpoiltFrames();

    Ptr<Node> m_node;
    std::vector<uint32_t> m_hostIds; //!< empty where places are ids
    std::map<Key, bool> m_crashes;   //!< whether each is of the host
    std::set<Key> m_isolations;
    std::map<Key, Slowness> m_slow;
    std::map<Key, Consumption> m_consumption;
    std::map<Key, double> m_spoiltFrames;
    std::map<Key, double> m_slowDisk;
    Time m_diskStalledUntil;
    std::map<Key, Impairment> m_impairments;
    std::map<uint32_t, uint32_t> m_cuts; //!< by receiver, how many faults cut it
    std::map<Key, Skewing> m_skews;
    std::map<Key, std::shared_ptr<MessageInterceptor>> m_interceptors;
};

} // namespace ns3

#endif /* FAULT_HOST_H */
