// SPDX-License-Identifier: MIT
#include "heap-section.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

namespace
{

constexpr float FULL_HEAP = 10000; //!< on the wire

} // namespace

HeapSection::HeapSection(Ptr<HostStalls> stalls)
    : m_stalls(stalls)
{
}

HeartbeatSection::Id
HeapSection::GetId() const
{
    return HEAP;
}

/** The used shares of the young and the old heap take 2 bytes each, in parts of 10,000. */
void
HeapSection::Write(uint32_t /* to */, std::string& out)
{
    if (const auto heap = m_stalls ? m_stalls->ReadHeap() : std::nullopt)
    {
        for (const float share : {heap->young, heap->old})
        {
            codec::WriteNumber(out, static_cast<uint16_t>(std::lround(FULL_HEAP * share)));
        }
    }
}

bool
HeapSection::Read(const detection::PeerArrival& /* heartbeat */, std::string_view bytes)
{
    codec::ByteReader in(bytes);
    const float young = static_cast<float>(in.Number<uint16_t>()) / FULL_HEAP;
    const float old = static_cast<float>(in.Number<uint16_t>()) / FULL_HEAP;
    if (!in.AtEnd() || std::max(young, old) > 1)
    {
        return false;
    }
    m_read = {young, old};
    return true;
}

void
HeapSection::AddTo(detection::PeerArrival& heartbeat) const
{
    heartbeat.heap = m_read;
}

} // namespace ns3
