#ifndef RUN_QOS_H
#define RUN_QOS_H

#include "model/detector/neural/detector-request.h"
#include "programs/files/run-record.h"

#include "ns3/fault-log.h"
#include "ns3/nstime.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{

/** The time that a run is judged in. */
struct RunSpan
{
    Time begin; //!< network ready
    Time end;   //!< end of the run
    Time grace; //!< after a heal, until which suspicion is no mistake: a period and the way
};

/**
 * The quality of service of each detector of a run for each pair under watch, by
 * doc/results/method.md.
 */
class RunQos
{
  public:
    /**
     * @param record of the finished run; has to outlive this
     * @param log what was broken, likewise
     * @param pairs under watch, in order
     * @param detectors labels of those that ran
     * @param span of the run
     * @param graces by label, what a detector that needs no heartbeats gets beyond that of `span`
     * @param stalls of healthy hosts
     */
    RunQos(const RunRecord& record,
           const faults::FaultLog& log,
           std::vector<ObserverPair> pairs,
           std::vector<std::string> detectors,
           const RunSpan& span,
           const std::map<std::string, Time>& graces = {},
           std::vector<faults::PauseSpan> stalls = {});

    const std::vector<ObserverPair>& GetPairs() const;
    const std::vector<std::string>& GetDetectors() const;
    const RunSpan& GetSpan() const;

    /** @return mistakes and exposure of a detector that ran, for a pair under watch */
    const detection::QosReport& Of(const std::string& detector, ObserverPair pair) const;

    /** @return when suspicion is no mistake (faults::ExcusedTimes), for a pair under watch */
    const std::vector<detection::FaultInterval>& ExcusedOf(ObserverPair pair) const;

    /**
     * Writes qos.csv; T_D there is that of the times in which the target fell silent for the
     * observer (faults::SilentTimes).
     * @param path of the file
     * @param detectors as asked for
     */
    void Write(const std::string& path, const std::vector<DetectorRequest>& detectors) const;

    /**
     * Writes mistakes.csv: when which observer was wrong to suspect a target.
     * @param path of the file
     */
    void WriteMistakes(const std::string& path) const;

  private:
    const RunRecord& m_record;
    const faults::FaultLog& m_log;
    std::vector<ObserverPair> m_pairs;
    std::vector<std::string> m_detectors;
    RunSpan m_span;
    std::map<ObserverPair, std::vector<detection::FaultInterval>> m_excused;
    std::map<std::pair<std::string, ObserverPair>, detection::QosReport> m_reports;
};

} // namespace ns3

#endif /* RUN_QOS_H */
