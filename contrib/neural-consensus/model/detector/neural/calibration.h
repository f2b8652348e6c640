#ifndef CALIBRATION_H
#define CALIBRATION_H

#include "class-decision.h"
#include "class-offsets.h"
#include "holds.h"

#include <array>
#include <optional>

namespace ns3::neural
{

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

/** What is measured of a trained network on runs that it did not learn from. */
struct Calibration
{
    /** How often each class occurred there. */
    ClassShares classShares{1. / 6, 1. / 6, 1. / 6, 1. / 6, 1. / 6, 1. / 6};
    ClassOffsets classOffsets{};  //!< put the classes' frequencies right
    ClassOffsets namingOffsets{}; //!< FitNamingOffsets(): to compare classes when one is named
    AlarmRates alarmRates{};      //!< of healthy peers
    double anomalyThreshold{0};   //!< 99th percentile of the anomaly of healthy peers
    //! Tuned for the default of FalseAlarms; without them, the rules follow from `alarmRates`
    std::optional<ReportRules> reportRules;
    Holds holds{}; //!< that `adapt-detector --hold` has set
};

} // namespace ns3::neural

#endif /* CALIBRATION_H */
