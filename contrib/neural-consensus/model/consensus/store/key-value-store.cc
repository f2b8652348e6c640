#include "key-value-store.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ns3::store
{

namespace
{

constexpr uint8_t VERSION = 1;
constexpr uint8_t VERSION_WITH_MACHINE = 2;

} // namespace

KeyValueStore::KeyValueStore(std::size_t maxSessions)
    : m_maxSessions(maxSessions)
{
}

void
KeyValueStore::SetStateMachine(std::shared_ptr<StateMachine> machine)
{
    m_machine = std::move(machine);
}

CommandResult
KeyValueStore::Apply(uint64_t index, std::string_view bytes)
{
    std::optional<Command> command = Command::Decode(bytes);
    if (!command)
    {
        CommandResult result;
        result.status = CommandResult::Status::MALFORMED;
        return result;
    }
    return Apply(index, std::move(*command));
}

CommandResult
KeyValueStore::Apply(uint64_t index, Command command)
{
    if (command.op == CommandOp::REGISTER)
    {
        return Register(index, command.client);
    }
    return command.session == 0 ? Execute(command) : ApplyInSession(index, command);
}

CommandResult
KeyValueStore::Register(uint64_t index, uint32_t client)
{
    if (m_sessions.size() >= m_maxSessions)
    {
        const auto oldest = m_byLastUse.begin();
        m_sessions.erase(oldest->second);
        m_byLastUse.erase(oldest);
    }
    m_sessions[index].client = client;
    m_sessions[index].lastUse = index;
    m_byLastUse[index] = index;
    CommandResult result;
    result.op = CommandOp::REGISTER;
    result.session = index;
    return result;
}

CommandResult
KeyValueStore::ApplyInSession(uint64_t index, Command& command)
{
    CommandResult result;
    result.op = command.op;
    const auto at = m_sessions.find(command.session);
    if (at == m_sessions.end() || at->second.client != command.client)
    {
        result.status = CommandResult::Status::EXPIRED;
        return result;
    }
    Session& session = at->second;
    m_byLastUse.erase(session.lastUse);
    session.lastUse = index;
    m_byLastUse[index] = command.session;
    if (command.acknowledged > session.acknowledged)
    {
        session.acknowledged = command.acknowledged;
        session.results.erase(session.results.begin(),
                              session.results.lower_bound(command.acknowledged));
    }
    if (auto known = Recall(command))
    {
        return std::move(*known);
    }
    const uint64_t request = command.request;
    result = Execute(command);
    session.results[request] = StoredResult{result.op, result.value};
    return result;
}

std::optional<CommandResult>
KeyValueStore::Recall(const Command& command) const
{
    const auto at = m_sessions.find(command.session);
    if (at == m_sessions.end() || at->second.client != command.client)
    {
        return std::nullopt;
    }
    const Session& session = at->second;
    if (command.request < session.acknowledged)
    {
        return CommandResult{CommandResult::Status::FORGOTTEN, command.op, {}, 0};
    }
    const auto known = session.results.find(command.request);
    if (known == session.results.end())
    {
        return std::nullopt;
    }
    return CommandResult{CommandResult::Status::REPEATED, known->second.op, known->second.value, 0};
}

CommandResult
KeyValueStore::Execute(Command& command)
{
    CommandResult result;
    result.op = command.op;
    if (command.op != CommandOp::APPLY)
    {
        result.value = m_values.Execute(std::move(command));
    }
    else if (m_machine)
    {
        result.value = m_machine->Apply(command.value);
    }
    return result;
}

const std::string&
KeyValueStore::Get(const std::string& key) const
{
    return m_values.Get(key);
}

std::size_t
KeyValueStore::GetSize() const
{
    return m_values.GetSize();
}

std::size_t
KeyValueStore::GetSessionCount() const
{
    return m_sessions.size();
}

std::string
KeyValueStore::Serialize() const
{
    return m_machine ? SerializeOwn() + m_machine->Snapshot() : SerializeOwn();
}

std::string
KeyValueStore::SerializeOwn() const
{
    std::string out;
    codec::WriteNumber(out, m_machine ? VERSION_WITH_MACHINE : VERSION);
    codec::WriteNumber(out, uint64_t{m_maxSessions});
    out += m_values.Snapshot();
    codec::WriteNumber(out, uint64_t{m_sessions.size()});
    for (const auto& [id, session] : m_sessions)
    {
        codec::WriteNumber(out, id);
        codec::WriteNumber(out, session.client);
        codec::WriteNumber(out, session.lastUse);
        codec::WriteNumber(out, session.acknowledged);
        codec::WriteNumber(out, uint64_t{session.results.size()});
        for (const auto& [request, result] : session.results)
        {
            codec::WriteNumber(out, request);
            codec::WriteNumber(out, static_cast<uint8_t>(result.op));
            codec::WriteText(out, result.value);
        }
    }
    return out;
}

std::optional<KeyValueStore>
KeyValueStore::Restore(std::string_view bytes, std::shared_ptr<StateMachine> machine)
{
    codec::ByteReader in(bytes);
    in.Number<uint8_t>(); // the version, which the comparison below checks
    KeyValueStore store(in.Number<uint64_t>());
    store.m_machine = std::move(machine);
    store.m_values.Restore(bytes.substr(std::min(bytes.size(), 1 + sizeof(uint64_t))));
    in.Bytes(store.m_values.Snapshot().size());
    const auto sessions = in.Number<uint64_t>();
    for (uint64_t i = 0; i < sessions && in.Ok(); ++i)
    {
        const auto id = in.Number<uint64_t>();
        Session& session = store.m_sessions[id];
        session.client = in.Number<uint32_t>();
        session.lastUse = in.Number<uint64_t>();
        session.acknowledged = in.Number<uint64_t>();
        store.m_byLastUse[session.lastUse] = id;
        const auto results = in.Number<uint64_t>();
        for (uint64_t r = 0; r < results && in.Ok(); ++r)
        {
            const auto request = in.Number<uint64_t>();
            const auto op = in.Number<uint8_t>();
            std::string value = in.Text();
            if (op > static_cast<uint8_t>(CommandOp::GET) &&
                op != static_cast<uint8_t>(CommandOp::APPLY))
            {
                return std::nullopt;
            }
            session.results[request] = StoredResult{static_cast<CommandOp>(op), std::move(value)};
        }
    }
    // What stands twice, or anything else that no store writes, does not come out the same.
    const std::string own = store.SerializeOwn();
    if (store.m_maxSessions == 0 || store.m_sessions.size() > store.m_maxSessions ||
        own != (store.m_machine ? bytes.substr(0, own.size()) : bytes))
    {
        return std::nullopt;
    }
    if (store.m_machine)
    {
        store.m_machine->Restore(bytes.substr(own.size()));
    }
    return store;
}

bool
KeyValueStore::operator==(const KeyValueStore& o) const
{
    return m_maxSessions == o.m_maxSessions && m_values == o.m_values && m_sessions == o.m_sessions;
}

} // namespace ns3::store
