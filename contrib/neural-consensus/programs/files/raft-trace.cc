#include "raft-trace.h"

#include "model/environment/host/warm-up-end.h"
#include "raft-trace-text.h"
#include "row-writer.h"

#include "ns3/host-network.h"
#include "ns3/queue-item.h"
#include "ns3/raft-header.h"
#include "ns3/raft-message-tag.h"
#include "ns3/simulator.h"
#include "ns3/udp-header.h"

/**
 * @file
 * The format of raft-trace.ndjson. Each line is one event of a server, and has these fields:
 * - `t`, `seq`: the time, and the number of the line from 1
 * - `nid`, `name`: the server (as text), and the event
 * - `term`, `vote`, `role`, `commit`: Raft's state, with the commit index
 * - `durable`: the state on stable storage
 * - `first`, `last`, `lastTerm`: the ends of the log, and the term at `last`; an empty log has
 *   `first` = `last` + 1
 *
 * These are the events, with their further fields:
 * - `Init`, `Restart`, `Crash`: The server starts or stops.
 * - `BecomeFollower`, `BecomePreCandidate`, `BecomeCandidate`, `BecomeLeader`: The role changes,
 *   for the given `reason`.
 * - `Append`, `Apply`: One entry is logged or applied, with its `index`, `entryTerm` and `hash`
 *   (64-bit FNV-1a).
 * - `Truncate`, `Snapshot`: The entries from `index` on, or those up to `index`, are removed.
 * - `Persist`, `Commit`, `InstallSnapshot`: State becomes durable, the commit index rises, or a
 *   snapshot is installed.
 * - `ConfigChange`: The entry at `index` sets new members.
 * - `Send`, `Receive`, `Drop`: `msg` has the message. `Drop` covers only losses at the sending
 *   host.
 *
 * In `msg`, the field `id` identifies the message, and stays the same if the network duplicates it.
 * `entries` lists log entries as `[index, term, hash]`. A chunk of a snapshot has the field
 * `bytes`.
 *
 * The events of one step come in this order: Receive, Persist, Become..., Snapshot or
 * InstallSnapshot, Truncate, Append, ConfigChange, Commit, Apply, Send. Only a removed leader has
 * Commit and Apply before BecomeFollower. A message that waits for a disk write is sent after its
 * Persist.
 *
 * - Init, Restart and Crash have the durable state, and `commit` is the snapshot's index or 0. A
 *   restarted server applies the entries after its snapshot again.
 * - Become... means that the role, term or vote changes.
 * - Persist advances `durable`, and Commit advances `commit`.
 * - InstallSnapshot sets `commit` from a leader's snapshot. The server keeps all later entries or
 *   none, as `last` shows.
 * - ConfigChange also comes when the server starts. Its `index` is the members' entry or snapshot,
 *   at first 0.
 * - Send, Receive and Drop do not change the state. Drop leaves out TCP, and messages that are
 *   sent in parts.
 * - A follower keeps an AppendEntries that has overtaken an earlier one, and refuses it. It has a
 *   second Receive once the follower's log has reached it.
 *
 * test/programs/scenario/raft-trace-checker.cc rebuilds all states from the trace.
 */
