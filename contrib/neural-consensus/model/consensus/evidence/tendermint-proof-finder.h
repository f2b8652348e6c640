#ifndef TENDERMINT_PROOF_FINDER_H
#define TENDERMINT_PROOF_FINDER_H

#include "evidence-digest.h"
#include "notice-board.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace ns3::evidence
{

/**
 * What one validator of Tendermint knows of what others signed: keeps what it received, finds who
 * contradicts himself, and tells peers what it received and proved. What they tell is compared and
 * not kept, as each of two who received different things tells the other.
 *
 * Memory is bounded for each signer, so that who says much makes only its own words be forgotten.
 * Nothing is concluded from what is not told.
 */
class TendermintProofFinder
{
  public:
    static constexpr std::size_t MESSAGES_KEPT = 64; //!< of each signer, at the latest positions
    static constexpr std::size_t MESSAGES_TOLD = 8;  //!< of each signer in one digest, about
    static constexpr std::size_t PROOFS_KEPT = 16;   //!< against each signer, to pass on
    static constexpr std::size_t PROOFS_TOLD = 2;    //!< against each signer in one digest
    static constexpr std::size_t POSITIONS_PROVEN = 256; //!< of each signer that are remembered

    /**
     * @param self this validator
     * @param keys of all
     */
    TendermintProofFinder(tendermint::ValidatorId self, std::shared_ptr<const KeyRing> keys);

    /**
     * A message arrived, or came back in a commit.
     * @param from whoever sent it, maybe not its signer
     * @param message what is signed
     * @return what it proves, once for each position; valid until the next call
     */
    const std::vector<Proof>& Receive(tendermint::ValidatorId from,
                                      const tendermint::Message& message);

    /**
     * A peer tells what it received. Nothing in it is believed that its signer did not sign.
     * @param from the peer
     * @param digest from its heartbeat
     * @return what it proves; valid until the next call
     */
    const std::vector<Proof>& Listen(tendermint::ValidatorId from, const Digest& digest);

    /**
     * Fills in what a peer has not been told yet: proofs, each twice, then votes and proposals; of
     * too many of one signer those at heights that are multiples of a power of two, so that all
     * witnesses choose the same. What has no room even so waits for the next call.
     * @param to the peer
     * @param digest to fill, empty
     */
    void Tell(tendermint::ValidatorId to, Digest& digest);

  private:
    /** Two statements that convict together. */
    using Pair = std::pair<Statement, Statement>;
    using Proofs = NoticeBoard<Pair, PROOFS_KEPT>;

    /** What one signer said and did. */
    struct Signed
    {
        std::map<Position, tendermint::Message> said;
        std::vector<Position> arrivals; //!< keys of `said` by number modulo MESSAGES_KEPT
        uint64_t added{0};              //!< arrivals so far
        std::set<Position> proven;
        Position settled{}; //!< up to here nothing more is proven
        Proofs proofs;
    };

    /** How much of it one peer was told. */
    struct ToldCount
    {
        Proofs::ToldCount proofs;
        uint64_t messages{0};
    };

    void Compare(const Statement& statement, tendermint::ValidatorId witness);
    void Convict(tendermint::ValidatorId accused,
                 const Statement& first,
                 const Statement& second,
                 tendermint::ValidatorId witness);
    static void TellMessages(const Signed& signer, ToldCount& told, Digest& digest);

    tendermint::ValidatorId m_self;
    std::shared_ptr<const KeyRing> m_keys;
    std::vector<Signed> m_signers;              //!< by id - 1
    std::vector<std::vector<ToldCount>> m_told; //!< by peer's id - 1, then signer's
    std::vector<Proof> m_found;                 //!< by the present call
    std::size_t m_turn{0};                      //!< whose statements a digest begins with
};

} // namespace ns3::evidence

#endif /* TENDERMINT_PROOF_FINDER_H */
