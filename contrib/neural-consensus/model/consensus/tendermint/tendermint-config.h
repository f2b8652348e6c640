#ifndef TENDERMINT_CONFIG_H
#define TENDERMINT_CONFIG_H

#include "tendermint-types.h"

#include <functional>
#include <vector>

namespace ns3::tendermint
{

/** Who may vote, and with how much power. */
struct Validator
{
    ValidatorId id{NO_VALIDATOR};
    Power power{1}; //!< above 0
};

/** Settings of one validator. All of a network have the same but for `id`. */
struct Config
{
    ValidatorId id{NO_VALIDATOR};      //!< this one, among `validators`
    std::vector<Validator> validators; //!< without duplicates

    // Timeouts (lines 57 to 67), as CometBFT and Malachite have them.
    Duration proposeTimeout{std::chrono::milliseconds(3000)};   //!< in round 0, above 0
    Duration prevoteTimeout{std::chrono::milliseconds(1000)};   //!< in round 0, above 0
    Duration precommitTimeout{std::chrono::milliseconds(1000)}; //!< in round 0, above 0
    Duration timeoutIncrement{std::chrono::milliseconds(500)};  //!< more of each in each round

    /**
     * Pause between a decision and the next height, in which late precommits arrive. The paper and
     * Malachite have none; `timeout_commit` of CometBFT, 1 s there.
     */
    Duration commitDelay{};

    /**
     * Power that has to be seen in a later round before this validator goes there (line 55): more
     * than 1/3, or more than 2/3 as CometBFT wants it.
     */
    bool skipNeedsQuorum{false};

    /**
     * Who proposes in a round. Empty for turns by power (proposer-schedule.h), which is what
     * CometBFT and Malachite do.
     */
    std::function<ValidatorId(Height, Round)> proposer;
};

/**
 * Checks settings.
 * @param config settings
 * @throws std::invalid_argument naming the setting that is out of range
 */
void CheckConfig(const Config& config);

} // namespace ns3::tendermint

#endif /* TENDERMINT_CONFIG_H */
