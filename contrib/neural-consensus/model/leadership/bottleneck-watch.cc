// SPDX-License-Identifier: MIT
#include "bottleneck-watch.h"

#include <algorithm>

namespace ns3::leadership
{

namespace
{

/** The reports of peers and clients have caught up with a queue after this time. */
constexpr Nanos LAG_OF_REPORTS = std::chrono::seconds(4);

/** All paths of a slow server rise, but not in the same period. */
constexpr int PERIODS_OF_AN_ONSET = 5;

/** @return the least rise of the slow round trips, if another has hardly risen; otherwise 0 */
Nanos
QueueingOnSomePaths(const std::vector<const ServerRecord*>& peers)
{
    std::optional<Nanos> least;
    std::optional<Nanos> leastSlow;
    for (const ServerRecord* peer : peers)
    {
        if (const std::optional<Nanos> roundTrip = peer->RoundTrip())
        {
            const Nanos rise = *roundTrip - peer->Distance();
            least = std::min(least.value_or(rise), rise);
            if (rise >= std::max(NOTICED, peer->Distance()))
            {
                leastSlow = std::min(leastSlow.value_or(rise), rise);
            }
        }
    }
    return leastSlow && 4 * *least < *leastSlow ? *leastSlow : Nanos(0);
}

} // namespace

void
BottleneckWatch::Review(Nanos now,
                        const ServerRecord& own,
                        const std::vector<const ServerRecord*>& peers)
{
    const Nanos queueing = QueueingOnSomePaths(peers);
    if (queueing > Nanos(0) && own.DelayLoss() >= LossOfDelay(queueing / 2))
    {
        m_queueing = queueing;
        m_reviews = std::min(m_reviews + 1, PERIODS_OF_AN_ONSET);
        const Nanos kept = m_reviews == PERIODS_OF_AN_ONSET ? LAG_OF_REPORTS : Nanos(0);
        m_until = std::max(m_until.value_or(now), now + kept);
    }
    else
    {
        m_reviews = 0;
    }
    std::map<const ServerRecord*, Nanos> spared;
    for (const ServerRecord* peer : peers)
    {
        if (IsSeen(now) && own.DelayLoss() - peer->DelayLoss() >= LossOfDelay(m_queueing / 2))
        {
            spared[peer] = m_sparedSince.try_emplace(peer, now).first->second;
        }
    }
    m_sparedSince = std::move(spared);
}

bool
BottleneckWatch::IsSeen(Nanos now) const
{
    return m_reviews > 0 || (m_until && now < *m_until);
}

bool
BottleneckWatch::Spares(const ServerRecord& peer, Nanos now) const
{
    const auto since = m_sparedSince.find(&peer);
    return since != m_sparedSince.end() && now - since->second >= LAG_OF_REPORTS;
}

} // namespace ns3::leadership
