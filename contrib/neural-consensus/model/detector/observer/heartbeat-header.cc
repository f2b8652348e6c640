#include "heartbeat-header.h"

#include "model/codec/bytes.h"

#include "ns3/abort.h"
#include "ns3/packet.h"

#include <algorithm>

namespace ns3
{

namespace
{

constexpr uint8_t MAGIC = 0x4e;
constexpr uint8_t VERSION = 4;
constexpr uint8_t FLAG_COORDINATOR = 0x01;

} // namespace

NS_OBJECT_ENSURE_REGISTERED(HeartbeatHeader);

HeartbeatHeader::HeartbeatHeader() = default;
HeartbeatHeader::~HeartbeatHeader() = default;

std::optional<HeartbeatHeader>
HeartbeatHeader::Parse(Ptr<const Packet> packet)
{
    const uint32_t size = packet->GetSize();
    std::array<char, FRAME_SIZE>
        usual; // copied in one piece, whereas Deserialize() gets single bytes
    std::string longer(size > usual.size() ? size : 0, '\0');
    char* bytes = longer.empty() ? usual.data() : longer.data();
    packet->CopyData(reinterpret_cast<uint8_t*>(bytes), size);
    std::optional<HeartbeatHeader> header(std::in_place);
    if (header->Decode({bytes, size}) != size || !header->IsValid())
    {
        header.reset();
    }
    return header;
}

bool
HeartbeatHeader::IsValid() const
{
    return m_valid;
}

void
HeartbeatHeader::SetType(Type type)
{
    m_type = type;
}

HeartbeatHeader::Type
HeartbeatHeader::GetType() const
{
    return m_type;
}

void
HeartbeatHeader::SetSender(uint32_t sender)
{
    m_sender = sender;
}

uint32_t
HeartbeatHeader::GetSender() const
{
    return m_sender;
}

void
HeartbeatHeader::SetSequence(uint64_t sequence)
{
    m_sequence = sequence;
}

uint64_t
HeartbeatHeader::GetSequence() const
{
    return m_sequence;
}

void
HeartbeatHeader::SetSentAt(std::chrono::nanoseconds clock)
{
    m_sentAt = clock;
}

std::chrono::nanoseconds
HeartbeatHeader::GetSentAt() const
{
    return m_sentAt;
}

void
HeartbeatHeader::SetEchoedAt(std::chrono::nanoseconds clock)
{
    m_echoedAt = clock;
}

std::chrono::nanoseconds
HeartbeatHeader::GetEchoedAt() const
{
    return m_echoedAt;
}

void
HeartbeatHeader::SetStatus(const detection::PeerStatus& status)
{
    m_status = status;
}

const detection::PeerStatus&
HeartbeatHeader::GetStatus() const
{
    return m_status;
}

const std::string&
HeartbeatHeader::GetSection(uint8_t id) const
{
    NS_ABORT_MSG_IF(id < 1 || id > MAX_SECTIONS, "a heartbeat has no section " << uint32_t{id});
    return m_sections[id - 1];
}

std::string&
HeartbeatHeader::GetSection(uint8_t id)
{
    return const_cast<std::string&>(static_cast<const HeartbeatHeader*>(this)->GetSection(id));
}

uint32_t
HeartbeatHeader::GetRoom(uint8_t id) const
{
    const std::string& own = GetSection(id);
    const uint32_t others =
        GetSerializedSize() + (own.empty() ? SECTION_HEAD_SIZE : 0) - own.size();
    return FRAME_SIZE - std::min(others, FRAME_SIZE);
}

void
HeartbeatHeader::ClearSections()
{
    for (std::string& section : m_sections)
    {
        section.clear();
    }
}

bool
HeartbeatHeader::operator==(const HeartbeatHeader& other) const
{
    return m_type == other.m_type && m_sender == other.m_sender && m_sequence == other.m_sequence &&
           m_sentAt == other.m_sentAt && m_echoedAt == other.m_echoedAt &&
           m_status.attempt == other.m_status.attempt &&
           m_status.progress == other.m_status.progress &&
           m_status.settled == other.m_status.settled &&
           m_status.coordinator == other.m_status.coordinator && m_sections == other.m_sections;
}

TypeId
HeartbeatHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::HeartbeatHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<HeartbeatHeader>();
    return tid;
}

TypeId
HeartbeatHeader::GetInstanceTypeId() const
{
    return GetTypeId();
}

