// SPDX-License-Identifier: MIT
#include "doubt-section.h"

#include "heartbeat-monitor.h"
#include "model/codec/bytes.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

namespace
{

/** The first byte. In earlier captures, this section holds votes and begins with 1 to 64. */
constexpr char DOUBTS_FORMAT = 0;
constexpr std::size_t DOUBT_BYTES = 12;
constexpr std::size_t MOST_MEMBERS = 256;

} // namespace

DoubtSection::DoubtSection(HeartbeatMonitor& monitor)
    : m_monitor(monitor)
{
    monitor.TraceConnectWithoutContext("ProbeReply",
                                       MakeCallback(&DoubtSection::OnProbeReply, this));
}

void
DoubtSection::Join(Member& member)
{
    if (m_members.size() == MOST_MEMBERS)
    {
        throw std::invalid_argument("expected at most 256 neural detectors on a node");
    }
    m_members.push_back(&member);
}

void
DoubtSection::Leave(Member& member)
{
    std::ranges::replace(m_members, &member, static_cast<Member*>(nullptr));
}

const std::vector<DoubtSection::Member*>&
DoubtSection::GetMembers() const
{
    return m_members;
}

void
DoubtSection::SendNews()
{
    m_monitor.TellNow(DOUBTS);
}

void
DoubtSection::SendProbe(uint32_t peer)
{
    m_monitor.Probe(peer);
}

HeartbeatSection::Id
DoubtSection::GetId() const
{
    return DOUBTS;
}

/**
 * The first byte is DOUBTS_FORMAT, and each doubt follows in 12 bytes:
 *
 * | bytes | field |
 * |---:|---|
 * | 1 | position of the neural detector on the sender, from 0 |
 * | 2 | the peer |
 * | 1 | surprise in nats, of which 16 count at most; 0 withdraws the doubt |
 * | 8 | the peer's clock in the last heartbeat that the sender received, in ns |
 */
void
DoubtSection::Write(uint32_t to, std::string& out)
{
    for (std::size_t position = 0; position < m_members.size(); ++position)
    {
        if (!m_members[position])
        {
            continue;
        }
        for (const forecast::Doubt& doubt : m_members[position]->GetDoubts())
        {
            if (doubt.peer != to)
            {
                codec::WriteNumber(out, static_cast<uint8_t>(position));
                codec::WriteNumber(out, static_cast<uint16_t>(doubt.peer));
                codec::WriteNumber(out, static_cast<uint8_t>(doubt.surprise));
                codec::WriteNumber(out, static_cast<uint64_t>(doubt.lastSent.count()));
            }
        }
    }
    if (!out.empty())
    {
        out.insert(out.begin(), DOUBTS_FORMAT);
    }
}

bool
DoubtSection::Read(const detection::PeerArrival& heartbeat, std::string_view bytes)
{
    if (bytes.size() % DOUBT_BYTES != 1 || bytes.front() != DOUBTS_FORMAT)
    {
        return false;
    }
    for (codec::ByteReader in(bytes.substr(1)); in.Remaining() > 0;)
    {
        const std::size_t position = in.Number<uint8_t>();
        forecast::Doubt doubt;
        doubt.peer = in.Number<uint16_t>();
        doubt.surprise = in.Number<uint8_t>();
        doubt.lastSent = Nanos(static_cast<int64_t>(in.Number<uint64_t>()));
        if (position < m_members.size() && m_members[position])
        {
            m_members[position]->OnDoubt(heartbeat.peer, doubt);
        }
    }
    return true;
}

void
DoubtSection::OnProbeReply(uint32_t peer)
{
    for (Member* member : m_members)
    {
        if (member)
        {
            member->OnProbeReply(peer);
        }
    }
}

} // namespace ns3
