#ifndef SCENARIO_OPTION_TABLE_H
#define SCENARIO_OPTION_TABLE_H

#include "scenario-options.h"

#include <boost/program_options/options_description.hpp>
#include <string>
#include <vector>

namespace ns3
{

/** The texts of the options whose meaning depends on other options, or on ns-3's attributes. */
struct RawScenarioOptions
{
    std::string topology, nodes, stretch, stack, radios, queueDisc, loadStart, stallsStretch;
    std::string protocol, servers, voters, powers, electionTimeout;
    std::string faultFile, faultLanes, faultWeights, actOn, watch;
    std::vector<std::string> operations, hostStalls, faults, detectors;
    bool writeConfig{false};
};

/**
 * @param raw where the texts go that cannot be read yet
 * @param options where all other values go
 * @return all options of `consensus-scenario` with their help
 */
boost::program_options::options_description DescribeScenarioOptions(RawScenarioOptions& raw,
                                                                    ScenarioOptions& options);

} // namespace ns3

#endif /* SCENARIO_OPTION_TABLE_H */
