// SPDX-License-Identifier: MIT
#ifndef CLUSTER_DIAGNOSIS_H
#define CLUSTER_DIAGNOSIS_H

#include "incident.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3::neural
{

/**
 * Merges the verdicts of all observers into incidents, and knows nothing else of the cluster.
 *
 * A server has a class while half of its running observers report it, and at least two if there
 * are so many. One observer suffices for a cut link, and both ends for a slow one. A server that
 * still gives verdicts has not crashed: it is cut off from the observers that think so.
 */
class ClusterDiagnosis
{
  public:
    using Nanos = std::chrono::nanoseconds;

    struct Verdict
    {
        Nanos time{};
        uint32_t observer{0};
        uint32_t target{0};
        FailureClass failureClass{FailureClass::HEALTHY};
        FailureCause cause{FailureCause::NONE};
        bool isProvenLiar{false};
    };

    /** Takes every verdict of one detector, in the order of time. */
    void Take(const Verdict& verdict);

    /** @return the incidents up to the last complete tick, by their start */
    std::vector<Incident> Incidents() const;

  private:
    /** A class of a server (id, 0) or of a link. */
    using Condition = std::pair<FailureClass, Link>;

    /** A time in which a condition held, but for short breaks. */
    struct Spell
    {
        Nanos start{};
        Nanos end{};
        std::array<uint32_t, CAUSE_COUNT + 1> causes{}; //!< votes, by FailureCause
        bool isProven{false};
    };

    struct Server
    {
        std::optional<Nanos> lastVerdict;  //!< that it gave
        std::map<uint32_t, Verdict> about; //!< the last verdict of each observer on this server
        bool isProvenLiar{false};
    };

    void JudgeServer(uint32_t id, const Server& server);
    bool IsRunning(uint32_t id) const;
    bool IsOnlySlowFor(uint32_t observer, uint32_t target) const;
    Spell& Extend(const Condition& condition);

    Nanos m_now{};
    std::map<uint32_t, Server> m_servers;
    std::map<Condition, std::vector<Spell>> m_spells;
};

} // namespace ns3::neural

#endif /* CLUSTER_DIAGNOSIS_H */
