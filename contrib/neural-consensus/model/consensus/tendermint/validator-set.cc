#include "validator-set.h"

#include <algorithm>
#include <utility>

namespace ns3::tendermint
{

ValidatorSet::ValidatorSet(std::vector<Validator> validators)
    : m_validators(std::move(validators))
{
    std::ranges::sort(m_validators,
                      [](const Validator& a, const Validator& b) { return a.id < b.id; });
    for (const Validator& validator : m_validators)
    {
        m_total += validator.power;
    }
}

const std::vector<Validator>&
ValidatorSet::GetAll() const
{
    return m_validators;
}

std::size_t
ValidatorSet::Find(ValidatorId id) const
{
    const auto found = std::lower_bound(
        m_validators.begin(),
        m_validators.end(),
        id,
        [](const Validator& validator, ValidatorId i) { return validator.id < i; });
    return found != m_validators.end() && found->id == id
               ? static_cast<std::size_t>(found - m_validators.begin())
               : NOBODY;
}

Power
ValidatorSet::GetPower(ValidatorId id) const
{
    const std::size_t position = Find(id);
    return position == NOBODY ? 0 : m_validators[position].power;
}

Power
ValidatorSet::GetTotal() const
{
    return m_total;
}

bool
ValidatorSet::IsQuorum(Power power) const
{
    return 3 * power > 2 * m_total;
}

bool
ValidatorSet::IsThird(Power power) const
{
    return 3 * power > m_total;
}

} // namespace ns3::tendermint
