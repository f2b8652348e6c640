// What is thought of servers, and what clients notice of it.

#include "raft-application.h"

#include <utility>

namespace ns3
{

using namespace raft;

void
RaftApplication::SetPolicy(std::shared_ptr<const ElectionPolicy> policy)
{
    m_policy = std::move(policy);
}

const std::shared_ptr<const ElectionPolicy>&
RaftApplication::GetPolicy() const
{
    return m_policy;
}

void
RaftApplication::SetObservers(std::shared_ptr<const Observers> observers)
{
    m_observers = std::move(observers);
}

void
RaftApplication::SetDetectorLabel(std::string label)
{
    m_detectorLabel = std::move(label);
}

const std::string&
RaftApplication::GetDetectorLabel() const
{
    return m_detectorLabel;
}

void
RaftApplication::PreferSuccessors(std::vector<uint32_t> servers)
{
    if (m_core && m_policy && m_policy->NamesSuccessors())
    {
        Feed({Preference{std::move(servers)}});
    }
}

void
RaftApplication::Consider(uint32_t server, Health health)
{
    TakeOpinion({server, health});
}

void
RaftApplication::TakeOpinion(const Opinion& opinion)
{
    if (m_core && m_policy)
    {
        Feed({opinion});
    }
}

bool
RaftApplication::AdviseTransfer(uint32_t successor, TransferCause cause)
{
    return Transfer({AdvisedTransfer{successor, cause}});
}

void
RaftApplication::FollowHandOver()
{
    // Who is sent away now could only guess whom to ask, and the heir may not lead yet. So requests
    // wait for the moment in which somebody leads, which may be this server again.
    m_handingOver = m_policy && (m_core->IsTransferring() ||
                                 (m_handingOver && m_core->GetLeader() == NO_SERVER));
    if (!m_handingOver)
    {
        for (Work& work : std::exchange(m_deferred, {}))
        {
            Feed(std::move(work));
        }
    }
}

} // namespace ns3
