// SPDX-License-Identifier: MIT
#ifndef SAFETY_VERDICT_H
#define SAFETY_VERDICT_H

#include "ns3/nstime.h"

#include <optional>
#include <string>

namespace ns3
{

/** What the check of a run's safety has found. A property without a value was not checked. */
struct SafetyVerdict
{
    /** What shows that a property is violated. */
    struct Evidence
    {
        Time time;
        std::string text;
    };

    bool isAtRisk{false};             //!< whether the run has anything that can break safety
    std::optional<bool> agreement;    //!< whether honest servers have applied the same commands
    std::optional<bool> linearizable; //!< whether the clients' history is linearizable
    std::optional<Evidence> evidence; //!< the earliest one, if the run is unsafe
    std::string whyUnchecked;         //!< if neither property was checked

    bool IsChecked() const
    {
        return agreement.has_value() || linearizable.has_value();
    }
};

} // namespace ns3

#endif /* SAFETY_VERDICT_H */
