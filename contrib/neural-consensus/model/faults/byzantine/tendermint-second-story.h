#ifndef TENDERMINT_SECOND_STORY_H
#define TENDERMINT_SECOND_STORY_H

#include "ns3/tendermint-message.h"

#include <map>

namespace ns3::faults
{

/**
 * What an equivocating validator tells those who shall not hear the truth: where it proposes,
 * another block and its votes for that; else that it votes for nothing.
 */
class TendermintSecondStory
{
  public:
    /** @param self whose messages are changed; what it passes on stays as it is */
    explicit TendermintSecondStory(tendermint::ValidatorId self);

    /** @return false to withhold the message; may change it */
    bool Tell(TendermintMessage& message);

  private:
    void Tell(TendermintVotes& votes) const;
    bool Tell(TendermintPart& part);

    tendermint::ValidatorId m_self;
    std::map<tendermint::ValueId, tendermint::ValueId>
        m_others; //!< by the block that it stands for
};

} // namespace ns3::faults

#endif /* TENDERMINT_SECOND_STORY_H */
