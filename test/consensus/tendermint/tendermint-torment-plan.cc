#include "tendermint-torment.h"

#include <sstream>

namespace ns3::tendermint::test
{

namespace
{

using std::chrono::milliseconds;

World
DrawWorld(Dice& dice)
{
    World world;
    world.delayMin = milliseconds(1);
    world.delayMax = dice.Milliseconds(2, 60);
    world.drop = 0.05 * static_cast<double>(dice.Below(5));
    world.duplicate = 0.05 * static_cast<double>(dice.Below(5));
    world.writeMax = dice.Milliseconds(0, 20);
    world.crash = dice.Pick({0.0, 0.02, 0.1});
    world.relayInterval = dice.Milliseconds(20, 100);
    return world;
}

/** Settings that all validators share. */
Config
DrawConfig(Dice& dice)
{
    Config config;
    config.proposeTimeout = dice.Milliseconds(100, 300);
    config.prevoteTimeout = dice.Milliseconds(30, 100);
    config.precommitTimeout = dice.Milliseconds(30, 100);
    config.timeoutIncrement = dice.Milliseconds(10, 50);
    config.commitDelay = dice.Pick({Duration(0), Duration(0), Duration(milliseconds(100))});
    config.skipNeedsQuorum = dice.OnceIn(4);
    const auto count = static_cast<ValidatorId>(4 + dice.Below(4));
    const uint64_t power = dice.Pick<uint64_t>({1, 1, 2, 5});
    for (ValidatorId id = 1; id <= count; ++id)
    {
        config.validators.push_back({id, 1 + dice.Below(power)});
    }
    return config;
}

} // namespace

TormentPlan
DrawPlan(Dice& dice)
{
    TormentPlan plan;
    plan.world = DrawWorld(dice);
    Config config = DrawConfig(dice);
    const ValidatorSet validators(config.validators);
    Power faulty = 0;
    for (const Validator& validator : config.validators)
    {
        const bool fails = dice.OnceIn(2) && 3 * (faulty + validator.power) < validators.GetTotal();
        faulty += fails ? validator.power : 0;
        plan.faults.push_back(
            fails ? dice.Pick({Fault::SILENT, Fault::TWIN, Fault::LIAR, Fault::LIAR})
                  : Fault::NONE);
        config.id = validator.id;
        plan.configs.push_back(config);
    }
    for (std::size_t i = 0; i < plan.faults.size(); ++i)
    {
        if (plan.faults[i] == Fault::TWIN)
        {
            plan.configs.push_back(Config(plan.configs[i]));
        }
    }
    plan.clockDrift = dice.Pick({0.0, 0.01, 0.2});
    plan.clocksJump = dice.OnceIn(3);
    plan.networkSeed = dice.Number();
    return plan;
}

std::string
TormentPlan::Describe() const
{
    static const char* const names[] = {"", " silent", " twin", " liar"};
    const Config& config = configs.front();
    const auto inMs = [](Duration time) { return time / milliseconds(1); };
    std::ostringstream out;
    out << "powers";
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        out << ' ' << config.validators[i].power << names[static_cast<std::size_t>(faults[i])];
    }
    out << ", timeouts " << inMs(config.proposeTimeout) << '/' << inMs(config.prevoteTimeout) << '/'
        << inMs(config.precommitTimeout) << '+' << inMs(config.timeoutIncrement) << " ms, pause "
        << inMs(config.commitDelay) << " ms" << (config.skipNeedsQuorum ? ", skips by quorum" : "")
        << ", delay to " << inMs(world.delayMax) << " ms, lost " << world.drop << ", twice "
        << world.duplicate << ", writes to " << inMs(world.writeMax) << " ms, relayed each "
        << inMs(world.relayInterval) << " ms, clocks " << clockDrift
        << (clocksJump ? " and jumps" : "");
    return out.str();
}

} // namespace ns3::tendermint::test
