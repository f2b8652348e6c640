#include "proposer-schedule.h"

#include <algorithm>

namespace ns3::tendermint
{

ProposerSchedule::ProposerSchedule(const ValidatorSet& validators)
    : m_validators(validators.GetAll()),
      m_total(static_cast<int64_t>(validators.GetTotal())),
      m_atHeight(m_validators.size()),
      m_atRound(m_atHeight)
{
}

ValidatorId
ProposerSchedule::Get(Height height, Round round)
{
    if (height < m_height)
    {
        m_height = 1;
        m_atHeight.assign(m_validators.size(), 0);
        m_atRound = m_atHeight;
        m_proposers.clear();
    }
    while (m_height < height)
    {
        TakeTurn(m_atHeight);
        ++m_height;
        m_atRound = m_atHeight;
        m_proposers.clear();
    }
    while (m_proposers.size() <= static_cast<std::size_t>(round))
    {
        m_proposers.push_back(m_validators[TakeTurn(m_atRound)].id);
    }
    return m_proposers[static_cast<std::size_t>(round)];
}

std::size_t
ProposerSchedule::TakeTurn(Priorities& priorities) const
{
    for (std::size_t i = 0; i < priorities.size(); ++i)
    {
        priorities[i] += static_cast<int64_t>(m_validators[i].power);
    }
    const auto highest = std::ranges::max_element(priorities); // the first, if tied
    *highest -= m_total;
    return static_cast<std::size_t>(highest - priorities.begin());
}

} // namespace ns3::tendermint
