// SPDX-License-Identifier: MIT
#ifndef MEASUREMENTS_H
#define MEASUREMENTS_H

#include "model/detector/classical/witness-report.h"
#include "neural-types.h"

#include <array>
#include <chrono>
#include <span>
#include <string>
#include <vector>

namespace ns3::neural
{

/** A physical quantity that an observer knows of a peer. Higher values are worse. */
struct Measurement
{
    std::string name;
    std::string unit;
    float resolution;                  //!< a smaller difference means nothing
    std::vector<FailureCause> causes;  //!< of the slowness that shows in it
    std::vector<std::size_t> features; //!< the columns that derive from it, and from no other one

    /** @return its name in the header of a file, such as write_time */
    std::string Column() const;

    /** @return how unusual a value is, as a multiple of the highest usual one; 0 if not known */
    double ExcessOf(double value, double highestUsual) const;
};

/** The places in Measurements(). Those from LOG_GAP on are about a peer's claims. */
enum class Measured : uint8_t
{
    ROUND_TRIP,
    PACKET_LOSS,
    SILENCE,
    WRITE_TIME,
    DISK_WAIT,
    TIMER_LATENESS,
    PROCESSOR_QUEUE,
    FRAME_ERRORS,
    MEMORY_USED,
    QUOTA_USED,
    LINK_USED,
    DISK_USED,
    LOG_GAP,
    TERM_GAP,
    CLAIM_GAP,
    RETRACTIONS,
    REPEATS,
    PROOFS
};

constexpr std::size_t MEASUREMENT_COUNT = static_cast<std::size_t>(Measured::PROOFS) + 1;

const std::array<Measurement, MEASUREMENT_COUNT>& Measurements();

/** @return the places of the measurements in which a failure shows */
std::vector<std::size_t> MeasurementsOf(FailureClass failureClass, FailureCause cause);

/** The value of each measurement in its unit; NaN where it is not known. */
using Readings = std::array<float, MEASUREMENT_COUNT>;

/**
 * @param row the features of a pair, in any profile
 * @param told what the peer has last told of its host; may be null
 * @param period of the heartbeats
 */
Readings ReadingsOf(std::span<const float> row,
                    const detection::VitalSigns* told,
                    std::chrono::nanoseconds period);

/** @return the higher one of each two readings, or the one that is known */
Readings Highest(const Readings& a, const Readings& b);

/** @return the value that this share of the known ones is below; NaN if none is known */
float QuantileOf(std::vector<float> values, double share);

} // namespace ns3::neural

#endif /* MEASUREMENTS_H */
