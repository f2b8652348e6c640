#include "tendermint-invariants.h"

#include "model/codec/format.h"

#include <string>
#include <utility>

namespace ns3::tendermint
{

namespace
{

void
Require(bool holds, const char* property, ValidatorId id, Height height, const char* what)
{
    if (!holds)
    {
        throw InvariantViolation(
            Format("{}: validator {} at height {} {}", property, id, height, what));
    }
}

/** Counted anew, so that a mistake of the core's own counting shows. */
bool
IsQuorum(const ValidatorSet& validators, Power power)
{
    Power total = 0;
    for (const Validator& validator : validators.GetAll())
    {
        total += validator.power;
    }
    return power > 2 * (total - power); // more than 2/3
}

/** @return whether a validator has seen a quorum of prevotes for a value in a round */
bool
HasPrevotes(const TendermintCore& core, Round round, ValueId value)
{
    const auto found = core.GetMessages().find(round);
    return found != core.GetMessages().end() &&
           IsQuorum(core.GetValidators(), found->second.prevotes.GetPower(value));
}

} // namespace

InvariantChecker::InvariantChecker(ValidatorSet validators)
    : m_validators(std::move(validators))
{
}

InvariantChecker::Last
InvariantChecker::Describe(const TendermintCore& core)
{
    return {core.GetHeight(),
            core.GetRound(),
            core.GetStep(),
            core.GetDecidedHeight(),
            core.GetLockedValue(),
            core.GetLockedRound(),
            false};
}

void
InvariantChecker::AfterRestart(const TendermintCore& core, const DurableState& durable)
{
    const ValidatorId id = core.GetConfig().id;
    if (m_distrusted.contains(id))
    {
        return;
    }
    Require(core.GetDecidedHeight() <= m_chain.size(),
            "no gaps",
            id,
            core.GetHeight(),
            "restarts beyond the chain");
    m_last[id] = Describe(core);
    m_last[id].restarted = true;
    m_last[id].decided = durable.chain.size(); // what a crash kept from the disk is decided again
}

void
InvariantChecker::AfterStep(const TendermintCore& core, const Update& update)
{
    const ValidatorId id = core.GetConfig().id;
    if (m_distrusted.contains(id))
    {
        return;
    }
    Last& last = m_last[id];
    const Last now = Describe(core);
    Require(std::tie(now.height, now.round, now.step) >=
                std::tie(last.height, last.round, last.step),
            "progress",
            id,
            now.height,
            "goes back");
    CheckLock(last, core);
    for (const Message& message : update.messages)
    {
        const auto* vote = std::get_if<Vote>(&message);
        if (vote && vote->type == VoteType::PREVOTE && vote->height == last.height)
        {
            CheckPrevote(last, core, *vote);
        }
    }
    if (update.decision)
    {
        CheckDecision(last, id, *update.decision);
    }
    Require(now.decided == last.decided + (update.decision ? 1 : 0),
            "no gaps",
            id,
            now.height,
            "is beyond what it decided");
    last = now;
}

void
InvariantChecker::CheckLock(const Last& before, const TendermintCore& core) const
{
    const Round round = core.GetLockedRound();
    const ValueId value = core.GetLockedValue();
    const bool newHeight = core.GetHeight() != before.height;
    if (round == NO_ROUND
            ? newHeight || before.lockedRound == NO_ROUND
            : !newHeight && round == before.lockedRound && value == before.lockedValue)
    {
        return;
    }
    Require((newHeight || round > before.lockedRound) && HasPrevotes(core, round, value),
            "locks",
            core.GetConfig().id,
            core.GetHeight(),
            "changes its lock without a quorum of prevotes in a later round (line 36)");
}

void
InvariantChecker::CheckPrevote(const Last& before,
                               const TendermintCore& core,
                               const Vote& vote) const
{
    if (before.restarted)
    {
        return; // it repeats what it said before it had the lock
    }
    const bool free = before.lockedRound == NO_ROUND;
    bool allowed = vote.value == NIL || free || vote.value == before.lockedValue;
    for (Round round = before.lockedRound; !allowed && round < vote.round; ++round)
    {
        allowed = HasPrevotes(core, round, vote.value);
    }
    Require(allowed, "locks", vote.validator, vote.height, "prevotes against its lock (line 29)");

    const auto found = core.GetMessages().find(vote.round);
    if (vote.value != NIL || found == core.GetMessages().end() ||
        found->second.proposals.size() != 1)
    {
        return;
    }
    const auto& [proposal, valid] = found->second.proposals.front();
    const Round validRound = proposal.validRound;
    const bool counts = validRound == NO_ROUND || HasPrevotes(core, validRound, proposal.value);
    const bool refused = !free && proposal.value != before.lockedValue &&
                         (validRound == NO_ROUND || before.lockedRound > validRound);
    Require(!valid || !counts || refused,
            "locks",
            vote.validator,
            vote.height,
            "prevotes nil where a rule has it prevote the value (lines 23 and 29)");
}

void
InvariantChecker::CheckDecision(const Last& before, ValidatorId id, const Commit& commit)
{
    Require(commit.height == before.decided + 1, "no gaps", id, commit.height, "leaves some out");
    if (commit.height > m_chain.size())
    {
        m_chain.push_back(commit);
    }
    Require(m_chain[commit.height - 1].value == commit.value,
            "agreement",
            id,
            commit.height,
            "decides another value than was decided");
    Power power = 0;
    std::set<ValidatorId> signers;
    for (const CommitSignature& signature : commit.signatures)
    {
        const ValidatorId signer = signature.validator;
        power += signers.insert(signer).second ? m_validators.GetPower(signer) : 0;
        const auto said = m_said.find(
            {signer, commit.height, commit.round, static_cast<uint8_t>(VoteType::PRECOMMIT)});
        const bool watched = m_last.contains(signer);
        // One that is alone sends nothing.
        const bool sent = said == m_said.end() ? signer == id : said->second.first == commit.value;
        Require(!watched || sent,
                "quorum",
                id,
                commit.height,
                "counts a precommit that its validator did not send");
    }
    Require(IsQuorum(m_validators, power), "quorum", id, commit.height, "decides without one");
}

void
InvariantChecker::AfterSend(const Message& message)
{
    Position position;
    std::pair<ValueId, Round> said;
    if (const auto* vote = std::get_if<Vote>(&message))
    {
        position = {vote->validator, vote->height, vote->round, static_cast<uint8_t>(vote->type)};
        said = {vote->value, NO_ROUND};
    }
    else
    {
        const Proposal& proposal = std::get<Proposal>(message);
        position = {proposal.proposer, proposal.height, proposal.round, 0};
        said = {proposal.value, proposal.validRound};
    }
    const ValidatorId id = std::get<0>(position);
    Require(m_distrusted.contains(id) || m_said.emplace(position, said).first->second == said,
            "one vote a position",
            id,
            std::get<1>(position),
            "says two different things in one round");
}

void
InvariantChecker::Distrust(ValidatorId id)
{
    m_distrusted.insert(id);
    m_last.erase(id);
}

const std::vector<Commit>&
InvariantChecker::GetChain() const
{
    return m_chain;
}

} // namespace ns3::tendermint
