#ifndef SCENARIO_OBSERVATION_H
#define SCENARIO_OBSERVATION_H

#include "scenario-options.h"
#include "study/files/run-recorder.h"

#include "ns3/application-container.h"
#include "ns3/consensus-topology.h"
#include "ns3/failure-detector-bank.h"
#include "ns3/neural-failure-detector.h"
#include "ns3/neural-observer.h"
#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Who watches whom in a run: heartbeats, and the detectors that were asked for. */
class ScenarioObservation
{
  public:
    /**
     * Installs monitors and detectors on the topology's servers, to start when the network is
     * ready.
     * @throws std::invalid_argument where what the options ask for does not fit together
     */
    ScenarioObservation(const ScenarioOptions& options, const ConsensusTopology& topology);

    /** Has everything that is observed recorded. */
    void Watch(RunRecorder& recorder) const;

    /** Prints a line for each neural detector that most servers have found out of its depth. */
    void WarnOfUnfamiliarCluster(std::ostream& out) const;

    /** @return the detector on a server that was asked for as this text */
    detection::SuspicionSource& Source(uint32_t observer, const std::string& text) const;

    /** @return (observer, target) under watch, in order */
    const std::vector<ObserverPair>& Pairs() const;

    /** @return the detectors' names in files and tables: the classical ones in the order asked for,
     * swim, neural */
    const std::vector<std::string>& Labels() const;

    /** @return by the name of each neural detector, which network decides on its suspicions */
    const std::map<std::string, std::string>& Deciders() const;

    /** @return mean time between two heartbeats of a server to a peer */
    Time Period() const;

    /** @return largest deviation of a heartbeat from its time, as it is sent */
    Time SendingJitter() const;

    /** @return UDP ports in use, by the attribute that says which */
    std::vector<std::pair<std::string, uint16_t>> Ports() const;

  private:
    /** A detector on a server. */
    struct Detector
    {
        uint32_t observer;                  //!< the server
        detection::SuspicionSource* source; //!< kept by what stands below
        Ptr<DatagramProcess> carrier;       //!< of messages of its own, if it has any
    };

    void InstallMonitors(const ScenarioOptions& options, const ConsensusTopology& topology);
    void InstallDetectors(const ScenarioOptions& options, const ConsensusTopology& topology);

    ApplicationContainer m_monitors;                  //!< one on each server
    std::vector<Ptr<FailureDetectorBank>> m_banks;    //!< classical detectors, if any
    ApplicationContainer m_swim;                      //!< one on each server where it runs
    std::vector<Ptr<NeuralObserver>> m_observers;     //!< where observations are written
    std::vector<Ptr<NeuralFailureDetector>> m_neural; //!< where the neural detector runs
    const ScenarioOptions& m_options;
    std::vector<Detector> m_detectors;                      //!< all that were asked for
    std::vector<ObserverPair> m_pairs;                      //!< sorted
    std::vector<std::string> m_labels;                      //!< of the detectors
    std::map<std::string, std::string> m_deciders;          //!< by label
    std::map<std::string, std::set<uint32_t>> m_unfamiliar; //!< observers, by detector
};

} // namespace ns3

#endif /* SCENARIO_OBSERVATION_H */
