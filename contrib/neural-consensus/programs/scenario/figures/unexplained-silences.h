// SPDX-License-Identifier: MIT
#ifndef UNEXPLAINED_SILENCES_H
#define UNEXPLAINED_SILENCES_H

#include "programs/scenario/setup/cluster-observation.h"
#include "run-qos.h"
#include "run-setting.h"

#include "ns3/application-container.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{

/** Finds long times in which a server keeps sending to another one, and nothing arrives. */
class UnexplainedSilences
{
  public:
    /** Begins to listen. It has to stay in place until the run has ended. */
    UnexplainedSilences(const ApplicationContainer& servers, const ClusterObservation& observation);

    /** Adds a note to the setting if no fault, partition, stall or full queue explains a silence.
     */
    void AddNote(const faults::FaultLog& log, const RunSpan& span, RunSetting& setting);

  private:
    /** The heartbeats and messages on a path since the last one that arrived. */
    struct Silence
    {
        Nanos first{};
        Nanos last{};
        uint32_t sent{0};
    };

    void OnSent(ObserverPair pair);
    void End(ObserverPair pair);

    uint32_t m_servers;
    Nanos m_shortest; //!< silence that counts
    std::map<ObserverPair, Silence> m_open;
    std::vector<std::pair<ObserverPair, Silence>> m_long;
};

} // namespace ns3

#endif /* UNEXPLAINED_SILENCES_H */
