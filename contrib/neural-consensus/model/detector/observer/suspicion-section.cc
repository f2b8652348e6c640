#include "suspicion-section.h"

#include "model/codec/bytes.h"

#include "ns3/suspicion-gossip.h"

namespace ns3
{

using codec::WriteNumber;
using detection::SuspectSet;
using detection::SuspicionGossip;
using detection::Suspicions;

/**
 * The first byte is the number of the sender's gossiping detectors, 1 to 64. Each of them follows
 * in the order of --detector, as a byte with a length of 0 to 32 and the set of servers that it
 * suspects. Server i is bit (i - 1) mod 8 of byte (i - 1) div 8, and the last byte is not 0.
 */
void
WriteSuspicions(std::string& out, const Suspicions& suspicions)
{
    WriteNumber(out, static_cast<uint8_t>(suspicions.size()));
    for (const SuspectSet& suspects : suspicions)
    {
        const uint32_t bytes = suspects.CountBytes();
        WriteNumber(out, static_cast<uint8_t>(bytes));
        for (uint32_t i = 0; i < bytes; ++i)
        {
            WriteNumber(out, suspects.GetByte(i));
        }
    }
}

std::optional<Suspicions>
ReadSuspicions(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    const uint32_t detectors = in.Number<uint8_t>();
    if (detectors == 0 || detectors > SuspicionGossip::MAX_DETECTORS)
    {
        return std::nullopt;
    }
    Suspicions suspicions(detectors);
    for (SuspectSet& suspects : suspicions)
    {
        const uint32_t size = in.Number<uint8_t>();
        if (size > SuspectSet::MAX_BYTES)
        {
            return std::nullopt;
        }
        for (uint32_t i = 0; i < size; ++i)
        {
            suspects.AddByte(i, in.Number<uint8_t>());
        }
        if (suspects.CountBytes() != size)
        {
            return std::nullopt; // one set has one spelling
        }
    }
    return in.AtEnd() ? std::optional(std::move(suspicions)) : std::nullopt;
}

SuspicionSection::SuspicionSection(Ptr<FailureDetectorBank> bank)
    : m_bank(bank)
{
}

HeartbeatSection::Id
SuspicionSection::GetId() const
{
    return SUSPICIONS;
}

void
SuspicionSection::Write(uint32_t, std::string& out)
{
    m_bank->TellSuspicions(m_suspicions);
    if (!m_suspicions.empty())
    {
        WriteSuspicions(out, m_suspicions);
    }
}

bool
SuspicionSection::Read(const detection::PeerArrival& heartbeat, std::string_view bytes)
{
    const std::optional<Suspicions> suspicions = ReadSuspicions(bytes);
    if (suspicions)
    {
        m_bank->HearSuspicions(heartbeat, *suspicions);
    }
    return suspicions.has_value();
}

} // namespace ns3
