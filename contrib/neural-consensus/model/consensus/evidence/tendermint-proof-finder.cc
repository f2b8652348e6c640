#include "tendermint-proof-finder.h"

#include <algorithm>
#include <optional>

namespace ns3::evidence
{

using tendermint::Message;
using tendermint::Proposal;
using tendermint::ValidatorId;

namespace
{

/** What two statements need to compare, to contradict each other. */
struct Assertion
{
    Position position;
    Claim claim;
    SignerSet signers;
};

/** @return what a validator's statement asserts; nothing of others */
std::optional<Assertion>
AssertionOf(const Statement& statement)
{
    if (const auto* vote = std::get_if<AggregateVote>(&statement))
    {
        return Assertion{PositionOf(*vote), ClaimOf(*vote), vote->voters};
    }
    const auto* proposal = std::get_if<Proposal>(&statement);
    if (!proposal || proposal->proposer < 1 || proposal->proposer > MAX_SIGNER)
    {
        return std::nullopt;
    }
    Assertion assertion{PositionOf(*proposal), ClaimOf(*proposal), {}};
    assertion.signers.Add(proposal->proposer);
    return assertion;
}

Statement
StatementOf(const Message& message)
{
    const auto* vote = std::get_if<tendermint::Vote>(&message);
    return vote ? Statement(Aggregate(*vote)) : Statement(std::get<Proposal>(message));
}

ValidatorId
SignerOf(const Message& message)
{
    const auto* vote = std::get_if<tendermint::Vote>(&message);
    return vote ? vote->validator : std::get<Proposal>(message).proposer;
}

Position
PositionOf(const Message& message)
{
    return std::visit([](const auto& said) { return evidence::PositionOf(said); }, message);
}

Claim
ClaimOf(const Message& message)
{
    return std::visit([](const auto& said) { return evidence::ClaimOf(said); }, message);
}

} // namespace

TendermintProofFinder::TendermintProofFinder(ValidatorId self, std::shared_ptr<const KeyRing> keys)
    : m_self(self),
      m_keys(std::move(keys)),
      m_signers(m_keys->GetCount()),
      m_told(m_keys->GetCount())
{
}

const std::vector<Proof>&
TendermintProofFinder::Receive(ValidatorId from, const Message& message)
{
    m_found.clear();
    const ValidatorId by = SignerOf(message);
    const Position position = PositionOf(message);
    Signed& signer = m_signers[by - 1];
    const auto known = signer.said.find(position);
    if (known != signer.said.end())
    {
        if (ClaimOf(known->second) != ClaimOf(message))
        {
            Convict(by,
                    StatementOf(known->second),
                    StatementOf(message),
                    from == by ? m_self : from);
        }
        return m_found;
    }
    if (signer.said.size() == MESSAGES_KEPT)
    {
        if (position < signer.said.begin()->first)
        {
            return m_found; // of long ago
        }
        signer.said.erase(signer.said.begin());
    }
    signer.said.emplace(position, message);
    signer.arrivals.resize(MESSAGES_KEPT);
    signer.arrivals[signer.added++ % MESSAGES_KEPT] = position;
    return m_found;
}

const std::vector<Proof>&
TendermintProofFinder::Listen(ValidatorId from, const Digest& digest)
{
    m_found.clear();
    const auto& statements = digest.GetStatements();
    for (auto statement = statements.begin(); statement != statements.end(); ++statement)
    {
        Compare(*statement, from);
        // Two that convict together may both be news.
        const auto asserted = AssertionOf(*statement);
        for (auto other = statements.begin(); asserted && other != statement; ++other)
        {
            const auto before = AssertionOf(*other);
            if (!before || before->position != asserted->position ||
                before->claim == asserted->claim)
            {
                continue;
            }
            const SignerSet both = before->signers.And(asserted->signers);
            for (ValidatorId id = 1; id <= m_signers.size() && both.Count() > 0; ++id)
            {
                if (both.Has(id))
                {
                    Convict(id, *other, *statement, from);
                }
            }
        }
    }
    return m_found;
}

void
TendermintProofFinder::Compare(const Statement& statement, ValidatorId witness)
{
    const auto asserted = AssertionOf(statement);
    for (ValidatorId id = 1; asserted && id <= m_signers.size(); ++id)
    {
        if (!asserted->signers.Has(id))
        {
            continue;
        }
        const auto& said = m_signers[id - 1].said;
        const auto known = said.find(asserted->position);
        if (known == said.end() || ClaimOf(known->second) == asserted->claim)
        {
            continue;
        }
        if (!IsGenuine(*m_keys, statement))
        {
            return; // whoever else it names
        }
        Convict(id, StatementOf(known->second), statement, witness);
    }
}

void
TendermintProofFinder::Convict(ValidatorId accused,
                               const Statement& first,
                               const Statement& second,
                               ValidatorId witness)
{
    const Position position = AssertionOf(first)->position;
    Signed& signer = m_signers[accused - 1];
    if (position <= signer.settled || signer.proven.contains(position))
    {
        return;
    }
    const auto rule = FindOffence(*m_keys, accused, first, second);
    if (!rule)
    {
        return;
    }
    signer.proven.insert(position);
    if (signer.proven.size() > POSITIONS_PROVEN)
    {
        signer.settled = *signer.proven.begin();
        signer.proven.erase(signer.proven.begin());
    }
    const auto [height, round, kind] = position;
    m_found.push_back({*rule, accused, height, static_cast<Index>(round), witness, first, second});
    signer.proofs.Add({first, second});
}

void
TendermintProofFinder::Tell(ValidatorId to, Digest& digest)
{
    if (to < 1 || to > m_told.size() || to == m_self)
    {
        return;
    }
    auto& told = m_told[to - 1];
    const std::size_t count = m_signers.size();
    told.resize(count);
    m_turn = (m_turn + 1) % count; // so that nobody's statements are always the last in line
    for (std::size_t i = 0; i < count; ++i)
    {
        const std::size_t at = (m_turn + i) % count;
        m_signers[at].proofs.TellNext(told[at].proofs, PROOFS_TOLD, [&](const Pair& pair) {
            return digest.Add(pair.first) && digest.Add(pair.second);
        });
    }
    for (std::size_t i = 0; i < count; ++i)
    {
        const std::size_t at = (m_turn + i) % count;
        TellMessages(m_signers[at], told[at], digest);
    }
}

void
TendermintProofFinder::TellMessages(const Signed& signer, ToldCount& told, Digest& digest)
{
    const uint64_t oldest = signer.added - std::min<uint64_t>(signer.added, MESSAGES_KEPT);
    uint64_t number = std::max(told.messages, oldest);
    const auto height = [&](uint64_t which) {
        return std::get<0>(signer.arrivals[which % MESSAGES_KEPT]);
    };
    const uint64_t mask = ChooseSample(MESSAGES_TOLD, [&](uint64_t bits) {
        uint64_t left = 0;
        for (uint64_t i = number; i < signer.added; ++i)
        {
            left += (height(i) & bits) == 0 ? 1 : 0;
        }
        return left;
    });
    for (; number < signer.added; ++number)
    {
        const auto said = signer.said.find(signer.arrivals[number % MESSAGES_KEPT]);
        if ((height(number) & mask) == 0 && said != signer.said.end() &&
            !digest.Add(StatementOf(said->second)))
        {
            break; // for the next heartbeat
        }
    }
    told.messages = number;
}

} // namespace ns3::evidence
