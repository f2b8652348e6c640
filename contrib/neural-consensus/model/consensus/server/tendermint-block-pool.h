#ifndef TENDERMINT_BLOCK_POOL_H
#define TENDERMINT_BLOCK_POOL_H

#include "tendermint-assembly.h"

#include "ns3/tendermint-events.h"

#include <cstdint>
#include <variant>
#include <vector>

namespace ns3
{

/**
 * The blocks of heights that are not decided, and what waits for them: a proposal counts, and a
 * commit is of use, only once its whole block is there.
 */
class TendermintBlockPool
{
  public:
    /** Blocks of one sender that are kept: more than anybody honest proposes in a height. */
    static constexpr std::size_t PER_SENDER = 16;

    /** What a core is told of a block. */
    using Happening = std::variant<tendermint::ReceiveProposal, tendermint::Commit>;

    /**
     * Takes a part of a block.
     * @param from who sent it
     * @param part what it is for has been found signed
     * @param next height that is to be decided; what is of no use there is dropped
     * @return what the core is to be told now
     */
    std::vector<Happening> Take(uint32_t from, const TendermintPart& part, tendermint::Height next);

    /** Keeps a block of one's own. */
    void Keep(TendermintBlockPtr block, uint32_t self);

    /** @return the block, null if it is not there */
    TendermintBlockPtr Find(tendermint::ValueId value) const;

    /** Has a Want say which parts a sender need not send again. */
    void AddHeld(uint32_t from, TendermintWant& want) const;

    /** Forgets all blocks that were made for heights up to this one. */
    void Forget(tendermint::Height height);

  private:
    struct PooledBlock
    {
        TendermintBlockPtr block;
        tendermint::Height height{0}; //!< for which it was made; 0 if its bytes are no block
        uint32_t from{0};
    };

    const PooledBlock* FindPooled(tendermint::ValueId value) const;

    TendermintAssembly m_assembly;
    std::vector<PooledBlock> m_blocks; //!< few
};

} // namespace ns3

#endif /* TENDERMINT_BLOCK_POOL_H */
