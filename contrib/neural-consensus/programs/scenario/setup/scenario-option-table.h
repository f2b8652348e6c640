#ifndef SCENARIO_OPTION_TABLE_H
#define SCENARIO_OPTION_TABLE_H

#include "scenario-options.h"

#include <boost/program_options/options_description.hpp>
#include <string>
#include <vector>

namespace ns3
{

/** The options as text, before they are read. */
struct RawScenarioOptions
{
    std::string topology, nodes, linkRate, linkDelay, jitter, loss, burstLoss, duplicate, reorder;
    std::string radios, distance, backgroundLoad, duration, clients, requestRate, transport, watch,
        profile;
    std::string tcpFlows, queueDisc;
    std::vector<std::string> detectors, faults;
    std::vector<std::string> operations, hostStalls;
    std::string config, faultFile, faultGap, faultLanes, faultSplits, faultWeights, voters;
    std::string actOn, stack, stretch, stallsStretch, electionTimeout, latencyLimit;
    std::string protocol, servers, blockSize, commitDelay, powers, preset;
    std::string timeCompression, warmUp, loadStart, loadShift, nodeSpread;
    bool writeConfig{false};
};

/**
 * @param raw where the text of options goes that need reading
 * @param options where switches go, and text that needs none
 * @return all options of `consensus-scenario` with their help
 */
boost::program_options::options_description DescribeScenarioOptions(RawScenarioOptions& raw,
                                                                    ScenarioOptions& options);

} // namespace ns3

#endif /* SCENARIO_OPTION_TABLE_H */
