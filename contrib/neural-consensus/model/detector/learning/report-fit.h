// SPDX-License-Identifier: MIT
#ifndef REPORT_FIT_H
#define REPORT_FIT_H

#include "model/detector/features/neural-types.h"
#include "model/detector/neural/calibration.h"

#include <chrono>
#include <vector>

namespace ns3::neural
{

/** What a classifier made of a peer at one tick, beside the truth. */
struct ScoredTick
{
    Probabilities probability{};
    FailureClass label{FailureClass::HEALTHY};
    float weight{1};         //!< ticks that it stands for; with 0, it only adds to the evidence
    bool isRunningOut{true}; //!< IsRunningOut()
    bool isHonest{false};    //!< the peer is known not to lie in this run
};

/** The ticks of one observer and one peer, in the order of time. */
using PairHistory = std::vector<ScoredTick>;

/**
 * Fits the report rules to another deployment, by coordinate ascent. Each trial
 * replays the histories to a ClassReporter. Its score is the mean F1 of the reports, less a penalty
 * for those that begin about a healthy peer.
 *
 * `pre-failure` counts as `slow` and keeps its rule, since few runs have too few such crashes. A
 * class that does not occur keeps its rule, too. The naming offsets favour rare classes by a
 * formula, since a fit to few runs followed single faults.
 *
 * @param calibration to start from
 * @param histories of runs that the classifier was not trained on
 * @param tick time between two ticks
 */
Calibration FitReports(Calibration calibration,
                       const std::vector<PairHistory>& histories,
                       std::chrono::nanoseconds tick);

/**
 * Fits the naming offsets and all numbers of all rules of a new classifier. The score is
 * that of FitReports(), but has `pre-failure`, and an accusation of an honest peer counts as ten
 * wrong reports.
 *
 * @param calibration of the classifier, whose rules are the start
 * @param histories of runs that the classifier was not trained on
 * @param tick time between two ticks
 * @param price mean F1 that twice as many wrong reports have to buy
 */
Calibration FitNewReports(Calibration calibration,
                          const std::vector<PairHistory>& histories,
                          std::chrono::nanoseconds tick,
                          double price);

/**
 * Raises the threshold of each class until its reports about healthy peers are as rare as the
 * default of FalseAlarms asks, but not beyond HIGHEST_REPORT_THRESHOLD.
 */
Calibration QuietenReports(Calibration calibration,
                           const std::vector<PairHistory>& histories,
                           std::chrono::nanoseconds tick);

} // namespace ns3::neural

#endif /* REPORT_FIT_H */
