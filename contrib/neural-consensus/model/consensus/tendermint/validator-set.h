#ifndef VALIDATOR_SET_H
#define VALIDATOR_SET_H

#include "tendermint-config.h"

#include <cstddef>
#include <vector>

namespace ns3::tendermint
{

/** The validators of a height and what share of their power is enough for what. */
class ValidatorSet
{
  public:
    static constexpr std::size_t NOBODY = SIZE_MAX;

    /** @param validators without duplicates */
    explicit ValidatorSet(std::vector<Validator> validators);

    /** @return all, by id */
    const std::vector<Validator>& GetAll() const;
    /** @return position in GetAll(), or NOBODY */
    std::size_t Find(ValidatorId id) const;
    /** @return power of a validator, 0 for others */
    Power GetPower(ValidatorId id) const;
    Power GetTotal() const;

    /** @return whether it is more than 2/3 of all: "2f + 1" of the paper */
    bool IsQuorum(Power power) const;
    /** @return whether it is more than 1/3 of all, so that somebody correct is in it: "f + 1" */
    bool IsThird(Power power) const;

  private:
    std::vector<Validator> m_validators;
    Power m_total{0};
};

} // namespace ns3::tendermint

#endif /* VALIDATOR_SET_H */
