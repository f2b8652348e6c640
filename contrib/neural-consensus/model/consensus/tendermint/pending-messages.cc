#include "pending-messages.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

namespace ns3::tendermint
{

bool
PendingMessages::Add(const Incoming& message)
{
    Entry entry{0, 0, m_arrivals, message};
    ValidatorId sender = NO_VALIDATOR;
    if (const auto* vote = std::get_if<Vote>(&message))
    {
        std::tie(sender, entry.height, entry.round) =
            std::tie(vote->validator, vote->height, vote->round);
    }
    else
    {
        const Proposal& proposal = std::get<ReceiveProposal>(message).proposal;
        std::tie(sender, entry.height, entry.round) =
            std::tie(proposal.proposer, proposal.height, proposal.round);
    }
    std::vector<Entry>& entries = m_entries[sender];
    if (std::ranges::any_of(entries, [&](const Entry& e) { return e.message == message; }))
    {
        return true;
    }
    ++m_arrivals;
    entries.push_back(entry);
    if (entries.size() <= PER_SENDER)
    {
        return true;
    }
    // Of equally near ones the latest goes.
    const auto nearest =
        std::min_element(entries.rbegin(), entries.rend(), [](const Entry& a, const Entry& b) {
            return std::tie(a.height, a.round) < std::tie(b.height, b.round);
        });
    entries.erase(std::prev(nearest.base()));
    return false;
}

std::map<Round, Power>
PendingMessages::GetPowers(const ValidatorSet& validators, Height height) const
{
    std::map<Round, Power> powers;
    for (const auto& [sender, entries] : m_entries)
    {
        std::set<Round> rounds;
        for (const Entry& entry : entries)
        {
            if (entry.height == height && std::holds_alternative<Vote>(entry.message) &&
                rounds.insert(entry.round).second)
            {
                powers[entry.round] += validators.GetPower(sender);
            }
        }
    }
    return powers;
}

std::vector<Incoming>
PendingMessages::Take(Height height, Round round)
{
    std::vector<Entry> taken;
    for (auto& [sender, entries] : m_entries)
    {
        const auto due = std::stable_partition(entries.begin(), entries.end(), [&](const Entry& e) {
            return std::tie(e.height, e.round) > std::tie(height, round);
        });
        std::move(due, entries.end(), std::back_inserter(taken));
        entries.erase(due, entries.end());
    }
    std::ranges::sort(taken, [](const Entry& a, const Entry& b) { return a.arrival < b.arrival; });
    std::vector<Incoming> messages;
    for (Entry& entry : taken)
    {
        if (entry.height == height)
        {
            messages.push_back(entry.message);
        }
    }
    return messages;
}

std::size_t
PendingMessages::GetSize() const
{
    std::size_t size = 0;
    for (const auto& [sender, entries] : m_entries)
    {
        size += entries.size();
    }
    return size;
}

} // namespace ns3::tendermint
