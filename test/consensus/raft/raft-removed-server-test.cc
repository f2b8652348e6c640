// SPDX-License-Identifier: MIT
// What a removed server can do to a cluster with sticky votes, as doc/design/raft.md says it.
#include "ns3/raft-core.h"

#include <gtest/gtest.h>
#include <map>
#include <random>

namespace ns3::raft
{

namespace
{

/**
 * Four servers, of which server 4 has the shortest timeouts:
 * - 3 s: server 1 takes the leadership.
 * - 5 s to 18 s: server 3 is cut off from servers 1 and 2.
 * - 6 s: server 4 is removed, and keeps running. Server 3 misses that.
 * - From 7 s on, server 4 reaches only server 3.
 */
class MissedRemoval
{
  public:
    explicit MissedRemoval(bool preVote)
    {
        for (ServerId id = 1; id <= 4; ++id)
        {
            Config config;
            config.id = id;
            config.servers = {1, 2, 3, 4};
            config.preVote = preVote;
            config.checkQuorum = config.leaderStickiness = true;
            config.heartbeatInterval = std::chrono::milliseconds(100);
            config.electionTimeoutMin = std::chrono::milliseconds(id == 4 ? 300 : 1000);
            config.electionTimeoutMax = 2 * config.electionTimeoutMin;
            m_cores.try_emplace(id, config, DurableState{});
        }
    }

    /** @return how many leaders are elected in the second minute */
    int LateLeaders()
    {
        for (; m_now < At(120); m_now += std::chrono::milliseconds(1))
        {
            while (!m_network.empty() && m_network.begin()->first <= m_now)
            {
                const Message message = m_network.extract(m_network.begin()).mapped();
                Step(message.to, Receive{message});
            }
            for (const auto& [id, core] : m_cores)
            {
                if (m_deadlines[id] <= m_now)
                {
                    Step(id, Tick{});
                }
                if (core.GetRole() == Role::LEADER && m_now == At(3) && id != 1)
                {
                    Step(id, TransferLeadership{1});
                }
                if (core.GetRole() == Role::LEADER && m_now == At(6))
                {
                    Step(id, ChangeMembership{ChangeMembership::Kind::REMOVE, 4});
                }
            }
        }
        EXPECT_FALSE(m_cores.at(1).GetMembership().Contains(4));
        return m_lateLeaders;
    }

  private:
    static TimePoint At(int second)
    {
        return TimePoint{} + std::chrono::seconds(second);
    }

    void Step(ServerId id, const decltype(Event::what)& what)
    {
        const Update update = m_cores.at(id).Step({m_now, m_random() * 0x1p-32, what});
        m_deadlines[id] = update.deadline;
        for (const RoleChange& change : update.roleChanges)
        {
            m_lateLeaders += change.role == Role::LEADER && m_now > At(60) ? 1 : 0;
        }
        for (const Outgoing& outgoing : update.messages)
        {
            Carry(outgoing.message);
        }
        if (update.persist)
        {
            Step(id, Persisted{update.persist->ticket});
        }
    }

    void Carry(const Message& message)
    {
        const bool has3 = message.from == 3 || message.to == 3;
        const bool has4 = message.from == 4 || message.to == 4;
        if (has4 ? has3 || m_now <= At(7) : !has3 || m_now <= At(5) || m_now >= At(18))
        {
            m_network.emplace(m_now + std::chrono::milliseconds(has3 && !has4 ? 20 : 2), message);
        }
    }

    std::map<ServerId, RaftCore> m_cores;
    std::map<ServerId, TimePoint> m_deadlines;
    std::multimap<TimePoint, Message> m_network;
    std::mt19937 m_random{1};
    TimePoint m_now{};
    int m_lateLeaders{0};
};

TEST(RaftRemovedServer, DeposesLeadersForEverThroughOneMemberUnlessThereIsPreVote)
{
    EXPECT_GT(MissedRemoval(false).LateLeaders(), 10);
    EXPECT_EQ(MissedRemoval(true).LateLeaders(), 0);
}

} // namespace

} // namespace ns3::raft
