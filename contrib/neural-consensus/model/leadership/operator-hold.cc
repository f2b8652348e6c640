// SPDX-License-Identifier: MIT
#include "operator-hold.h"

#include <algorithm>

namespace ns3::leadership
{

namespace
{

// Clients lose requests if they lose more than so many of the last seconds.
constexpr double TOLERATED_SECONDS = 2;
constexpr double JUDGED_SECONDS = 10;

} // namespace

void
OperatorHold::Begin(Nanos now)
{
    m_since = now;
}

const char*
OperatorHold::Review(const ClusterEstimate& estimate, Nanos now)
{
    if (!m_since)
    {
        return nullptr;
    }
    const ServerRecord& own = estimate.Own();
    const Nanos age = now - *m_since;
    const auto judged = static_cast<std::size_t>(std::min(InSeconds(age), JUDGED_SECONDS));
    const char* end = nullptr;
    if (age >= estimate.GetSettings().operatorHold)
    {
        end = "OperatorHold has passed";
    }
    else if (age < TRANSFER_TIME)
    {
        return nullptr;
    }
    else if (!own.Leads())
    {
        end = "the server does not lead";
    }
    else if (own.asLeader.LostInLast(judged) > TOLERATED_SECONDS || estimate.UnheardShare(own) > 0)
    {
        end = "clients lose requests";
    }
    else if (own.fitness.condition == Condition::FAILING)
    {
        end = "a majority reports a failing resource";
    }
    m_since = end ? std::nullopt : m_since;
    return end;
}

bool
OperatorHold::Holds() const
{
    return m_since.has_value();
}

} // namespace ns3::leadership
