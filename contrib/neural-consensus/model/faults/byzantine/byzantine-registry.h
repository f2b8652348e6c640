#ifndef BYZANTINE_REGISTRY_H
#define BYZANTINE_REGISTRY_H

#include "byzantine-behaviour.h"
#include "model/faults/fault-kind.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3::faults
{

/** Makes a byzantine kind of fault known: each behaviour has one in its file. */
class LieRegistration
{
  public:
    /** What it lies about: whether validators of Tendermint can do so, too. */
    enum class Protocols : uint8_t
    {
        RAFT, //!< numbers that only Raft has
        ALL
    };

    LieRegistration(FaultKind kind,
                    Protocols protocols,
                    LieFactory make,
                    KindDescription (*describe)());
};

/**
 * @param kind one of the byzantine kinds
 * @param name in plans and files
 * @param own keys beside those that every byzantine kind reads: whom, when, with which seed
 * @return what all lies have in common, to complete
 */
KindDescription DescribeLie(FaultKind kind,
                            const std::string& name,
                            const std::vector<FaultKey>& own);

/**
 * The lies of servers and of what watches beside them.
 * @param fault of one of the byzantine kinds
 * @param context the server and its surroundings; its randomness is not used where the fault has a
 *        seed of its own
 * @throws std::invalid_argument if no behaviour is registered for the kind
 */
std::shared_ptr<ByzantineBehaviour> MakeByzantine(const FaultSpec& fault, ByzantineContext context);

/** @return whether validators of Tendermint can behave so, and not only Raft servers */
bool FitsTendermint(FaultKind kind);

} // namespace ns3::faults

#endif /* BYZANTINE_REGISTRY_H */
