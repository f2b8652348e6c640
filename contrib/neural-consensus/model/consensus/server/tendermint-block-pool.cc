#include "tendermint-block-pool.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using namespace tendermint;

namespace
{

/** @return whether it can still matter; what is further ahead comes as commits */
bool
IsWanted(const TendermintPurpose& purpose, Height next)
{
    if (const auto* proposal = std::get_if<Proposal>(&purpose))
    {
        return proposal->height == next || proposal->height == next + 1;
    }
    const auto* commit = std::get_if<Commit>(&purpose);
    return !commit || commit->height == next;
}

} // namespace

std::vector<TendermintBlockPool::Happening>
TendermintBlockPool::Take(uint32_t from, const TendermintPart& part, Height next)
{
    std::vector<TendermintPurpose> purposes{part.purpose};
    if (!IsWanted(part.purpose, next))
    {
        return {};
    }
    if (!FindPooled(part.value))
    {
        auto whole = m_assembly.Add(from, part);
        const auto isFrom = [&](const PooledBlock& known) { return known.from == from; };
        if (!whole ||
            std::ranges::count_if(m_blocks, isFrom) >= static_cast<std::ptrdiff_t>(PER_SENDER))
        {
            return {};
        }
        Keep(std::move(whole->block), from);
        purposes = std::move(whole->purposes);
    }
    std::vector<Happening> happenings;
    for (const TendermintPurpose& purpose : purposes)
    {
        if (const auto* proposal = std::get_if<Proposal>(&purpose))
        {
            const bool valid = FindPooled(part.value)->height == proposal->height;
            happenings.emplace_back(ReceiveProposal{*proposal, valid});
        }
        else if (const auto* commit = std::get_if<Commit>(&purpose))
        {
            happenings.emplace_back(*commit);
        }
    }
    return happenings;
}

void
TendermintBlockPool::Keep(TendermintBlockPtr block, uint32_t self)
{
    const auto content = block->Read();
    m_blocks.push_back({std::move(block), content ? content->height : 0, self});
}

TendermintBlockPtr
TendermintBlockPool::Find(ValueId value) const
{
    const PooledBlock* known = FindPooled(value);
    return known ? known->block : nullptr;
}

const TendermintBlockPool::PooledBlock*
TendermintBlockPool::FindPooled(ValueId value) const
{
    const auto at = std::ranges::find_if(m_blocks, [&](const PooledBlock& known) {
        return known.block->GetId() == value;
    });
    return at == m_blocks.end() ? nullptr : &*at;
}

void
TendermintBlockPool::AddHeld(uint32_t from, TendermintWant& want) const
{
    m_assembly.AddHeld(from, want);
}

void
TendermintBlockPool::Forget(Height height)
{
    std::erase_if(m_blocks, [&](const PooledBlock& known) { return known.height <= height; });
}

} // namespace ns3
