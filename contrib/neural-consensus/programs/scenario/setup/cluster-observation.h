// SPDX-License-Identifier: MIT
#ifndef CLUSTER_OBSERVATION_H
#define CLUSTER_OBSERVATION_H

#include "model/detector/neural/detector-request.h"
#include "programs/files/run-recorder.h"

#include "ns3/node-container.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Who watches whom in a run: the heartbeats and detectors that are installed on the servers. */
class ClusterObservation
{
  public:
    /**
     * @param servers hosts 1..n
     * @throws std::invalid_argument if two detectors of a server have the same label
     */
    explicit ClusterObservation(const NodeContainer& servers);

    /** Has everything that is observed recorded. */
    void Watch(RunRecorder& recorder);

    /** @return the neural detectors that kept reporting most peers as slow, on most servers */
    std::vector<std::string> BlamingMostServers() const;

    /** @return the detectors with this label, by the servers that have one */
    std::map<uint32_t, detection::SuspicionSource*> Sources(const std::string& label) const;

    /** @return (observer, target) under watch, in order; all pairs where no heartbeats are sent */
    const std::vector<ObserverPair>& Pairs() const;

    /** @return what the detectors are: the classical ones in their order, swim, the neural ones */
    const std::vector<DetectorRequest>& Detectors() const;

    /** @return their names in files and tables */
    std::vector<std::string> Labels() const;

    /** @return the model of each neural detector, by its name */
    const std::map<std::string, ModelInUse>& Models() const;

    /** @return the heartbeat monitors */
    const std::vector<Ptr<HeartbeatMonitor>>& Monitors() const;

    /** @return the features that all observers see; CORE if there are no observers */
    neural::Profile Profile() const;

    /** @return mean time between two heartbeats of a server to a peer */
    Time Period() const;

    /** @return by label, the time that a detector without heartbeats needs to hear of a return */
    std::map<std::string, Time> OwnGraces() const;

    /** @return standard deviation of the gaps between arrivals, on a path with this jitter */
    Time PairNoise(Time jitter) const;

    /** @return UDP ports in use, by the attribute that says which */
    std::vector<std::pair<std::string, uint16_t>> Ports() const;

  private:
    /** A detector on a server. */
    struct Detector
    {
        uint32_t observer;                  //!< the server
        detection::SuspicionSource* source; //!< kept by its node
        Ptr<DatagramProcess> carrier;       //!< of the messages that it lives on
    };

    void FindPairs(const NodeContainer& servers);
    void FindDetectors(const NodeContainer& servers);
    void AddNeural(uint32_t observer, Ptr<NeuralFailureDetector> detector, Ptr<Node> node);
    /** @return whether it is the first detector with its label */
    bool Add(const Detector& detector,
             DetectorKind kind,
             const detection::DetectorSpec& spec,
             const neural::ResolvedDetector& resolved = {});

    uint32_t m_servers;
    std::vector<Ptr<HeartbeatMonitor>> m_monitors;
    std::vector<Ptr<NeuralObserver>> m_observers;
    std::vector<Ptr<NeuralFailureDetector>> m_neural;
    std::vector<Detector> m_detectors;
    std::vector<DetectorRequest> m_kinds;                   //!< one for each label
    std::vector<ObserverPair> m_pairs;                      //!< sorted
    std::map<std::string, ModelInUse> m_models;             //!< by label
    std::map<std::string, std::set<uint32_t>> m_unfamiliar; //!< observers, by detector
};

} // namespace ns3

#endif /* CLUSTER_OBSERVATION_H */
