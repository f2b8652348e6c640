// SPDX-License-Identifier: MIT
#include "opinions.h"

#include <utility>

namespace ns3::raft
{

Opinions::Opinions(std::shared_ptr<const ElectionPolicy> policy)
    : m_policy(std::move(policy))
{
}

void
Opinions::Take(const Opinion& opinion)
{
    m_opinions[opinion.server] = opinion;
    if (opinion.health == Health::BYZANTINE)
    {
        m_byzantine.insert(opinion.server);
    }
}

Health
Opinions::HealthOf(ServerId server) const
{
    const auto known = m_opinions.find(server);
    const Health health = known == m_opinions.end() ? Health::HEALTHY : known->second.health;
    return health == Health::HEALTHY && HasProofAgainst(server) ? Health::BYZANTINE : health;
}

Duration
Opinions::RoundOf(ServerId server) const
{
    const auto known = m_opinions.find(server);
    return known == m_opinions.end() ? Duration::zero() : known->second.round;
}

bool
Opinions::Suspects(ServerId server) const
{
    const Health health = HealthOf(server);
    return health == Health::CRASHED || health == Health::PARTITIONED;
}

bool
Opinions::HasProofAgainst(ServerId server) const
{
    return m_byzantine.contains(server);
}

const char*
Opinions::WhyReplace(ServerId leader) const
{
    if (!m_policy)
    {
        return nullptr;
    }
    const char* lies = HasProofAgainst(leader) ? m_policy->WhyReplace(Health::BYZANTINE) : nullptr;
    return lies ? lies : m_policy->WhyReplace(HealthOf(leader));
}

const char*
Opinions::WhyShun(ServerId server) const
{
    return HasProofAgainst(server) ? m_policy->WhyAvoid(Health::BYZANTINE) : nullptr;
}

const char*
Opinions::WhySpare(ServerId server) const
{
    const char* lies = WhyShun(server);
    return lies || !m_policy ? lies : m_policy->WhyAvoid(HealthOf(server));
}

const char*
Opinions::WhyAvoid(ServerId server) const
{
    return HasProofAgainst(server) ? "the server lies" : WhySpare(server);
}

} // namespace ns3::raft
