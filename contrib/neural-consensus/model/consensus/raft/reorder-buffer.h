// SPDX-License-Identifier: MIT
#ifndef REORDER_BUFFER_H
#define REORDER_BUFFER_H

#include "raft-core.h"

#include <map>
#include <optional>
#include <utility>

namespace ns3::raft
{

/**
 * Keeps the messages with entries that a follower has refused because an earlier one was missing.
 * The host gives them to the core again once the gap is closed, so the leader has to repeat only
 * what is lost. To Raft, this is a network that duplicates messages, which is always safe.
 *
 * @tparam Extra what else the host knows of a message
 */
template <typename Extra>
class ReorderBuffer
{
  public:
    /** A message to deliver again. */
    struct Early
    {
        Message message; //!< as it arrived
        Extra extra;

        /** @return the event for the core, in which the round is 0 since it has been answered */
        Receive ToEvent() const
        {
            Receive again{message};
            std::get<AppendEntries>(again.message.body).round = 0;
            return again;
        }
    };

    /** Keeps a message that the core has just taken, if it came too early and there is room. */
    void Offer(const RaftCore& core, const Message& message, const Extra& extra)
    {
        const auto* append = std::get_if<AppendEntries>(&message.body);
        if (append && !append->entries.empty() && append->prevLogIndex > core.GetLastIndex() &&
            IsFromLeader(core, message) &&
            m_early.size() < uint64_t{WINDOWS_BEHIND_A_GAP} * core.GetConfig().maxInFlightMessages)
        {
            m_early.insert_or_assign(append->prevLogIndex, Early{message, extra});
        }
    }

    /** @return the next message that the log has reached */
    std::optional<Early> TakeDue(const RaftCore& core)
    {
        std::erase_if(m_early,
                      [&](const auto& each) { return !IsFromLeader(core, each.second.message); });
        if (m_early.empty() || m_early.begin()->first > core.GetLastIndex())
        {
            return std::nullopt;
        }
        return std::move(m_early.extract(m_early.begin()).mapped());
    }

  private:
    static bool IsFromLeader(const RaftCore& core, const Message& message)
    {
        return message.term == core.GetTerm() && message.from == core.GetLeader();
    }

    std::map<Index, Early> m_early; //!< by prevLogIndex
};

} // namespace ns3::raft

#endif /* REORDER_BUFFER_H */
