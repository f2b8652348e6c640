// SPDX-License-Identifier: MIT
#ifndef DEADLINES_FILE_H
#define DEADLINES_FILE_H

#include "heartbeat-survey.h"

#include "ns3/failure-detector.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * How long to wait after each heartbeat of a recording, as another program has decided
 * (doc/design/more-files.md). Each column of waits is a detector `deadlines`, with the key
 * `column`. Its key `factor` multiplies the waits.
 */
class DeadlinesFile
{
  public:
    static constexpr const char* DETECTOR = "deadlines";

    /**
     * Reads all of a file.
     * @param path of the file
     * @param hasPairs whether the recording names observers and targets
     * @throws std::runtime_error `path:line: what: expected ...`
     */
    DeadlinesFile(const std::string& path, bool hasPairs);

    /** @return a detector for each column of waits */
    std::vector<detection::DetectorSpec> Detectors() const;

    /**
     * Adds those to the detectors of a replay, unless it names settings of the file itself.
     * @throws std::invalid_argument where such a setting has a wrong key or column
     */
    void Complete(std::vector<detection::DetectorSpec>& detectors) const;

    /**
     * @param spec one of Detectors(), with or without a factor
     * @param pair of the recording
     * @return the detector, which this outlives. It throws at a heartbeat that has no wait.
     */
    std::unique_ptr<detection::FailureDetector> Make(const detection::DetectorSpec& spec,
                                                     const HeartbeatSurvey::Pair& pair);

  private:
    class Detector;

    /** The rows of one pair, in their order. */
    struct Rows
    {
        std::vector<uint64_t> sequences;
        std::vector<std::optional<Nanos>> waits; //!< by row, then by column
    };

    std::string m_path;
    std::vector<std::string> m_columns;                   //!< with waits
    std::map<std::pair<uint32_t, uint32_t>, Rows> m_rows; //!< by observer and target
};

} // namespace ns3

#endif /* DEADLINES_FILE_H */
