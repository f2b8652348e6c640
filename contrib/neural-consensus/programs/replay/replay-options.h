#ifndef REPLAY_OPTIONS_H
#define REPLAY_OPTIONS_H

#include "recording-replay.h"

#include <string>
#include <vector>

namespace ns3
{

/** Options of replay-detectors. */
struct ReplayOptions
{
    bool help{false};               //!< only print `helpText`
    std::string helpText;           //!< every option
    std::string trace;              //!< recording to replay
    ReplaySetup setup;              //!< what to replay, and how
    std::string qos;                //!< file to write, empty for none
    std::string levels;             //!< file to write, empty for none
    std::string suspicions;         //!< file to write, empty for none
    bool quiet{false};              //!< neither progress nor table
    std::string inputs;             //!< file to write, empty for none
    std::string heartbeats;         //!< file to write, empty for none
    std::string deadlines;          //!< file to read, empty for none
    std::vector<double> equalRates; //!< at which detectors are compared, an hour of a pair

    /** @return whether anything is asked for that needs a replay */
    bool Replays() const;
};

/**
 * Reads detectors of which a key may have several values.
 * @param texts each NAME[:key=value[/value...],...][,NAME...]
 * @return every combination of values, the last key changing fastest
 * @throws std::invalid_argument in one line that names what is wrong and what was expected
 */
std::vector<detection::DetectorSpec> ReadSweeps(const std::vector<std::string>& texts);

/**
 * @param argc as in main()
 * @param argv as in main()
 * @throws std::exception in one line that names the option and what was expected
 */
ReplayOptions ParseReplayOptions(int argc, char* argv[]);

} // namespace ns3

#endif /* REPLAY_OPTIONS_H */
