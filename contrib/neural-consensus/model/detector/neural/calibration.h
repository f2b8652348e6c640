#ifndef CALIBRATION_H
#define CALIBRATION_H

#include "class-offsets.h"
#include "holds.h"

#include <array>

namespace ns3::neural
{

using Probabilities = std::array<float, CLASS_COUNT>;

/** When a ClassReporter reports one class. All four are in nats. */
struct ReportRule
{
    double begin{0};     //!< log odds of a tick from which it speaks for a new report
    double threshold{0}; //!< of the summed excess over `begin`, at which the report begins
    double end{0};       //!< log odds below which a tick speaks against a standing report
    double memory{0};    //!< most evidence that a standing report keeps, above 0
};

/** By class; that of `healthy` means nothing. */
using ReportRules = std::array<ReportRule, CLASS_COUNT>;

/** For a model that has none. They are those of the pretrained classifier of `neural`. */
constexpr ReportRules DEFAULT_REPORT_RULES{{{},
                                            {-3, 4, -3, 2},     // pre-failure
                                            {-1, 4, -1, 2},     // crashed
                                            {1, 4, 0.5, 2},     // byzantine
                                            {0.5, 4, -1.5, 2},  // partitioned
                                            {1, 6, -0.25, 4}}}; // slow

/** Five ticks of the strongest evidence, so that a plain fault is named in half a second. */
constexpr double HIGHEST_REPORT_THRESHOLD = 20;

/** What is measured of a trained network on runs that it did not learn from. */
struct Calibration
{
    /** How often each class occurred there. */
    ClassShares classShares{1. / 6, 1. / 6, 1. / 6, 1. / 6, 1. / 6, 1. / 6};
    ClassOffsets classOffsets{};  //!< put the classes' frequencies right
    ClassOffsets namingOffsets{}; //!< FitNamingOffsets(): to compare classes when one is named
    double anomalyThreshold{0};   //!< 99th percentile of the anomaly of healthy peers
    ReportRules reportRules{DEFAULT_REPORT_RULES}; //!< for the default of FalseAlarms
    Holds holds{};                                 //!< that `adapt-detector --hold` has set
};

} // namespace ns3::neural

#endif /* CALIBRATION_H */
