// SPDX-License-Identifier: MIT
#ifndef RUN_RESULTS_H
#define RUN_RESULTS_H

#include "programs/files/run-folder.h"
#include "programs/scenario/setup/scenario-cluster.h"
#include "programs/scenario/setup/scenario-options.h"
#include "programs/truth/fault-history.h"

#include "ns3/consensus-topology.h"

#include <memory>
#include <string>

namespace ns3
{

class ClusterObservation;

/** @return what labels need to know of a cluster */
faults::LabelOptions LabelSettings(const ConsensusTopology& topology,
                                   const ClusterObservation& observation);

/**
 * The files, the report and the closing table of a run, whoever has set it up:
 * `consensus-scenario`, or a program with ConsensusResultsHelper. It finds heartbeats, detectors
 * and faults on the nodes. Call Watch(), run the simulation, and then call Finish() and Publish().
 */
class RunResults
{
  public:
    /**
     * Opens the folder, if the options have one.
     * @throws std::exception in one line if the files cannot be written
     */
    explicit RunResults(ScenarioOptions options);
    ~RunResults();

    /** @return the options, with the folder of the unfinished run as `out` */
    ScenarioOptions& Options();

    /** Begins to record, once all is installed. */
    void Watch(const ConsensusTopology& topology, std::unique_ptr<ScenarioCluster> cluster);

    /** @return when the last server was stopped, or else the present time */
    Time EndOfServers() const;

    /** Writes the files, and lets go of the simulation. */
    void Finish();

    /** Writes the report, puts the files in their place and prints the table. */
    void Publish();

  private:
    class Recording;

    /** What a run prints at its end. */
    struct ClosingText
    {
        std::string table;
        std::string advice; //!< comes last, after the paths of the files
    };

    ScenarioOptions m_options;
    std::string m_out;                   //!< as it was given
    std::unique_ptr<RunFolder> m_folder; //!< null without files
    std::unique_ptr<Recording> m_recording;
    ClosingText m_closing;
};

} // namespace ns3

#endif /* RUN_RESULTS_H */
