#ifndef TENDERMINT_CLUSTER_H
#define TENDERMINT_CLUSTER_H

#include "programs/files/tendermint-trace.h"
#include "scenario-cluster.h"
#include "tendermint-invariant-watch.h"

#include <memory>

namespace ns3
{

/** Tendermint validators and tendermint-trace.ndjson. */
class TendermintCluster : public ScenarioCluster
{
  public:
    TendermintCluster(const ScenarioOptions& options, const ConsensusTopology& topology);
    /** Installs nothing, for Take(). */
    explicit TendermintCluster(const ScenarioOptions& options);

    static ProtocolTraits Traits();

    /** As ProtocolEntry::describe. */
    static void Describe(Ptr<Application> server, ScenarioOptions& options);

    void Watch() override;
    void WatchSafety(SafetyCheck& check) override;
    void Commit() override;

  private:
    const ScenarioOptions& m_options;
    std::unique_ptr<TendermintInvariantWatch> m_invariants;
    std::unique_ptr<TendermintTrace> m_trace;
};

} // namespace ns3

#endif /* TENDERMINT_CLUSTER_H */