namespace ns3
{

using namespace raft;
using namespace raft_trace;

RaftTrace::RaftTrace(const std::string& path)
    : m_file(path)
{
}

void
RaftTrace::Commit()
{
    m_file.Commit();
}

void
RaftTrace::Watch(Ptr<RaftApplication> server)
{
    m_servers[server->GetServerId()].application = server;
    server->TraceConnectWithoutContext("Life", MakeCallback(&RaftTrace::OnLife, this));
    server->TraceConnectWithoutContext("Step", MakeCallback(&RaftTrace::OnStep, this));
    server->TraceConnectWithoutContext("TxMessage", MakeCallback(&RaftTrace::OnSend, this));
    server->TraceConnectWithoutContext("RxMessage", MakeCallback(&RaftTrace::OnReceive, this));
    server->GetNode()->GetObject<HostNetwork>()->TraceConnectWithoutContext(
        "Lost",
        MakeCallback(&RaftTrace::OnLost, this));
}

void
RaftTrace::WriteLine(uint32_t id, const Server& server, const char* name, const std::string& more)
{
    if (Simulator::Now() < WarmUpEnd())
    {
        return;
    }
    m_file.Stream() << "{\"t\":" << FormatFileTime(Simulator::Now()) << ",\"seq\":" << ++m_sequence
                    << ",\"nid\":" << Quoted(id) << ",\"name\":\"" << name << '"'
                    << Field("term", server.hardState.term)
                    << ",\"vote\":" << Quoted(server.hardState.vote) << ",\"role\":\""
                    << RoleName(server.role) << '"' << Field("commit", server.commit)
                    << Field("first", server.first) << Field("last", server.last)
                    << Field("lastTerm", server.lastTerm)
                    << ",\"durable\":{\"term\":" << server.durable.hardState.term
                    << ",\"vote\":" << Quoted(server.durable.hardState.vote)
                    << Field("first", server.durable.first) << Field("last", server.durable.last)
                    << Field("lastTerm", server.durable.lastTerm) << "}" << more << "}\n";
}

void
RaftTrace::OnLife(uint32_t id, bool up)
{
    Server& server = m_servers.at(id);
    // Also what a write that was under way had already put on stable storage.
    const DurableState& durable = server.application->GetDurable();
    server.writes.clear();
    server.role = Role::FOLLOWER;
    server.first = durable.snapshot.lastIndex + 1;
    server.last = durable.snapshot.lastIndex + durable.log.size();
    server.lastTerm = durable.log.empty() ? durable.snapshot.lastTerm : durable.log.back().term;
    server.hardState = durable.hardState;
    server.durable = {0, server.hardState, server.first, server.last, server.lastTerm};
    server.commit = durable.snapshot.lastIndex;
    WriteLine(id, server, up ? (server.known ? "Restart" : "Init") : "Crash", "");
    if (up)
    {
        server.known = true;
        const RaftCore& core = *server.application->GetCore();
        TraceMembership(id, server, core);
    }
}

void
RaftTrace::OnStep(const RaftCore& core, const Update& update)
{
    const uint32_t id = core.GetId();
    Server& server = m_servers.at(id);
    TraceDurable(id, server, core);
    // A leader that leaves the cluster leads until it has committed that (dissertation 4.2.2).
    const bool resigns = server.role == Role::LEADER && core.GetRole() != Role::LEADER &&
                         server.hardState.term == core.GetTerm();
    if (resigns)
    {
        TraceCommit(id, server, core, update);
    }
    TraceRoles(id, server, core, update);
    TraceSnapshot(id, server, core, update);
    TraceLog(id, server, core, update);
    if (update.membershipChanged)
    {
        TraceMembership(id, server, core);
    }
    if (!resigns)
    {
        TraceCommit(id, server, core, update);
    }
}

void
RaftTrace::TraceCommit(uint32_t id, Server& server, const RaftCore& core, const Update& update)
{
    if (core.GetCommitIndex() > server.commit)
    {
        server.commit = core.GetCommitIndex();
        WriteLine(id, server, "Commit", Field("index", server.commit));
    }
    for (const auto& applied : update.applied)
    {
        WriteLine(id, server, "Apply", DescribeEntry(applied.index, applied.entry));
    }
}

void
RaftTrace::TraceSnapshot(uint32_t id, Server& server, const RaftCore& core, const Update& update)
{
    if (!update.persist || !update.persist->snapshot)
    {
        return;
    }
    const Snapshot& snapshot = *update.persist->snapshot;
    server.first = snapshot.lastIndex + 1;
    if (update.restore)
    {
        // Entries beyond the snapshot stay or go all together (figure 13, rules 6 and 7).
        server.last = core.GetLastIndex();
        server.lastTerm = core.GetLog().GetLastTerm();
        server.commit = snapshot.lastIndex;
    }
    WriteLine(id,
              server,
              update.restore ? "InstallSnapshot" : "Snapshot",
              DescribeSnapshot(snapshot));
}

void
RaftTrace::TraceMembership(uint32_t id, const Server& server, const RaftCore& core)
{
    WriteLine(id,
              server,
              "ConfigChange",
              Field("index", core.GetMembershipIndex()) + DescribeMembership(core.GetMembership()));
}

void
RaftTrace::TraceDurable(uint32_t id, Server& server, const RaftCore& core)
{
    bool changed = false;
    while (!server.writes.empty() && server.writes.front().ticket <= core.GetDurableTicket())
    {
        server.durable = server.writes.front();
        server.writes.pop_front();
        changed = true;
    }
    if (changed)
    {
        WriteLine(id, server, "Persist", "");
    }
}

void
RaftTrace::TraceRoles(uint32_t id, Server& server, const RaftCore& core, const Update& update)
{
    static const char* const names[] = {"BecomeFollower",
                                        "BecomePreCandidate",
                                        "BecomeCandidate",
                                        "BecomeLeader"};
    for (const auto& change : update.roleChanges)
    {
        if (change.role == server.role && change.term == server.hardState.term)
        {
            continue; // only the leader became known
        }
        server.role = change.role;
        if (change.term != server.hardState.term)
        {
            server.hardState = {change.term, NO_SERVER};
        }
        if (change.term == core.GetTerm())
        {
            server.hardState.vote = core.GetVote();
        }
        WriteLine(id,
                  server,
                  names[static_cast<std::size_t>(change.role)],
                  std::string(",\"reason\":\"") + change.reason + '"');
    }
    if (server.hardState.vote != core.GetVote())
    {
        server.hardState.vote = core.GetVote();
        WriteLine(id,
                  server,
                  names[static_cast<std::size_t>(server.role)],
                  ",\"reason\":\"granted its vote in this term\"");
    }
}

void
RaftTrace::TraceLog(uint32_t id, Server& server, const RaftCore& core, const Update& update)
{
    if (!update.persist)
    {
        return;
    }
    const PersistRequest& request = *update.persist;
    if (request.firstIndex > 0 && request.firstIndex <= server.last)
    {
        server.last = request.firstIndex - 1;
        server.lastTerm = server.last > 0 ? core.GetLog().GetTerm(server.last) : 0;
        WriteLine(id, server, "Truncate", Field("index", request.firstIndex));
    }
    for (const auto& entry : request.entries)
    {
        ++server.last;
        server.lastTerm = entry.term;
        WriteLine(id, server, "Append", DescribeEntry(server.last, entry));
    }
    const Write& earlier = server.writes.empty() ? server.durable : server.writes.back();
    server.writes.push_back({request.ticket,
                             request.hardState.value_or(earlier.hardState),
                             server.first,
                             server.last,
                             server.lastTerm});
}

void
RaftTrace::OnSend(const Message& message, uint64_t id)
{
    const auto sender = m_servers.find(message.from);
    if (sender != m_servers.end()) // a lying sender may call itself anything
    {
        WriteLine(message.from, sender->second, "Send", DescribeMessage(message, id));
    }
}

void
RaftTrace::OnReceive(const Message& message, uint64_t id)
{
    const auto receiver = m_servers.find(message.to);
    if (receiver != m_servers.end()) // a lying sender may name anybody
    {
        WriteLine(message.to, receiver->second, "Receive", DescribeMessage(message, id));
    }
}

void
RaftTrace::OnLost(uint32_t from,
                  uint32_t /* to */,
                  Ptr<const QueueDiscItem> item,
                  const char* reason)
{
    RaftMessageTag tag;
    if (!item->GetPacket()->FindFirstMatchingByteTag(tag))
    {
        return; // of another application
    }
    // A lost segment of a connection is sent again: only a lost datagram is a lost message.
    Ptr<Packet> packet = item->GetPacket()->Copy();
    UdpHeader udp;
    packet->RemoveHeader(udp);
    const auto sender = m_servers.find(from);
    const auto content = RaftHeader::Parse(packet);
    if (content && sender != m_servers.end())
    {
        WriteLine(from,
                  sender->second,
                  "Drop",
                  DescribeMessage(content->message, tag.GetId()) + ",\"reason\":\"" + reason + '"');
    }
}

} // namespace ns3
