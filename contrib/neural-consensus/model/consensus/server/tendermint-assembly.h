#ifndef TENDERMINT_ASSEMBLY_H
#define TENDERMINT_ASSEMBLY_H

#include "tendermint-message.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

/**
 * @param block what to send
 * @param purpose what for; goes with the first part
 * @param held parts that the receiver has; part i counts as i + 1
 * @return the others
 */
std::vector<TendermintPart> CutBlock(const TendermintBlockBytes& block,
                                     const TendermintPurpose& purpose,
                                     const evidence::SignerSet& held = {});

/**
 * Makes blocks of their parts. Each sender's are kept apart, so that nobody can spoil what another
 * one sends, and of each only the latest blocks that are not whole.
 */
class TendermintAssembly
{
  public:
    static constexpr std::size_t PER_SENDER = 4; //!< blocks that are not whole

    struct Whole
    {
        TendermintBlockPtr block;
        std::vector<TendermintPurpose> purposes; //!< that any sender gave with its parts
    };

    /** @return the block, if this was the last part that lacked of it */
    std::optional<Whole> Add(uint32_t from, TendermintPart part);

    /** Has a Want say which parts a sender need not send again. */
    void AddHeld(uint32_t from, TendermintWant& want) const;

  private:
    struct Partial
    {
        uint32_t from{0};
        tendermint::ValueId value{tendermint::NIL};
        std::string bytes;         //!< zeros where parts lack
        evidence::SignerSet parts; //!< part i counts as i + 1
        std::vector<TendermintPurpose> purposes;
    };

    Partial& Find(uint32_t from, const TendermintPart& part);

    std::deque<Partial> m_partials; //!< the oldest first
};

} // namespace ns3

#endif /* TENDERMINT_ASSEMBLY_H */
