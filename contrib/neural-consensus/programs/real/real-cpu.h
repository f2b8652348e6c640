// SPDX-License-Identifier: MIT
#ifndef REAL_CPU_H
#define REAL_CPU_H

#include "cpu-quota.h"
#include "descriptor-reader.h"
#include "real-host.h"
#include "real-vitals.h"

#include "ns3/event-id.h"
#include "ns3/node-cpu.h"
#include "ns3/traced-callback.h"

#include <functional>
#include <memory>
#include <string>
#include <sys/types.h>
#include <vector>

namespace ns3
{

/**
 * The processor of a real host. Simulated software on the host, such as heartbeats and detectors,
 * gets its turn when a process of the host has had one: it is as late, stopped or dead as the real
 * server beside it. A pause stops all of the host's processes; a slowdown gives them the share
 * 1 / factor of one processor.
 *
 * Trace source Turn: a healthy host had its turn; the argument is how long that took.
 */
class RealCpu : public NodeCpu
{
  public:
    static TypeId GetTypeId();

    RealCpu();
    ~RealCpu() override;

    /**
     * A life of the host begins, with a process that takes turns. Until Listen() all work waits.
     * @param node the host's in ns-3
     * @param host where programs run
     */
    void Boot(uint32_t node, const RealHost& host);

    /**
     * Starts a program that shares the processor.
     * @param host where; this and the others as for RealHost::Start()
     * @param command of the program
     * @param descriptors that it gets
     */
    void Run(const RealHost& host,
             const std::vector<std::string>& command,
             const std::vector<int>& descriptors);

    /** Turns come from now on; the simulator has to run in real time by then. */
    void Listen();

    /** @return the readings of this host, to which the processor adds its turns */
    RealVitals& Vitals();

    void PauseFor(Time span) override;
    void SetSlowdown(double factor, Time meanSchedulingLatency) override;
    /** Kills all programs of the host. */
    void Halt() override;

  protected:
    void DoDispose() override;

  private:
    void Enqueue(std::function<void()> work) override;
    void Ask();
    void OnTurn();
    void Continue();

    uint32_t m_node{0};
    pid_t m_group{0};                  //!< 0 while nothing runs
    double m_factor{1};                //!< of the slowdown in effect
    std::unique_ptr<CpuQuota> m_quota; //!< null where the system grants none
    Descriptor m_pulse;
    std::unique_ptr<DescriptorReader> m_turns;
    std::vector<std::function<void()>> m_waiting;
    bool m_isAsked{false}; //!< whether a turn is under way
    Time m_askedAt;
    RealVitals m_vitals;
    TracedCallback<Time> m_turnTrace; //!< Turn
    uint64_t m_life{0};               //!< turns of earlier lives are void
    Time m_pausedUntil;
    EventId m_continue;
};

} // namespace ns3

#endif /* REAL_CPU_H */
