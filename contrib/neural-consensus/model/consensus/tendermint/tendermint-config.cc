#include "tendermint-config.h"

#include <algorithm>
#include <stdexcept>
#include <string>

namespace ns3::tendermint
{

namespace
{

/** So that three times the total is no overflow. */
constexpr Power MAX_TOTAL_POWER = Power{1} << 60;

void
Require(bool holds, const char* what)
{
    if (!holds)
    {
        throw std::invalid_argument(std::string("tendermint: ") + what);
    }
}

void
CheckValidators(const Config& config)
{
    std::vector<ValidatorId> ids;
    Power total = 0;
    for (const Validator& validator : config.validators)
    {
        Require(validator.id != NO_VALIDATOR, "validators: ids begin at 1");
        Require(validator.power > 0, "validators: power must be above 0");
        Require(validator.power <= MAX_TOTAL_POWER - total,
                "validators: all power together must be at most 2^60");
        total += validator.power;
        ids.push_back(validator.id);
    }
    std::ranges::sort(ids);
    Require(std::ranges::adjacent_find(ids) == ids.end(), "validators: each may stand there once");
    Require(std::ranges::binary_search(ids, config.id), "id: must be a validator");
}

} // namespace

void
CheckConfig(const Config& config)
{
    CheckValidators(config);
    Require(config.proposeTimeout > Duration::zero(), "proposeTimeout: must be above 0");
    Require(config.prevoteTimeout > Duration::zero(), "prevoteTimeout: must be above 0");
    Require(config.precommitTimeout > Duration::zero(), "precommitTimeout: must be above 0");
    Require(config.timeoutIncrement >= Duration::zero(), "timeoutIncrement: must be at least 0");
    Require(config.commitDelay >= Duration::zero(), "commitDelay: must be at least 0");
}

} // namespace ns3::tendermint
