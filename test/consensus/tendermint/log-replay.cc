#include "log-replay.h"

#include "ns3/tendermint-core.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace nctest
{

namespace
{

using namespace ns3::tendermint;
using nlohmann::json;

constexpr auto KINDS = {RoundStep::PROPOSE, RoundStep::PREVOTE, RoundStep::PRECOMMIT};

/** Between the names of a log and the numbers of the core. Its heights begin at 0. */
class Names
{
  public:
    explicit Names(const json& weights)
    {
        for (const auto& [name, power] : weights.items()) // sorted by name
        {
            m_validators.push_back(name);
        }
    }

    ValidatorId Validator(const json& name) const
    {
        const auto found =
            std::find(m_validators.begin(), m_validators.end(), name.get<std::string>());
        return static_cast<ValidatorId>(found - m_validators.begin()) + 1;
    }

    std::string Validator(ValidatorId id) const
    {
        return m_validators.at(id - 1);
    }

    ValidatorId Proposer(Round round) const
    {
        return static_cast<ValidatorId>((round + 1) % static_cast<Round>(m_validators.size())) + 1;
    }

    ValueId Value(const json& name)
    {
        if (name.is_null())
        {
            return NIL;
        }
        const auto found = std::find(m_values.begin(), m_values.end(), name.get<std::string>());
        const auto position = found - m_values.begin();
        if (found == m_values.end())
        {
            m_values.push_back(name);
        }
        return static_cast<ValueId>(position) + 1;
    }

    json NameOf(ValueId value) const
    {
        return value == NIL ? json() : json(m_values.at(value - 1));
    }

  private:
    std::vector<std::string> m_validators;
    std::vector<std::string> m_values;
};

class Replay
{
  public:
    Replay(const json& log, OwnMessages own)
        : m_own(own),
          m_names(log.at("weights")),
          m_config(MakeConfig(log)),
          m_disk{StartOfChain(log), {}},
          m_core(m_config, m_disk)
    {
    }

    /** @return what differs after a step, or "" */
    std::string Take(const json& step)
    {
        m_out.clear();
        const auto running = Running();
        const json& in = step.at("in");
        if (in.at("type") == "height")
        {
            return ""; // the core enters a height only when it begins
        }
        for (const json& part : in.at("type") == "certificate" ? in.at("votes") : json{in})
        {
            Feed(ToEvent(part));
        }
        for (const auto& [kind, round] : Running())
        {
            if (running.count({kind, round}) == 0)
            {
                m_out.insert(json{{"type", "schedule"},
                                  {"timeout", StepName(kind)},
                                  {"height", m_core.GetHeight() - 1},
                                  {"round", round}});
            }
        }
        const std::set<json> expected = WhatMatters(step);
        if (m_out != expected)
        {
            return "out is " + json(m_out).dump() + ", not " + json(expected).dump();
        }
        const json state = GetState();
        return state == step.at("state")
                   ? ""
                   : "state is " + state.dump() + ", not " + step.at("state").dump();
    }

    /**
     * The validator crashes and comes back with what it had written. All else of this height
     * happens to it again, so that it hears what it had not written.
     * @param step the last one that it took
     * @return what is different now, or ""
     */
    std::string Crash(const json& step)
    {
        const std::vector<Happening> happened = std::exchange(m_happened, {});
        const std::vector<Message> said = std::exchange(m_said, {});
        m_core = TendermintCore(m_config, m_disk);
        if (m_core.GetStep() != RoundStep::DECIDED)
        {
            Step(Tick{});
        }
        for (const Happening& what : happened)
        {
            Step(what);
        }
        if (m_said != said)
        {
            return "after a crash it says something else than before";
        }
        const json state = GetState();
        return state == step.at("state") || m_core.GetStep() == RoundStep::DECIDED
                   ? ""
                   : "after a crash, state is " + state.dump();
    }

  private:
    using Happening = decltype(Event::what);

    const Update& Step(const Happening& what)
    {
        const Height height = m_core.GetHeight();
        const Update& update = m_core.Step({TimePoint{}, what});
        for (const Record& record : update.records)
        {
            ApplyRecord(m_disk, record);
        }
        if (m_core.GetHeight() != height || update.decision)
        {
            m_happened.clear();
            m_said.clear();
        }
        if (!update.decision)
        {
            m_happened.push_back(what);
            m_said.insert(m_said.end(), update.messages.begin(), update.messages.end());
        }
        return update;
    }

    Config MakeConfig(const json& log) const
    {
        Config config;
        config.id = m_names.Validator(log.at("validator"));
        for (const auto& [name, power] : log.at("weights").items())
        {
            config.validators.push_back({m_names.Validator(json(name)), power});
        }
        config.proposer = [names = m_names](Height, Round round) { return names.Proposer(round); };
        return config;
    }

    /** All heights before that of the first state. */
    static std::vector<Commit> StartOfChain(const json& log)
    {
        std::vector<Commit> chain;
        const Height height = log.at("steps").at(0).at("state").at("height");
        while (chain.size() < height)
        {
            chain.push_back({chain.size() + 1, 0, 1, {}});
        }
        return chain;
    }

    Happening ToEvent(const json& in)
    {
        const std::string type = in.at("type");
        if (type == "start")
        {
            return Tick{};
        }
        if (type == "value")
        {
            return ProposeValue{m_core.GetHeight(),
                                m_core.GetRound(),
                                m_names.Value(in.at("value"))};
        }
        if (type == "timeout")
        {
            const auto kind = std::find_if(KINDS.begin(), KINDS.end(), [&](RoundStep step) {
                return in.at("timeout") == StepName(step);
            });
            return Timeout{m_core.GetHeight(), m_core.GetRound(), *kind};
        }
        const ValidatorId from = m_names.Validator(in.at("from"));
        const Height height = in.at("height").get<Height>() + 1;
        const Round round = in.at("round");
        const ValueId value = m_names.Value(in.at("value"));
        if (type == "proposal")
        {
            return ReceiveProposal{{from, height, round, value, in.at("validRound"), 0},
                                   in.at("value") != "invalid"};
        }
        const auto vote = type == "prevote" ? VoteType::PREVOTE : VoteType::PRECOMMIT;
        return Vote{from, vote, height, round, value, 0};
    }

    void Feed(const Happening& what)
    {
        std::deque<Happening> events{what};
        for (; !events.empty(); events.pop_front())
        {
            const Update& update = Step(events.front());
            if (update.valueWanted)
            {
                m_out.insert(json{{"type", "getValue"},
                                  {"height", update.valueWanted->height - 1},
                                  {"round", update.valueWanted->round}});
            }
            for (const Message& message : update.messages)
            {
                m_out.insert(ToJson(message));
                if (m_own == OwnMessages::ARE_INPUTS)
                {
                    continue;
                }
                if (const auto* vote = std::get_if<Vote>(&message))
                {
                    events.emplace_back(*vote);
                }
                else
                {
                    events.emplace_back(ReceiveProposal{std::get<Proposal>(message), true});
                }
            }
            if (update.decision)
            {
                m_out.insert(json{{"type", "decide"},
                                  {"height", update.decision->height - 1},
                                  {"round", update.decision->round},
                                  {"value", m_names.NameOf(update.decision->value)}});
            }
        }
    }

    json ToJson(const Message& message) const
    {
        if (const auto* vote = std::get_if<Vote>(&message))
        {
            return {{"type", vote->type == VoteType::PREVOTE ? "prevote" : "precommit"},
                    {"from", m_names.Validator(vote->validator)},
                    {"height", vote->height - 1},
                    {"round", vote->round},
                    {"value", m_names.NameOf(vote->value)}};
        }
        const auto& proposal = std::get<Proposal>(message);
        return {{"type", "proposal"},
                {"from", m_names.Validator(proposal.proposer)},
                {"height", proposal.height - 1},
                {"round", proposal.round},
                {"value", m_names.NameOf(proposal.value)},
                {"validRound", proposal.validRound}};
    }

    json GetState() const
    {
        return {{"height", m_core.GetHeight() - 1},
                {"round", m_core.GetRound()},
                {"step", StepName(m_core.GetStep())},
                {"lockedRound", m_core.GetLockedRound()},
                {"lockedValue", m_names.NameOf(m_core.GetLockedValue())},
                {"validRound", m_core.GetValidRound()},
                {"validValue", m_names.NameOf(m_core.GetValidValue())}};
    }

    /** @return the timeouts that run, with the round of each */
    std::set<std::pair<RoundStep, Round>> Running() const
    {
        std::set<std::pair<RoundStep, Round>> running;
        for (const RoundStep kind : KINDS)
        {
            if (m_core.GetTimeout(kind) != NEVER)
            {
                running.emplace(kind, m_core.GetRound());
            }
        }
        return running;
    }

    /** @return the output of a step, but for timeouts that can do nothing or were there before */
    std::set<json> WhatMatters(const json& step)
    {
        const json& state = step.at("state");
        std::set<json> out;
        for (const json& o : step.at("out"))
        {
            if (o.at("type") != "schedule")
            {
                out.insert(o);
                continue;
            }
            const bool acts = o.at("round") == state.at("round") &&
                              (o.at("timeout") == state.at("step") ||
                               (o.at("timeout") == "precommit" && state.at("step") != "decided"));
            if (acts && m_scheduled.insert(o).second)
            {
                out.insert(o);
            }
        }
        return out;
    }

    OwnMessages m_own;
    Names m_names;
    Config m_config;
    DurableState m_disk;
    TendermintCore m_core;
    std::vector<Happening> m_happened; //!< at this height
    std::vector<Message> m_said;       //!< at this height
    std::set<json> m_out;
    std::set<json> m_scheduled;
};

} // namespace

std::string
ReplayLog(const json& log, OwnMessages own, bool crashes)
{
    Replay replay(log, own);
    std::size_t number = 0;
    for (const json& step : log.at("steps"))
    {
        std::string difference = replay.Take(step);
        if (difference.empty() && crashes)
        {
            difference = replay.Crash(step);
        }
        if (!difference.empty())
        {
            return log.at("trace").get<std::string>() + ", step " + std::to_string(number) + ", " +
                   step.at("in").dump() + ": " + difference;
        }
        ++number;
    }
    return "";
}

} // namespace nctest