uint32_t
HeartbeatHeader::GetSerializedSize() const
{
    uint32_t size = SIZE;
    for (const std::string& section : m_sections)
    {
        size += section.empty() ? 0 : SECTION_HEAD_SIZE + section.size();
    }
    return size;
}

void
HeartbeatHeader::Serialize(Buffer::Iterator start) const
{
    // In one piece: ns-3 checks each byte that is written by itself.
    char fixed[SIZE];
    char* at = fixed;
    const uint8_t flags = m_status.coordinator ? FLAG_COORDINATOR : 0;
    for (const uint8_t byte : {MAGIC, VERSION, static_cast<uint8_t>(m_type), flags})
    {
        at += codec::PutNumber(at, byte);
    }
    at += codec::PutNumber(at, m_sender);
    for (const uint64_t number : {m_sequence,
                                  static_cast<uint64_t>(m_sentAt.count()),
                                  static_cast<uint64_t>(m_echoedAt.count()),
                                  m_status.attempt,
                                  m_status.progress,
                                  m_status.settled})
    {
        at += codec::PutNumber(at, number);
    }
    start.Write(reinterpret_cast<const uint8_t*>(fixed), SIZE);
    for (std::size_t i = 0; i < MAX_SECTIONS; ++i)
    {
        const std::string& section = m_sections[i];
        NS_ABORT_MSG_IF(section.size() > UINT16_MAX, "section " << i + 1 << " is too long");
        if (!section.empty())
        {
            start.WriteU8(static_cast<uint8_t>(i + 1));
            start.WriteHtonU16(static_cast<uint16_t>(section.size()));
            start.Write(reinterpret_cast<const uint8_t*>(section.data()),
                        static_cast<uint32_t>(section.size()));
        }
    }
}

uint32_t
HeartbeatHeader::Deserialize(Buffer::Iterator start)
{
    std::string rest(start.GetRemainingSize(), '\0');
    start.Read(reinterpret_cast<uint8_t*>(rest.data()), start.GetRemainingSize());
    return Decode(rest);
}

/** @return the number of bytes that were read */
uint32_t
HeartbeatHeader::Decode(std::string_view message)
{
    m_valid = false;
    codec::ByteReader in(message);
    const auto magic = in.Number<uint8_t>();
    const auto version = in.Number<uint8_t>();
    const auto type = in.Number<uint8_t>();
    const auto flags = in.Number<uint8_t>();
    m_sender = in.Number<uint32_t>();
    m_sequence = in.Number<uint64_t>();
    m_sentAt = std::chrono::nanoseconds(in.Number<int64_t>());
    m_echoedAt = std::chrono::nanoseconds(in.Number<int64_t>());
    m_status.attempt = in.Number<uint64_t>();
    m_status.progress = in.Number<uint64_t>();
    m_status.settled = in.Number<uint64_t>();
    if (!in.Ok())
    {
        return 0;
    }
    m_status.coordinator = (flags & FLAG_COORDINATOR) != 0;

    const bool knownType = type >= HEARTBEAT && type <= PROBE_REPLY;
    if (knownType)
    {
        m_type = static_cast<Type>(type);
    }
    ClearSections();
    std::size_t last = 0;
    while ((m_type == HEARTBEAT || m_type == NEWS) && in.Ok() && in.Remaining() > 0)
    {
        const std::size_t id = in.Number<uint8_t>();
        const std::string_view bytes = in.Bytes(in.Number<uint16_t>());
        if (id <= last || id > MAX_SECTIONS || bytes.empty())
        {
            in.Fail();
            break;
        }
        m_sections[id - 1] = bytes;
        last = id;
    }
    m_valid = magic == MAGIC && version == VERSION && knownType &&
              (flags & ~FLAG_COORDINATOR) == 0 && m_sender >= 1 && m_sequence >= 1 && in.Ok();
    return in.Position();
}

void
HeartbeatHeader::Print(std::ostream& os) const
{
    constexpr std::array NAMES{"heartbeat", "reply", "news", "probe", "probe reply"};
    os << NAMES.at(m_type - HEARTBEAT) << " from=" << m_sender << " seq=" << m_sequence
       << " sent=" << m_sentAt.count() << "ns attempt=" << m_status.attempt
       << " progress=" << m_status.progress << " settled=" << m_status.settled
       << (m_status.coordinator ? " coordinator" : "");
    for (std::size_t i = 0; i < MAX_SECTIONS; ++i)
    {
        if (!m_sections[i].empty())
        {
            os << " section" << i + 1 << "=" << m_sections[i].size();
        }
    }
}

} // namespace ns3
