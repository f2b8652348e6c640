#ifndef PENDING_MESSAGES_H
#define PENDING_MESSAGES_H

#include "tendermint-events.h"
#include "validator-set.h"

#include <cstdint>
#include <map>
#include <variant>
#include <vector>

namespace ns3::tendermint
{

/** A message as it is taken in. */
using Incoming = std::variant<ReceiveProposal, Vote>;

/**
 * Messages of rounds and heights that this validator has not reached. Of each sender the furthest
 * ones are kept: so a flood pushes out nobody else's, and old messages, sent again, don't hide
 * where a correct sender is now.
 */
class PendingMessages
{
  public:
    static constexpr std::size_t PER_SENDER = 16; //!< five rounds of an honest sender

    /** @return whether there was room; if not, the nearest one of this sender is gone */
    bool Add(const Incoming& message);

    /**
     * @param validators with their power
     * @param height that this validator is at
     * @return for each later round of it, the power of those who voted there; prevotes and
     *         precommits count together, proposals don't
     */
    std::map<Round, Power> GetPowers(const ValidatorSet& validators, Height height) const;

    /** Takes out all up to a round, in order of arrival; those of earlier heights are dropped. */
    std::vector<Incoming> Take(Height height, Round round);

    /** @return number of messages */
    std::size_t GetSize() const;

  private:
    struct Entry
    {
        Height height;
        Round round;
        uint64_t arrival;
        Incoming message;
    };

    std::map<ValidatorId, std::vector<Entry>> m_entries; //!< by sender, in order of arrival
    uint64_t m_arrivals{0};
};

} // namespace ns3::tendermint

#endif /* PENDING_MESSAGES_H */
