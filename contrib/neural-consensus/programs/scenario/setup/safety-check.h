// SPDX-License-Identifier: MIT
#ifndef SAFETY_CHECK_H
#define SAFETY_CHECK_H

#include "model/consensus/plugin/agreement-check.h"
#include "model/consensus/store/linearizability.h"
#include "safety-verdict.h"

#include "ns3/application-container.h"
#include "ns3/client-operation.h"
#include "ns3/fault-injector.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{

/**
 * Checks that honest servers agree and that the clients' history is linearizable, in a run in which
 * safety can break (doc/reference/faults.md). It only listens, so the run stays as it is.
 * ScenarioCluster::WatchSafety() connects it to the servers of a protocol.
 */
class SafetyCheck
{
  public:
    /** Has the run checked if the injector's plan has a byzantine fault, or one of the user's. */
    void Watch(Ptr<FaultInjector> injector, const ApplicationContainer& clients);

    /** Has the run checked, whatever its faults. */
    void Require();

    /** Leaves the run unchecked, whatever its faults. */
    void Skip(std::string reason);

    /** Compares what a server has committed with the others, unless it is byzantine now. */
    void OnCommit(uint32_t server, const char* what, uint64_t position, std::string_view content);

    /** For servers that compare their commands themselves, and call OnDisagreement(). */
    void OnComparison();

    /**
     * @param server that has committed something else than `other`
     * @param other may be the same server, before a restart
     * @param what such as "entry" or "block"
     * @param position of that in the log or the chain
     * @return the evidence in words
     */
    std::string OnDisagreement(uint32_t server,
                               uint32_t other,
                               const char* what,
                               uint64_t position);

    /** Call it after the clients have ended. */
    SafetyVerdict Finish();

  private:
    /** Decides at the first commit or operation, since a program may add faults until it runs. */
    bool IsActive();
    bool IsAtRisk() const;
    void OnFaultStart(const faults::FaultRecord& fault);
    void OnFaultEnd(const faults::FaultRecord& fault);
    void OnOperation(const ClientOperation& operation);
    void CheckHistory();

    Ptr<FaultInjector> m_injector;
    bool m_isRequired{false};
    std::optional<bool> m_isActive;
    std::map<uint32_t, int> m_lies; //!< active byzantine faults, by server
    AgreementCheck m_agreement;
    std::vector<store::HistoryOperation> m_history;
    SafetyVerdict m_verdict;
};

} // namespace ns3

#endif /* SAFETY_CHECK_H */
