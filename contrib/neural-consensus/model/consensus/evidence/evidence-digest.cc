#include "evidence-digest.h"

#include <algorithm>

namespace ns3::evidence
{

namespace
{

/** Bytes of a statement that is no entry. */
struct SizeOf
{
    uint32_t operator()(const Vote&) const
    {
        return Digest::VOTE_SIZE;
    }

    uint32_t operator()(const Leads&) const
    {
        return Digest::LEADS_SIZE;
    }

    uint32_t operator()(const Holds&) const
    {
        return 0;
    }

    uint32_t operator()(const Ack&) const
    {
        return Digest::ACK_SIZE;
    }

    uint32_t operator()(const AggregateVote&) const
    {
        return Digest::VOTES_SIZE;
    }

    uint32_t operator()(const tendermint::Proposal&) const
    {
        return Digest::PROPOSAL_SIZE;
    }
};

} // namespace

EntryRun::EntryRun(const Holds& first)
    : m_first(first),
      m_count(1)
{
}

bool
EntryRun::Extend(const Holds& next)
{
    if (m_count == 0 || m_count == MAX_COUNT || next.signer != m_first.signer ||
        next.term != m_first.term || next.entryTerm != m_first.entryTerm ||
        next.index <= m_first.index)
    {
        return false;
    }
    const Index distance = next.index - m_first.index;
    if (m_count > 1)
    {
        if (distance != Index{m_count} << m_shift)
        {
            return false;
        }
    }
    else
    {
        // The second entry decides how far all are apart.
        uint32_t shift = 0;
        while (shift < MAX_SHIFT && Index{1} << shift < distance)
        {
            ++shift;
        }
        if (Index{1} << shift != distance)
        {
            return false;
        }
        m_shift = shift;
    }
    ++m_count;
    return true;
}

uint32_t
EntryRun::GetCount() const
{
    return m_count;
}

uint32_t
EntryRun::GetShift() const
{
    return m_shift;
}

bool
Digest::Add(const Statement& statement)
{
    const auto* votes = std::get_if<AggregateVote>(&statement);
    if (votes && Join(*votes))
    {
        return true;
    }
    const auto* holds = std::get_if<Holds>(&statement);
    EntryRun run = m_run;
    uint32_t more = ENTRY_SIZE;
    if (!holds)
    {
        run = EntryRun{};
        more = std::visit(SizeOf(), statement);
    }
    else if (!run.Extend(*holds))
    {
        run = EntryRun(*holds);
        more += RUN_SIZE;
    }
    if (more > GetRoom())
    {
        return false;
    }
    m_run = run;
    m_size += more;
    m_statements.push_back(statement);
    return true;
}

bool
Digest::Join(const AggregateVote& vote)
{
    for (Statement& statement : m_statements)
    {
        auto* other = std::get_if<AggregateVote>(&statement);
        if (!other || PositionOf(*other) != PositionOf(vote) || ClaimOf(*other) != ClaimOf(vote))
        {
            continue;
        }
        const std::size_t both = other->voters.And(vote.voters).Count();
        if (both == 0)
        {
            other->voters.Add(vote.voters);
            other->votes ^= vote.votes;
            return true;
        }
        if (both == vote.voters.Count())
        {
            return true; // said already
        }
    }
    return false;
}

void
Digest::SetLimit(uint32_t bytes)
{
    m_limit = std::min(bytes, MAX_BYTES);
}

uint32_t
Digest::GetRoom() const
{
    return m_limit - std::min(m_size, m_limit);
}

const std::vector<Statement>&
Digest::GetStatements() const
{
    return m_statements;
}

uint32_t
Digest::GetSize() const
{
    return m_size;
}

void
Digest::Clear()
{
    m_statements.clear();
    m_run = EntryRun{};
    m_size = 0;
}

bool
Digest::operator==(const Digest& o) const
{
    return m_statements == o.m_statements;
}

} // namespace ns3::evidence
