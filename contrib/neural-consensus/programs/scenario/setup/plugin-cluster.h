// SPDX-License-Identifier: MIT
#ifndef PLUGIN_CLUSTER_H
#define PLUGIN_CLUSTER_H

#include "scenario-cluster.h"

#include <string>
#include <vector>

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

    void Watch() override;
    void ActOn(uint32_t server, detection::SuspicionSource& detector) override;
    std::string ActsOn() const override;
    std::vector<std::string> Notes() const override;

  private:
    void OnDisagreement(uint32_t server, uint32_t other, uint64_t position);

    const ScenarioOptions& m_options;
    std::vector<std::string> m_notes;
};

} // namespace ns3

#endif /* PLUGIN_CLUSTER_H */
