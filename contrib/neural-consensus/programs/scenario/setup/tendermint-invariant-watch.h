#ifndef TENDERMINT_INVARIANT_WATCH_H
#define TENDERMINT_INVARIANT_WATCH_H

#include "model/consensus/tendermint/tendermint-invariants.h"

#include "ns3/ptr.h"
#include "ns3/tendermint-application.h"

#include <cstdint>
#include <map>
#include <optional>

namespace ns3
{

/**
 * The safety argument of Tendermint, checked over all validators of a run after every step of any,
 * and over what is on the wire. Who lies is left out from then on: it has to hold for the others.
 */
class TendermintInvariantWatch
{
  public:
    /** @param validator to check from now on; this watch outlives its steps */
    void Watch(Ptr<TendermintApplication> validator);

  private:
    void OnLife(uint32_t id, bool up);
    void OnStep(const tendermint::TendermintCore& core, const tendermint::Update& update);
    void OnSend(uint32_t id, uint32_t to, const TendermintMessage& message);
    void LookAt(uint32_t id);

    std::optional<tendermint::InvariantChecker> m_checker; //!< throws where a property is broken
    std::map<uint32_t, Ptr<TendermintApplication>> m_validators; //!< by id
};

} // namespace ns3

#endif /* TENDERMINT_INVARIANT_WATCH_H */
