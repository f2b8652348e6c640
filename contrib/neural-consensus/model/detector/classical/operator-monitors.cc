// SPDX-License-Identifier: MIT
#include "operator-monitors.h"

#include "detector-parameter-reader.h"
#include "failure-detector.h"
#include "fixed-timeout-detector.h"
#include "missed-turns-detector.h"
#include "missed-votes-detector.h"
#include "stalled-head-detector.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

/**
 * @file
 * The defaults come from Tenderduty's example-config.yml, x/slashing of the Cosmos SDK, the Hub's
 * settings, presets/mainnet of Ethereum's consensus-specs, rpc-client-types of Solana's agave,
 * BNB's SlashIndicator.sol, op-conductor's health/monitor.go, seq_coordinator.go of Arbitrum's
 * nitro, and Wormhole's processor/cleanup.go.
 *
 * The real Ethereum looks at epochs that are not final, and the real Wormhole at missing
 * signatures. Tenderduty suspects a restarted validator until it votes again, which the scores
 * count as wrong. If a validator is cut off from a monitor, other servers still forward its votes
 * as signed statements, unless the run has --evidence=0.
 */

namespace ns3::detection
{

namespace
{

using std::chrono::hours;
using std::chrono::seconds;

constexpr std::size_t MOST_ENTRIES = 1000000;

/** A rule over the latest entries: how many votes may be missing in how many. */
struct VoteRule
{
    std::string_view name;
    std::size_t window;
    std::size_t missed;
};

constexpr std::array VOTE_RULES{
    VoteRule{"tenderduty", 5, 5},         // example-config.yml: consecutive_missed
    VoteRule{"cosmos-sdk", 100, 51},      // x/slashing: below half of the window signed
    VoteRule{"cosmos-hub", 10000, 9501},  // the same module with the Hub's 5 %
    VoteRule{"ethereum", 4 * 32, 4 * 32}, // MIN_EPOCHS_TO_INACTIVITY_PENALTY, in slots
    VoteRule{"solana", 128, 128},         // DELINQUENT_VALIDATOR_SLOT_DISTANCE
};

/** The monitors that are not a program's own detectors, and whether each counts votes or turns. */
std::map<std::string, bool>&
Monitors()
{
    static std::map<std::string, bool> countsVotes;
    return countsVotes;
}

/** Registers a monitor, unless a program has a detector of its own by that name. */
void
Register(const std::string& name, FailureDetectorFactory make, bool countsVotes = false)
{
    const auto& known = FailureDetectorNames();
    if (!std::ranges::contains(known, name))
    {
        RegisterFailureDetector(name, std::move(make));
        Monitors()[name] = countsVotes;
    }
}

void
RegisterVoteRule(const VoteRule& rule)
{
    Register(
        std::string(rule.name),
        [rule](DetectorParameterReader& keys, Nanos /* period */, ObserverMemory& /* memory */) {
            const std::size_t window = keys.Count("window", rule.window, 1, MOST_ENTRIES);
            const std::size_t missed =
                keys.Count("missed", std::min(rule.missed, window), 1, window);
            return std::make_unique<MissedVotesDetector>(window, missed);
        },
        true);
}

void
RegisterTimeout(const std::string& name, Nanos timeout)
{
    Register(
        name,
        [timeout](DetectorParameterReader& keys, Nanos /* period */, ObserverMemory& /* memory */) {
            return std::make_unique<FixedTimeoutDetector>(keys.Duration("timeout", timeout, true));
        });
}

} // namespace

void
RegisterOperatorMonitors()
{
    for (const VoteRule& rule : VOTE_RULES)
    {
        RegisterVoteRule(rule);
    }
    Register(
        "bnb",
        [](DetectorParameterReader& keys, Nanos /* period */, ObserverMemory& /* memory */) {
            const Nanos window = keys.Duration("window", hours(24), true);
            // 50 a day at blocks of 3 s, scaled to those of 0.45 s.
            const std::size_t missed = keys.Count("missed", 333, 1, MOST_ENTRIES);
            return std::make_unique<MissedTurnsDetector>(window, missed);
        },
        true);
    Register("op-conductor",
             [](DetectorParameterReader& keys, Nanos /* period */, ObserverMemory& /* memory */) {
                 const Nanos timeout = keys.Duration("timeout", seconds(5), true);
                 const Nanos interval = keys.Duration("interval", seconds(1), true);
                 return std::make_unique<StalledHeadDetector>(timeout, interval);
             });
    // seq_coordinator.go: a sequencer locks out the others for a minute after each renewal. It
    // stops half a minute before the lock expires, but the others see only the lock.
    RegisterTimeout("arbitrum", seconds(60));
    RegisterTimeout("wormhole", seconds(30)); // when what is not signed yet is looked at again
}

bool
IsOperatorMonitor(const std::string& name)
{
    return Monitors().contains(name);
}

bool
CountsVotes(const std::string& name)
{
    return IsOperatorMonitor(name) && Monitors().at(name);
}

} // namespace ns3::detection
