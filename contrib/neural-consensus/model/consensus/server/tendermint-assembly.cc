#include "tendermint-assembly.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace ns3
{

namespace
{

std::pair<tendermint::Height, tendermint::Round>
PositionOf(const TendermintPurpose& purpose)
{
    if (const auto* proposal = std::get_if<tendermint::Proposal>(&purpose))
    {
        return {proposal->height, proposal->round};
    }
    const auto& commit = std::get<tendermint::Commit>(purpose);
    return {commit.height, commit.round};
}

} // namespace

static_assert(TendermintBlockBytes::MAX_BYTES / TendermintPart::BYTES < evidence::MAX_SIGNER,
              "a block has more parts than a set of them holds");

std::vector<TendermintPart>
CutBlock(const TendermintBlockBytes& block,
         const TendermintPurpose& purpose,
         const evidence::SignerSet& held)
{
    std::vector<TendermintPart> parts;
    for (uint32_t i = 0; i * TendermintPart::BYTES < block.GetSize(); ++i)
    {
        if (!held.Has(i + 1))
        {
            parts.push_back({parts.empty() ? purpose : TendermintPurpose(),
                             block.GetId(),
                             block.GetSize(),
                             i,
                             block.GetBytes(i * TendermintPart::BYTES, TendermintPart::BYTES)});
        }
    }
    return parts;
}

std::optional<TendermintAssembly::Whole>
TendermintAssembly::Add(uint32_t from, TendermintPart part)
{
    constexpr std::size_t MOST_PURPOSES = 4; // a block is seldom proposed in more rounds at a time
    Partial& partial = Find(from, part);
    const bool isNew = !std::ranges::contains(partial.purposes, part.purpose);
    if (part.purpose.index() != 0 && isNew && partial.purposes.size() < MOST_PURPOSES)
    {
        partial.purposes.push_back(std::move(part.purpose));
    }
    partial.parts.Add(part.index + 1);
    std::ranges::copy(part.bytes,
                      partial.bytes.begin() + uint64_t{part.index} * TendermintPart::BYTES);
    const uint32_t parts = (part.size + TendermintPart::BYTES - 1) / TendermintPart::BYTES;
    if (partial.parts.Count() < parts)
    {
        return std::nullopt;
    }
    auto block = std::make_shared<const TendermintBlockBytes>(std::move(partial.bytes));
    Whole whole{block->GetId() == part.value ? std::move(block) : nullptr, {}};
    for (auto at = m_partials.begin(); at != m_partials.end();)
    {
        if (at->value != part.value || (!whole.block && at->from != from))
        {
            ++at;
            continue;
        }
        std::move(at->purposes.begin(), at->purposes.end(), std::back_inserter(whole.purposes));
        at = m_partials.erase(at);
    }
    return whole.block ? std::make_optional(std::move(whole)) : std::nullopt;
}

TendermintAssembly::Partial&
TendermintAssembly::Find(uint32_t from, const TendermintPart& part)
{
    std::size_t count = 0;
    for (Partial& partial : m_partials)
    {
        if (partial.from == from && partial.value == part.value &&
            partial.bytes.size() == part.size)
        {
            return partial;
        }
        count += partial.from == from ? 1 : 0;
    }
    if (count == PER_SENDER)
    {
        m_partials.erase(
            std::ranges::find_if(m_partials, [&](const Partial& p) { return p.from == from; }));
    }
    Partial partial;
    partial.from = from;
    partial.value = part.value;
    partial.bytes.resize(part.size);
    m_partials.push_back(std::move(partial));
    return m_partials.back();
}

void
TendermintAssembly::AddHeld(uint32_t from, TendermintWant& want) const
{
    for (const Partial& partial : m_partials)
    {
        for (const TendermintPurpose& purpose : partial.purposes)
        {
            const auto [height, round] = PositionOf(purpose);
            if (partial.from == from && height == want.height)
            {
                want.held.push_back(
                    {TendermintWant::Kind::PARTS, round, partial.value, partial.parts});
            }
        }
    }
}

} // namespace ns3
