// What a validator writes to its disk, and what may leave once it is there.

#include "tendermint-application.h"

#include <utility>
#include <variant>

namespace ns3
{

using namespace tendermint;

namespace
{

/** @return the value whose block has to be there when the record is read again */
ValueId
BlockOf(const ReceiveProposal& received)
{
    return received.proposal.value;
}

ValueId
BlockOf(const ProposeValue& answer)
{
    return answer.value;
}

ValueId
BlockOf(const Commit& commit)
{
    return commit.value;
}

template <typename T>
ValueId
BlockOf(const T&)
{
    return NIL;
}

} // namespace

void
TendermintApplication::Persist(const Update& update)
{
    if (!update.messages.empty())
    {
        const uint64_t ticket = m_lastTicket + (update.records.empty() ? 0 : 1);
        m_held.push_back({ticket, update.messages, Progress().progress});
    }
    if (update.records.empty())
    {
        Release();
        return;
    }
    TendermintWrite write;
    write.ticket = ++m_lastTicket;
    write.records = update.records;
    for (const Record& record : update.records)
    {
        const ValueId value = std::visit([](const auto& r) { return BlockOf(r); }, record);
        const TendermintBlockPtr block = m_blocks.Find(value);
        if (block && m_onDisk.insert(value).second)
        {
            write.blocks.push_back(block);
        }
    }
    m_storage->Write(std::move(write));
}

void
TendermintApplication::Release()
{
    while (!m_held.empty() && m_held.front().ticket <= m_writtenTicket)
    {
        const Held held = std::move(m_held.front());
        m_held.pop_front();
        m_durableProgress = held.progress;
        for (const Message& message : held.messages)
        {
            Say(message);
        }
    }
}

} // namespace ns3
