#include "evidence-section.h"

#include "model/consensus/evidence/evidence-codec.h"

#include <optional>

namespace ns3
{

EvidenceSection::EvidenceSection(Ptr<ConsensusServer> server, EvidenceExchange& exchange)
    : m_server(server),
      m_exchange(exchange)
{
}

std::shared_ptr<EvidenceSection>
EvidenceSection::Of(Ptr<Node> node)
{
    const Ptr<ConsensusServer> server = ConsensusServer::Of(node);
    auto* exchange = dynamic_cast<EvidenceExchange*>(PeekPointer(server));
    return std::shared_ptr<EvidenceSection>(exchange ? new EvidenceSection(server, *exchange)
                                                     : nullptr);
}

HeartbeatSection::Id
EvidenceSection::GetId() const
{
    return EVIDENCE;
}

void
EvidenceSection::Write(uint32_t to, std::string& out)
{
    m_exchange.TellPeer(to, m_digest);
    evidence::WriteDigest(out, m_digest);
}

void
EvidenceSection::WriteWithin(uint32_t room, uint32_t to, std::string& out)
{
    m_digest.SetLimit(room);
    Write(to, out);
}

bool
EvidenceSection::Read(const detection::PeerArrival& heartbeat, std::string_view bytes)
{
    const std::optional<evidence::Digest> digest = evidence::ReadDigest(bytes);
    if (digest)
    {
        m_exchange.ListenToPeer(heartbeat.peer, *digest);
    }
    return digest.has_value();
}

} // namespace ns3
