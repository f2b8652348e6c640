// SPDX-License-Identifier: MIT
#ifndef SUSPICION_REASON_H
#define SUSPICION_REASON_H

#include <array>
#include <cstddef>
#include <cstdint>

namespace ns3::detection
{

/** What has set a neural detector's deadline, or begun its suspicion. */
enum class Reason : uint8_t
{
    NONE,            //!< of a classical detector, and of trust
    FORECAST,        //!< the neural network's forecast of the next heartbeat
    CLASSIFIER,      //!< the probabilities of the classes
    LONGEST_WAIT,    //!< the hand-written safeguard
    TIMEOUT,         //!< that the user has set
    OTHER_OBSERVERS, //!< the sum of the observers' surprise
};

constexpr std::size_t REASON_COUNT = 6;

/** @return its name in files and messages */
constexpr const char*
ReasonName(Reason reason)
{
    constexpr std::array<const char*, REASON_COUNT> NAMES{"none",
                                                          "forecast",
                                                          "classifier",
                                                          "longest wait",
                                                          "timeout",
                                                          "other observers"};
    return NAMES[static_cast<std::size_t>(reason)];
}

} // namespace ns3::detection

#endif /* SUSPICION_REASON_H */
