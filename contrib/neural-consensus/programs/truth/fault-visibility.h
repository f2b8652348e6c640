#ifndef FAULT_VISIBILITY_H
#define FAULT_VISIBILITY_H

#include "fault-history.h"

namespace ns3::faults
{

/** What of a fault can be noticed in messages at all, and from when on. */
class FaultVisibility
{
  public:
    /** @param history has to live as long as this */
    explicit FaultVisibility(const FaultHistory& history);

    /** @return whether an observer's messages with the target meet the symptom */
    static bool Feels(const SymptomSpan& symptom, uint32_t observer, uint32_t target);
    /** @return whether the symptom stands out from noise by now */
    bool IsVisible(Nanos t, const SymptomSpan& symptom) const;
    /** @return how many messages of a pair in the last `window` a degradation has touched */
    double AffectedMessages(Nanos t, const DegradationRecord& degradation) const;
    /** @return whether the target's deviations could be told by what witnesses say */
    bool ShowsDeviations(Nanos t, uint32_t observer, uint32_t target, const Deviant& own) const;
    /** @return whether something between the two has changed too recently to have shown */
    bool Grace(Nanos t, uint32_t observer, uint32_t target) const;

  private:
    double AffectedShare(const DegradationRecord& degradation, const Symptom& symptom) const;
    /** @return whether a change at the target is too recent to have shown; see Grace() */
    bool JustChanged(Nanos t, Nanos change, uint32_t observer, uint32_t target, int ways) const;

    const FaultHistory& m_history;
    const FaultLog& m_log;
    const LabelOptions& m_options;
};

} // namespace ns3::faults

#endif /* FAULT_VISIBILITY_H */
