// SPDX-License-Identifier: MIT
#ifndef REPORT_LOG_H
#define REPORT_LOG_H

#include "incident.h"

#include <map>
#include <vector>

namespace ns3::neural
{

/** A class, with its cause. */
using Finding = std::pair<FailureClass, FailureCause>;

/** What the observers of one detector have said of their peers. It keeps only the changes. */
class ReportLog
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /** When an observer reported each finding, other than healthy. */
    using Findings = std::map<Finding, TimeSet>;

    /** The finding stands until the next one of this observer about this target. */
    void TakeReport(Nanos time, uint32_t observer, uint32_t target, Finding finding);
    /** An observer that starts again has forgotten its findings. */
    void TakeStart(Nanos time, uint32_t observer);
    /** An observer has begun to suspect the target. */
    void TakeSuspicion(Nanos time, uint32_t target);
    void TakeProof(Nanos time, uint32_t liar);

    /** @return by each observer that has ever judged the target */
    std::map<uint32_t, Findings> About(uint32_t target, TimeSpan run) const;
    /** @return when the first suspicion in the span began; its end if none did */
    Nanos FirstSuspicion(uint32_t target, TimeSpan span) const;
    /** @return the time of the first proof against each liar */
    const std::map<uint32_t, Nanos>& Proofs() const;

  private:
    struct Reports
    {
        Finding standing{FailureClass::HEALTHY, FailureCause::NONE};
        Nanos since{};
        Findings ended;

        void Replace(Nanos time, Finding finding);
    };

    std::map<uint32_t, std::map<uint32_t, Reports>> m_reports; //!< by target and observer
    std::set<std::pair<uint32_t, Nanos>> m_suspicions;         //!< target and time
    std::map<uint32_t, Nanos> m_proofs;
};

} // namespace ns3::neural

#endif /* REPORT_LOG_H */
