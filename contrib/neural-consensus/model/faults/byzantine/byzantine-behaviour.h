#ifndef BYZANTINE_BEHAVIOUR_H
#define BYZANTINE_BEHAVIOUR_H

#include "ns3/byzantine-context.h"
#include "ns3/heartbeat-interceptor.h"
#include "ns3/raft-interceptor.h"
#include "ns3/tendermint-interceptor.h"

#include <limits>
#include <memory>
#include <set>
#include <string>
#include <utility>

namespace ns3::faults
{

/** A change that no honest lag explains: a flipped vote, another command. */
constexpr uint64_t BEYOND_NOISE = std::numeric_limits<uint64_t>::max();

/**
 * A server that deviates from the protocol in what it sends, to its peers and to heartbeat monitors
 * alike, with values that an honest server could have sent. Each kind has its subclass,
 * which says what becomes of a message; this part says to whom (key `to`), when (keys `share`,
 * `from` and `until`) and reports each deviation, once the bytes really differ.
 *
 * Deviations concern messages to other servers only. Nothing is forged that a receiver could refuse
 * without knowing better: senders and echoed stamps stay as they are.
 */
class ByzantineBehaviour : public RaftInterceptor,
                           public TendermintInterceptor,
                           public HeartbeatInterceptor
{
  public:
    bool OnRaftMessage(raft::Message& message) final;
    bool OnTendermintMessage(TendermintMessage& message, uint32_t to) final;
    bool OnHeartbeat(HeartbeatHeader& header, uint32_t to) final;

  protected:
    /** Whom a behaviour is aimed at where the fault names nobody, and to whom it deviates. */
    enum class Aim : uint8_t
    {
        ALL,        //!< deviates to its targets: all others
        HALF,       //!< deviates to its targets: a random half of the others, rounded up
        BOTH_HALVES //!< deviates to all; the targets are one half, IsTarget() tells
    };

    ByzantineBehaviour(const FaultParameters& parameters, ByzantineContext context, Aim aim);

    /** @return false to withhold the message; may change it */
    virtual bool DeviateMessage(raft::Message& message) = 0;
    /** Likewise; of kinds that FitsTendermint() names. Honest by default. */
    virtual bool DeviateTendermint(TendermintMessage& message, uint32_t to);
    /** @return false to withhold the message; may change it */
    virtual bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t to) = 0;

    /** Sees a message that leaves as it is. */
    virtual void Keep(const raft::Message& message);
    /** Sees a heartbeat or reply that leaves as it is. */
    virtual void Keep(const HeartbeatHeader& header, uint32_t to);

    bool IsTarget(uint32_t to) const;
    const FaultParameters& GetParameters() const;
    const ByzantineContext& GetContext() const;

    /** @return time since the fault started */
    Nanos Elapsed() const;
    /** @return a number uniform in [0, 1) */
    double Uniform() const;

    /** @return whether the keys of the fault have it deviate in the next message to a server */
    bool IsDue(uint32_t to) const;
    /** Logs a deviation, as ByzantineContext::Report describes it. */
    void Report(uint32_t to, bool withheld, uint64_t magnitude) const;

  private:
    template <typename Wire, typename Deviate>
    bool Pass(Wire& wire, uint32_t to, Deviate deviate);

    FaultParameters m_parameters;
    ByzantineContext m_context;
    Aim m_aim;
    std::set<uint32_t> m_targets;
};

/** Makes the behaviour behind a lie. */
using LieFactory = std::shared_ptr<ByzantineBehaviour> (*)(const FaultParameters& parameters,
                                                           ByzantineContext context);

/** A LieFactory for a class that needs to know nothing else. */
template <typename Behaviour>
std::shared_ptr<ByzantineBehaviour>
MakeLie(const FaultParameters& parameters, ByzantineContext context)
{
    return std::make_shared<Behaviour>(parameters, std::move(context));
}

/**
 * Makes a lie of one's own a kind of fault, so that fault plans can name it and files tell of it.
 * It has the keys that all lies have (doc/reference/faults.md), and random plans have none of it.
 * Call it in main(), before anything else.
 *
 * @param name begins with `byzantine-` and has letters, digits, - and _; no other kind's
 * @param make makes the behaviour of one server when the fault starts
 * @throws std::invalid_argument where the name is none, or taken
 */
FaultKind RegisterLie(const std::string& name, LieFactory make);

/** Likewise, for a class with a constructor that takes `(const FaultParameters&,
 * ByzantineContext)`. */
template <typename Behaviour>
FaultKind
RegisterLie(const std::string& name)
{
    return RegisterLie(name, &MakeLie<Behaviour>);
}

/** @return how far two messages differ: 0 for the same bytes, the largest change of a number,
 * BEYOND_NOISE */
uint64_t Difference(const raft::Message& a, const raft::Message& b);

/** @return likewise; numbers of a vote have no order, so that any change is beyond noise */
uint64_t Difference(const TendermintMessage& a, const TendermintMessage& b);

/** @return how far two heartbeats differ, in the same manner; a clock stamp counts as 1 */
uint64_t Difference(const HeartbeatHeader& a, const HeartbeatHeader& b);

} // namespace ns3::faults

#endif /* BYZANTINE_BEHAVIOUR_H */
