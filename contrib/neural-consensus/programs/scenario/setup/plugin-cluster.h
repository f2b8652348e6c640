// SPDX-License-Identifier: MIT
#ifndef PLUGIN_CLUSTER_H
#define PLUGIN_CLUSTER_H

#include "scenario-cluster.h"

#include <string>

namespace ns3
{

/** The servers of a protocol that the user's program has registered. */
class PluginCluster : public ScenarioCluster
{
  public:
    PluginCluster(const ScenarioOptions& options, const ConsensusTopology& topology);
    /** Installs nothing, for Take(). */
    explicit PluginCluster(const ScenarioOptions& options);

    static ProtocolTraits Traits(const std::string& name);

    /** As ProtocolEntry::describe. */
    static void Describe(Ptr<Application> server, ScenarioOptions& options);

    void WatchSafety(SafetyCheck& check) override;
    void ActOn(uint32_t server, detection::SuspicionSource& detector) override;
    std::string ActsOn() const override;

  private:
    const ScenarioOptions& m_options;
};

} // namespace ns3

#endif /* PLUGIN_CLUSTER_H */
