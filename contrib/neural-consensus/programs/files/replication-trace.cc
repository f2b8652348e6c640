// SPDX-License-Identifier: MIT
#include "replication-trace.h"

#include "model/environment/host/warm-up-end.h"
#include "row-writer.h"

#include "ns3/simulator.h"
#include "ns3/store-command.h"

#include <algorithm>
#include <tuple>

namespace ns3
{

namespace
{

/** @return the time as a cell of the file, empty where there is none */
std::string
Cell(const std::optional<Time>& time)
{
    return time ? FormatFileTime(*time) : "";
}

} // namespace

ReplicationTrace::ReplicationTrace(std::string path)
    : m_path(std::move(path))
{
}

void
ReplicationTrace::WatchServer(Ptr<Application> server)
{
    if (DynamicCast<RaftApplication>(server))
    {
        server->TraceConnectWithoutContext("Life", MakeCallback(&ReplicationTrace::OnLife, this));
        server->TraceConnectWithoutContext("Step", MakeCallback(&ReplicationTrace::OnStep, this));
    }
    else
    {
        server->TraceConnectWithoutContext("Apply", MakeCallback(&ReplicationTrace::OnApply, this));
    }
}

void
ReplicationTrace::WatchClient(Ptr<Application> client)
{
    client->TraceConnectWithoutContext("Operation",
                                       MakeCallback(&ReplicationTrace::OnOperation, this));
}

void
ReplicationTrace::OnOperation(const ClientOperation& operation)
{
    if (operation.call >= WarmUpEnd())
    {
        m_requests[{operation.client, operation.request}] = operation.call;
    }
}

void
ReplicationTrace::OnLife(uint32_t server, bool /* up */)
{
    m_logs[server].writes.clear();
}

void
ReplicationTrace::OnStep(const raft::RaftCore& core, const raft::Update& update)
{
    const Time now = Simulator::Now();
    if (now < WarmUpEnd())
    {
        return;
    }
    Log& log = m_logs[core.GetId()];
    for (; !log.writes.empty() && log.writes.front().ticket <= core.GetDurableTicket();
         log.writes.pop_front())
    {
        for (std::size_t i = log.writes.front().begin; i < log.writes.front().end; ++i)
        {
            m_copies[i].stored = now;
        }
    }
    if (update.persist && update.persist->firstIndex > 0)
    {
        uint64_t index = update.persist->firstIndex;
        log.copies.erase(log.copies.lower_bound(index), log.copies.end());
        const std::size_t begin = m_copies.size();
        for (const raft::Entry& entry : update.persist->entries)
        {
            const auto command = entry.type == raft::EntryType::COMMAND
                                     ? store::Command::Decode(*entry.command)
                                     : std::nullopt;
            if (command)
            {
                log.copies[index] = m_copies.size();
                m_copies.push_back({command->client, command->request, core.GetId(), index, now});
            }
            ++index;
        }
        log.writes.push_back({update.persist->ticket, begin, m_copies.size()});
    }
    for (auto at = log.copies.upper_bound(log.committed);
         at != log.copies.end() && at->first <= core.GetCommitIndex();
         ++at)
    {
        m_copies[at->second].committed = now;
    }
    log.committed = std::max(log.committed, core.GetCommitIndex());
}

void
ReplicationTrace::OnApply(uint32_t server, uint64_t height, const store::Command& command)
{
    if (const Time now = Simulator::Now(); now >= WarmUpEnd())
    {
        m_copies.push_back({command.client, command.request, server, height, {}, {}, now});
    }
}

void
ReplicationTrace::Commit() const
{
    std::vector<std::pair<Time, const Copy*>> rows;
    for (const Copy& copy : m_copies)
    {
        const auto request = m_requests.find({copy.client, copy.request});
        // Others only open a session, or were called in the warm-up.
        if (request != m_requests.end())
        {
            rows.emplace_back(request->second, &copy);
        }
    }
    const auto key = [](const auto& row) {
        const Copy& copy = *row.second;
        return std::tie(row.first, copy.client, copy.request, copy.server, copy.index);
    };
    std::ranges::stable_sort(rows, {}, key);
    // A server that restarts executes its stored blocks again, but has known them before.
    const auto replays = std::ranges::unique(rows, [&key](const auto& first, const auto& later) {
        return !later.second->logged && key(first) == key(later);
    });
    rows.erase(replays.begin(), replays.end());
    AtomicFile file(m_path);
    file.Stream() << "call_s,client,server,index,logged_s,stored_s,committed_s\n";
    for (const auto& [call, copy] : rows)
    {
        file.Stream() << FormatFileTime(call) << ',' << copy->client << ',' << copy->server << ','
                      << copy->index << ',' << Cell(copy->logged) << ',' << Cell(copy->stored)
                      << ',' << Cell(copy->committed) << '\n';
    }
    file.Commit();
}

} // namespace ns3
