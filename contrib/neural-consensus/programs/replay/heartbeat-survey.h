#ifndef HEARTBEAT_SURVEY_H
#define HEARTBEAT_SURVEY_H

#include "model/codec/recording.h"

#include "ns3/peer-arrival.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

using codec::ReadingProgress;

/** A recording, and what has to be known of it before it can be replayed in one go. */
struct HeartbeatSurvey
{
    /** One observer and one target. */
    struct Pair
    {
        uint32_t observer{0}; //!< 0 where the file names no servers
        uint32_t target{0};   //!< likewise
        Nanos period{};       //!< median time between two sendings of one life, above 0
    };

    std::shared_ptr<const codec::Recording> recording;
    std::vector<Pair> pairs; //!< in the order of the recording's
    bool hasPairs{false};    //!< whether the file names servers
    uint64_t heartbeats{0};  //!< with the lost ones
    Nanos disorder{};        //!< how far a sending lies before the latest one above it
};

/**
 * Reads a recording for replays, and prints its notes on the standard error. Servers with names get
 * numbers in the order in which they appear.
 *
 * @param path of the file
 * @param progress may be null
 * @throws std::runtime_error `path:line: what: expected ...`
 */
HeartbeatSurvey SurveyHeartbeats(const std::string& path, const ReadingProgress& progress);

/**
 * Writes a recording as it is read. Reading that file, or a part of it, corrects nothing more.
 *
 * @param survey of the recording
 * @param path of the CSV file
 */
void WriteHeartbeats(const HeartbeatSurvey& survey, const std::string& path);

/** @return a reading of the heap as detectors take it */
std::optional<detection::HeapReading> HeapOf(const codec::Recording::Heartbeat& heartbeat);

} // namespace ns3

#endif /* HEARTBEAT_SURVEY_H */
