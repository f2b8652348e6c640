#ifndef TENDERMINT_BLOCK_H
#define TENDERMINT_BLOCK_H

#include "ns3/tendermint-types.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

/** What validators agree on: clients' commands, in the order in which they are applied. */
struct TendermintBlock
{
    tendermint::Height height{0};      //!< for which it was made
    tendermint::Round round{0};        //!< in which it was first proposed
    tendermint::ValidatorId maker{0};  //!< who proposed it then
    std::vector<std::string> commands; //!< encoded, see store-command.h
};

/**
 * A block as bytes, which may be none: anybody can send any. The zeros that fill it up stand for
 * other people's transactions and are not kept.
 *
 * In network byte order: height (8 bytes), round (4), maker (4), number of commands (4), each
 * behind its length (4), a byte 1, the zeros.
 */
class TendermintBlockBytes
{
  public:
    static constexpr uint32_t MAX_BYTES = 4 << 20; //!< as the default of CometBFT

    /**
     * @param block what to write
     * @param size bytes that it is filled up to
     */
    TendermintBlockBytes(const TendermintBlock& block, uint32_t size);

    /** @param bytes all, as they arrived */
    explicit TendermintBlockBytes(std::string bytes);

    /** @return hash of all bytes: how votes name the block; not NIL */
    tendermint::ValueId GetId() const;
    /** @return number of bytes, zeros at the end included */
    uint32_t GetSize() const;
    /** @return a piece of the bytes, shorter where they end */
    std::string GetBytes(uint32_t from, uint32_t count) const;
    /** @return the block, or nothing where the bytes are none */
    std::optional<TendermintBlock> Read() const;

  private:
    void Trim();

    std::string m_bytes; //!< up to the last that is not zero
    uint32_t m_size;
    tendermint::ValueId m_id{tendermint::NIL};
};

/** Blocks are shared by all who keep them. */
using TendermintBlockPtr = std::shared_ptr<const TendermintBlockBytes>;

} // namespace ns3

#endif /* TENDERMINT_BLOCK_H */
