#include "tendermint-twins.h"

#include "ns3/tendermint-proof-finder.h"

#include <exception>

namespace ns3::tendermint::test
{

namespace
{

using std::chrono::milliseconds;

std::vector<Config>
MakeConfigs(const TwinsPlan& plan)
{
    Config config;
    config.proposeTimeout = milliseconds(10);
    config.prevoteTimeout = config.precommitTimeout = milliseconds(5);
    config.timeoutIncrement = milliseconds(1);
    for (ValidatorId id = 1; id <= plan.validators; ++id)
    {
        config.validators.push_back({id, 1});
    }
    config.proposer = [plan](Height, Round round) {
        return static_cast<ValidatorId>(plan.firstProposer + round) % plan.validators + 1;
    };
    std::vector<Config> configs;
    for (ValidatorId node = 0; node < plan.validators + plan.twins; ++node)
    {
        config.id = node % plan.validators + 1;
        configs.push_back(config);
    }
    return configs;
}

Round
RoundOf(const Message& message)
{
    const auto* vote = std::get_if<Vote>(&message);
    return vote ? vote->round : std::get<Proposal>(message).round;
}

/** Runs until all correct validators have decided one height. */
void
RunToDecision(Network& network, const TwinsPlan& plan)
{
    const auto decided = [&] {
        for (Network::Node node = plan.twins; node < plan.validators; ++node)
        {
            if (network.GetCore(node).GetDecidedHeight() == 0)
            {
                return false;
            }
        }
        return true;
    };
    network.RunFor(milliseconds(25 * (plan.splits.size() + 1)));
    network.SetFilter({});
    network.GetWorld().relayInterval = milliseconds(1);
    network.StartRelaying();
    for (int step = 0; step < 100 && !decided(); ++step)
    {
        network.RunFor(milliseconds(10));
    }
    if (!decided())
    {
        throw std::logic_error("liveness: no decision after the last split");
    }
}

} // namespace

TwinsResult
RunTwins(const TwinsPlan& plan)
{
    const evidence::Keys keys = evidence::Keys::Make(plan.validators);
    evidence::TendermintProofFinder witness(NO_VALIDATOR, keys.ring);
    Network network(MakeConfigs(plan), World{milliseconds(1), milliseconds(1)}, 0);
    TwinsResult result;
    network.sign = [&](const Message& message) {
        const auto* vote = std::get_if<Vote>(&message);
        return vote ? keys.signers[vote->validator - 1].Sign(evidence::DigestOf(*vote))
                    : keys.signers[std::get<Proposal>(message).proposer - 1].Sign(
                          evidence::DigestOf(std::get<Proposal>(message)));
    };
    network.onReceive = [&](Network::Node node, const Message& message) {
        const bool correct = node >= plan.twins && node < plan.validators;
        if (!correct)
        {
            return;
        }
        for (const auto& proof : witness.Receive(NO_VALIDATOR, message))
        {
            result.proven.insert(proof.accused);
        }
    };
    network.SetFilter([&](Network::Node from, Network::Node to, const Message& message) {
        const auto round = static_cast<std::size_t>(RoundOf(message));
        return round >= plan.splits.size() ||
               ((plan.splits[round] >> from ^ plan.splits[round] >> to) & 1) == 0;
    });
    network.Start();
    try
    {
        RunToDecision(network, plan);
    }
    catch (const std::exception& e)
    {
        result.failure = e.what();
        result.forked = result.failure.rfind("agreement", 0) == 0;
    }
    return result;
}

} // namespace ns3::tendermint::test
