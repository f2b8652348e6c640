#ifndef SCENARIO_CLUSTER_H
#define SCENARIO_CLUSTER_H

#include "protocol-traits.h"
#include "scenario-options.h"

#include "ns3/application-container.h"
#include "ns3/consensus-topology.h"
#include "ns3/suspicion-source.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

class SafetyCheck;

/**
 * The servers of a run and their clients, and what looks into them: each protocol has its own. All
 * else in a run knows them as ConsensusServer.
 */
class ScenarioCluster
{
  public:
    /**
     * Installs servers and clients of the protocol that the options name, to start when the network
     * is ready.
     */
    static std::unique_ptr<ScenarioCluster> Install(const ScenarioOptions& options,
                                                    const ConsensusTopology& topology);

    /** Takes the servers and clients that the user's program has installed. */
    static std::unique_ptr<ScenarioCluster> Take(const ScenarioOptions& options,
                                                 const ApplicationContainer& servers,
                                                 const ApplicationContainer& clients);

    virtual ~ScenarioCluster() = default;

    ScenarioCluster(const ScenarioCluster&) = delete;
    ScenarioCluster& operator=(const ScenarioCluster&) = delete;

    const ApplicationContainer& Servers() const;
    const ApplicationContainer& Clients() const;

    /** Begins the trace of all steps and the check of invariants, where they are asked for. */
    virtual void Watch();

    /** Shows the check what the servers commit. It lives until the run has ended. */
    virtual void WatchSafety(SafetyCheck& check);

    /** Completes the trace. */
    virtual void Commit();

    /**
     * Has a detector drive elections.
     * @param server on which it judges
     * @param detector of that server; it lives until the run has ended
     */
    virtual void ActOn(uint32_t server, detection::SuspicionSource& detector);

    /** @return the label of the detector that simulated servers act on, or an empty one */
    virtual std::string ActsOn() const;

    /** @return what a reader of the results has to know about these servers */
    virtual std::vector<std::string> Notes() const;

    /** Ends the clients, so that they tell what they have not told yet. */
    virtual void FinishClients();

    /** @return why such a fault can't happen to these servers, empty where it can */
    virtual std::string Refuse(faults::FaultKind kind) const;

    /** What became of an operator's operations. */
    using Operations = std::vector<RaftOperationOutcome>;

    /** @return none for a protocol whose cluster nobody changes */
    virtual Operations GetOperations() const;

  protected:
    /** For subclasses: clients are installed, servers are not. */
    ScenarioCluster() = default;

    /** @return what carries messages: a factory of UDP or TCP sockets */
    static TypeIdValue SocketFactoryOf(const ScenarioOptions& options);

    void InstallClients(const ScenarioOptions& options, const ConsensusTopology& topology);

    ApplicationContainer m_servers;
    ApplicationContainer m_clients;
};

} // namespace ns3

#endif /* SCENARIO_CLUSTER_H */
