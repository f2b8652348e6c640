// SPDX-License-Identifier: MIT
#ifndef CONSENSUS_RESULTS_HELPER_H
#define CONSENSUS_RESULTS_HELPER_H

#include "ns3/consensus-topology.h"

#include <set>
#include <string>

namespace ns3
{

/**
 * Gives a program with a main() of its own the results of `consensus-scenario`: labels, scores, the
 * closing table and all other files (doc/reference/files.md). It is in the library
 * neural-consensus\::neural-consensus-study.
 *
 * @code
 * ConsensusResultsHelper("results/mine").Enable("report").Enable("pcap").Install(topology);
 * @endcode
 */
class ConsensusResultsHelper
{
  public:
    /** @param folder for the files, made if missing; empty for the closing table alone */
    explicit ConsensusResultsHelper(std::string folder);

    /**
     * Asks for a further result. This leaves the run as it is, with one exception: observations,
     * incidents, heartbeat-trace and round-trip-trace install missing heartbeats.
     * @param option of `consensus-scenario`, without dashes: report, pcap, observations and the
     *        others that name a file; or brief, verbose or quiet, which choose what is printed
     * @throws std::invalid_argument listing the options, if it is none of them
     */
    ConsensusResultsHelper& Enable(const std::string& option);

    /**
     * Records the servers, clients, detectors and faults of a cluster. Call it after their helpers,
     * and before Simulator::Run(). Simulator::Destroy() writes the results; if it cannot, it ends
     * the program with one line and status 2. Each cluster of a simulation takes its own folder.
     * Hosts may also have no protocol; figures of leaders and clients are then left out.
     * @throws std::exception in one line, if only some hosts have a server or the folder cannot be
     * used
     */
    void Install(const ConsensusTopology& topology) const;

  private:
    std::string m_folder;
    std::set<std::string> m_files;
    std::set<std::string> m_printing; //!< brief, verbose or quiet
};

} // namespace ns3

#endif /* CONSENSUS_RESULTS_HELPER_H */
