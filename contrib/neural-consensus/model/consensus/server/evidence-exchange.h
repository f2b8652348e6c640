#ifndef EVIDENCE_EXCHANGE_H
#define EVIDENCE_EXCHANGE_H

#include "ns3/evidence-digest.h"

#include <cstdint>

namespace ns3
{

/**
 * A server that looks for proofs against its peers, and exchanges with them what it heard signed,
 * over whatever carries digests (doc/design/evidence.md).
 */
class EvidenceExchange
{
  public:
    virtual ~EvidenceExchange() = default;

    /**
     * @param peer a server that gets a digest
     * @param digest what to tell it of signed statements received; empty without an identity
     */
    virtual void TellPeer(uint32_t peer, evidence::Digest& digest) = 0;

    /**
     * @param peer a server that tells what it received; may be lying
     * @param digest what it tells
     */
    virtual void ListenToPeer(uint32_t peer, const evidence::Digest& digest) = 0;

    /** @param server who found it; @param proof that another one has broken a rule */
    typedef void (*ProofCallback)(uint32_t server, const evidence::Proof& proof);
};

} // namespace ns3

#endif /* EVIDENCE_EXCHANGE_H */
