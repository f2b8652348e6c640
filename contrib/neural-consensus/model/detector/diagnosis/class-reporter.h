// SPDX-License-Identifier: MIT
#ifndef CLASS_REPORTER_H
#define CLASS_REPORTER_H

#include "ns3/calibration.h"
#include "ns3/neural-types.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <vector>

namespace ns3::neural
{

/**
 * Decides what an observer reports of one peer, and gives the reason. The first rule that applies
 * decides:
 *
 * 1. The log odds of each class against `healthy` are summed up by its ReportRule (CUSUM, Page
 *    1954). A class whose sum has reached the threshold is reported until that is back at 0. Of
 *    several, the most probable one is reported, once it has led for long enough.
 * 2. A peer that has been suspected for a second is crashed. Where no other observer is left to
 *    confirm a silence, the classifier may go on doubting it. If this was the last peer that the
 *    observer heard, nothing tells a cut from a crash, and this rule comes first.
 * 3. A peer with a DiskAlarm has a slow disk.
 *
 * `pre-failure` is a kind of `slow`. It counts for that class, and takes its
 * place only by its odds against all other classes, and while a resource runs out. Faults
 * often come in bouts, so a report begins more easily within 3 s of another one. That does not
 * hold for `slow` after a silence, whose lost heartbeats are still in the features.
 */
class ClassReporter
{
  public:
    /** Rules are tuned for one false alarm an hour about four peers. */
    static constexpr double TUNED_FALSE_ALARMS = 0.25;

    /** What the detector knows of the peer beside the classifier's scores. */
    struct Signs
    {
        std::chrono::nanoseconds suspectedFor{}; //!< by the forecast
        bool wasLastHeard{false};                //!< all other peers were suspected well before it
        bool isRunningOut{true}; //!< IsRunningOut(); true if the model sees no resources
        bool hasDiskAlarm{false};
    };

    struct Report
    {
        FailureClass failureClass{FailureClass::HEALTHY};
        FailureCause cause{FailureCause::NONE};
        ReportReason reason{ReportReason::NONE};
    };

    /**
     * @param calibration of the classifier
     * @param falseAlarms wrong reports an hour that this peer may get while it is healthy
     */
    ClassReporter(const Calibration& calibration, double falseAlarms);

    /** Takes the classifier's scores of a tick. */
    void Take(const Scores& scores);

    /** @return the report that stands, at a tick or between two */
    Report Decide(const Signs& signs) const;

  private:
    void AddEvidence(std::size_t failureClass, double logOdds);
    void ChooseClass(const Probabilities& probability);

    ReportRules m_rules;
    ClassOffsets m_offsets;
    std::array<double, CLASS_COUNT> m_evidence{};
    std::array<bool, CLASS_COUNT> m_raised{}; //!< over its threshold, and not back at 0 yet
    std::size_t m_reported{0};                //!< class by the first rule
    double m_lead{0};        //!< of the most probable class over the reported one, summed up
    int m_relapseTicks{0};   //!< left in which a report begins more easily
    bool m_wasSilent{false}; //!< whether the latest report of a fault was a crash or a partition
    FailureCause m_cause{FailureCause::NONE};
    int m_causeLead{0}; //!< ticks for that cause, less those for others
};

/**
 * The classifier alone warns too early, and of too many servers that recover.
 * @param row the features of the profile VITALS
 * @return whether a resource is nearly used up, and soon gone. A long queue does not count, since a
 * slow processor has one, too.
 */
bool IsRunningOut(const std::vector<float>& row);

} // namespace ns3::neural

#endif /* CLASS_REPORTER_H */
