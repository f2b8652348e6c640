#include "vote-set.h"

#include <algorithm>

namespace ns3::tendermint
{

bool
VoteSet::Add(const ValidatorSet& validators, const Vote& vote)
{
    m_counts.resize(validators.GetAll().size());
    const std::size_t position = validators.Find(vote.validator);
    uint8_t& count = m_counts[position];
    if (count > 0 && Has(vote))
    {
        return false;
    }
    auto tally =
        std::ranges::find_if(m_tallies, [&](const Tally& t) { return t.value == vote.value; });
    const bool wanted = tally != m_tallies.end() && tally->somebodysFirst;
    if (count >= 2 && !wanted)
    {
        return false;
    }
    if (tally == m_tallies.end())
    {
        tally = m_tallies.insert(tally, Tally{vote.value, 0, false});
    }
    const Power power = validators.GetAll()[position].power;
    tally->power += power;
    if (count == 0)
    {
        tally->somebodysFirst = true;
        m_power += power;
    }
    count = static_cast<uint8_t>(std::min(count + 1, 255));
    m_votes.push_back(vote);
    return true;
}

bool
VoteSet::Has(const Vote& vote) const
{
    return std::ranges::any_of(m_votes, [&](const Vote& v) {
        return v.validator == vote.validator && v.value == vote.value;
    });
}

Power
VoteSet::GetPower(ValueId value) const
{
    for (const Tally& tally : m_tallies)
    {
        if (tally.value == value)
        {
            return tally.power;
        }
    }
    return 0;
}

Power
VoteSet::GetPower() const
{
    return m_power;
}

const std::vector<Vote>&
VoteSet::GetAll() const
{
    return m_votes;
}

} // namespace ns3::tendermint
