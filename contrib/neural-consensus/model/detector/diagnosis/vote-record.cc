// SPDX-License-Identifier: MIT
#include "vote-record.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

/** That is six messages in a row, which loss alone rarely takes. */
constexpr std::size_t MISSED_BLOCKS = 3;
constexpr std::chrono::seconds SHORTEST_LACK{2};
/** By then, a waiting validator has asked several others for the votes that it lacks. */
constexpr std::chrono::seconds LONGEST_WAIT{3};

} // namespace

void
VoteRecord::TakeVote(Nanos time, Path path, Step step)
{
    Validator& holder = m_validators[path.to];
    const bool isOwn = path.from == path.to;
    Latest& latest = isOwn ? holder.cast : m_received[path];
    if (isOwn && step.first > latest.step.first)
    {
        m_highestHeight = std::max(m_highestHeight, step.first);
        holder.heightStarts.push_back(time);
        if (holder.heightStarts.size() > MISSED_BLOCKS + 1)
        {
            holder.heightStarts.pop_front();
        }
    }
    if (step > latest.step)
    {
        latest = {step, time};
    }
}

void
VoteRecord::TakeDecided(Nanos time, uint32_t validator, uint64_t height)
{
    const auto own = m_validators.find(validator);
    if (own == m_validators.end() || height <= own->second.decided)
    {
        return;
    }
    own->second.decided = height;
    if (height + 2 < m_highestHeight)
    {
        own->second.caughtUpAt = time;
    }
}

Nanos
VoteRecord::LastVoteOn(Path path) const
{
    const auto found = m_received.find(path);
    return found == m_received.end() ? Nanos() : found->second.time;
}

bool
VoteRecord::IsEmpty() const
{
    return m_validators.empty();
}

bool
VoteRecord::AreMissing(Path path, TimeSpan heard) const
{
    const auto entryOf = [](const auto& map, auto key) -> const auto& {
        static const typename std::decay_t<decltype(map)>::mapped_type none{};
        const auto found = map.find(key);
        return found == map.end() ? none : found->second;
    };
    const Validator& peer = entryOf(m_validators, path.from);
    const Validator& receiver = entryOf(m_validators, path.to);
    const Latest& received = entryOf(m_received, path);
    if (received.step >= receiver.cast.step)
    {
        return false;
    }
    const Nanos since = std::max({heard.start, received.time, peer.caughtUpAt});
    const bool hasMissedBlocks = receiver.heightStarts.size() > MISSED_BLOCKS &&
                                 receiver.heightStarts.front() > since &&
                                 heard.end - since >= SHORTEST_LACK;
    const bool isWaitedFor =
        receiver.cast.step.first > receiver.decided && peer.cast.step >= receiver.cast.step &&
        heard.end - std::max({since, receiver.cast.time, peer.cast.time}) >= LONGEST_WAIT;
    return hasMissedBlocks || isWaitedFor;
}

} // namespace ns3::neural
