// SPDX-License-Identifier: MIT
#ifndef FORECAST_INPUTS_H
#define FORECAST_INPUTS_H

#include "heartbeat-survey.h"
#include "model/detector/forecast/observer-record.h"
#include "programs/files/atomic-file.h"

#include "ns3/failure-detector.h"

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/** @return the names of a forecast's inputs, in the order of forecast::PathRecord::Describe() */
const std::vector<std::string>& ForecastInputNames();

/**
 * Writes what a forecast knows after each new heartbeat of a replay, and how late the next one was
 * (doc/design/more-files.md). A row is written when that next one arrives.
 */
class ForecastInputsFile
{
  public:
    /**
     * @param path of the file
     * @param hasPairs whether the recording names observers and targets
     */
    ForecastInputsFile(const std::string& path, bool hasPairs);

    /** @return what listens to a pair in the place of a detector; this outlives it */
    std::unique_ptr<detection::FailureDetector> Listen(const HeartbeatSurvey::Pair& pair);

    /** Writes the last heartbeat of each pair, and gives the file its name. */
    void Commit();

  private:
    class Listener;

    AtomicFile m_file;
    bool m_hasPairs;
    std::map<uint32_t, forecast::ObserverRecord> m_observers;
    std::list<std::string> m_openRows; //!< of each pair, without what followed; empty at first
};

} // namespace ns3

#endif /* FORECAST_INPUTS_H */
