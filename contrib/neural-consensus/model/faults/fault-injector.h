#ifndef FAULT_INJECTOR_H
#define FAULT_INJECTOR_H

#include "fault-log.h"
#include "fault-spec.h"

#include "ns3/node-container.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"
#include "ns3/traced-callback.h"

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

namespace faults
{
class FaultSite;
} // namespace faults

/**
 * Breaks hosts and links as a fault plan says, and keeps a log of what it did. When each fault
 * begins and ends, and at which server, is decided here; what it does is a matter of its kind.
 *
 * Usage: by FaultInjectorHelper, and after the run GetLog(). Plans and the log number the
 * servers from 1, in the order of their container. Each HostProcess on them is taken down,
 * restarted and intercepted. Targets by role are resolved when a fault starts. A fault at the
 * leader waits until there is one, and its duration counts from then. A server that is stopped is
 * logged as a crashed process.
 *
 * Faults may overlap, on one host too: each takes back only its own part. A crash of another cause
 * ends a degradation, for the restarted process begins with a fresh heap and the host with a fresh
 * device.
 *
 * What a fault draws at random comes from a stream of its own, in the order of the plan, so that a
 * fault's times depend neither on other faults nor on the traffic. Only a byzantine server's choice
 * of messages to deviate in is drawn message by message.
 *
 * Attributes: StartJitter, TimeCompression, Voters. Traces: FaultStart, FaultEnd.
 */
class FaultInjector : public Object
{
  public:
    static TypeId GetTypeId();

    FaultInjector();
    ~FaultInjector() override;

    /** @param servers nodes with IP addresses; before SetPlan() */
    void SetServers(const NodeContainer& servers);

    /**
     * @param plan what to break; aborts if it names a server that doesn't exist
     */
    void SetPlan(faults::FaultPlan plan);

    /** @return the plan as it was given */
    const faults::FaultPlan& GetPlan() const;

    /**
     * Fixes all random streams; after SetPlan().
     * @param stream first stream number
     * @return number of streams used: 2 and one per fault
     */
    int64_t AssignStreams(int64_t stream);

    /** Schedules all faults; once, before the run. */
    void Start();

    /**
     * Schedules further faults, after Start().
     * @param plan as for SetPlan()
     * @param stream first of one stream per fault, -1 to leave the choice to ns-3
     * @param settings an injector whose attributes hold for these faults
     */
    void AddPlan(const faults::FaultPlan& plan, int64_t stream, Ptr<const FaultInjector> settings);

    /**
     * Logs a failure that the program has caused just now, such as an empty battery. The injector
     * also carries it out, so that labels are true: a host without power runs no server.
     * @param kind HOST_CRASH, PROCESS_CRASH, BLACKOUT, or PARTITION from all other servers
     * @param server from 1
     * @param cause a word for faults.csv
     * @return the failure, for ReportRecovery()
     * @throws std::invalid_argument for another kind, or a server that doesn't exist
     */
    std::size_t ReportFailure(faults::FaultKind kind, uint32_t server, const std::string& cause);

    /** Ends a failure of ReportFailure() now. */
    void ReportRecovery(std::size_t failure);

    /** @return what was broken so far; spans that are still open have no end */
    const faults::FaultLog& GetLog() const;

    /** @param fault the fault that starts, or ends */
    typedef void (*FaultCallback)(const faults::FaultRecord& fault);

  protected:
    void DoDispose() override;

  private:
    struct Planned;

    void Plan(const faults::FaultSpec& spec);
    void Schedule(std::size_t index, Time startJitter);
    void Begin(std::size_t index);
    void BeginAtLeader(std::size_t index);
    void BeginAt(std::size_t index, uint32_t node);
    void WatchElections();
    void End(std::size_t index);
    void OnCrash(std::size_t key, uint32_t node);
    uint32_t Leader() const;
    uint32_t Resolve(const faults::FaultTarget& target);

    Time m_startJitter;       //!< attribute StartJitter
    double m_timeCompression; //!< attribute TimeCompression
    uint32_t m_voters;        //!< attribute Voters
    faults::FaultPlan m_plan;
    std::unique_ptr<faults::FaultSite> m_site;       //!< what is broken, and the log
    std::vector<std::unique_ptr<Planned>> m_planned; //!< by index in the plan
    std::set<std::size_t> m_running;                 //!< of them, those between Begin() and End()
    std::vector<std::size_t> m_waiting;              //!< of them, those that wait for a leader
    Ptr<UniformRandomVariable> m_jitter;             //!< start jitter
    Ptr<UniformRandomVariable> m_choice;             //!< targets by role
    bool m_started{false};
    bool m_watchesElections{false};
    TracedCallback<const faults::FaultRecord&> m_startTrace;
    TracedCallback<const faults::FaultRecord&> m_endTrace;
};

} // namespace ns3

#endif /* FAULT_INJECTOR_H */
