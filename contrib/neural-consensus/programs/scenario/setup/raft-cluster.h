#ifndef RAFT_CLUSTER_H
#define RAFT_CLUSTER_H

#include "programs/files/raft-trace.h"
#include "raft-invariant-watch.h"
#include "removed-server-watch.h"
#include "scenario-cluster.h"

#include <memory>

namespace ns3
{

/** Raft servers, the operator who changes their cluster, and raft-trace.ndjson. */
class RaftCluster : public ScenarioCluster
{
  public:
    RaftCluster(const ScenarioOptions& options, const ConsensusTopology& topology);
    /** Installs nothing, for Take(). */
    explicit RaftCluster(const ScenarioOptions& options);

    static ProtocolTraits Traits();

    /** As ProtocolEntry::describe. */
    static void Describe(Ptr<Application> server, ScenarioOptions& options);

    void Watch() override;
    void WatchSafety(SafetyCheck& check) override;
    void Commit() override;
    void ActOn(uint32_t server, detection::SuspicionSource& detector) override;
    std::string ActsOn() const override;
    std::vector<std::string> Notes() const override;
    Operations GetOperations() const override;

  private:
    const ScenarioOptions& m_options;
    std::unique_ptr<RaftOperator> m_operator;
    std::unique_ptr<RaftInvariantWatch> m_invariants;
    std::unique_ptr<RaftTrace> m_trace;
    RemovedServerWatch m_removed;
};

} // namespace ns3

#endif /* RAFT_CLUSTER_H */
