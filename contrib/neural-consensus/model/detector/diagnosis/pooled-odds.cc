// SPDX-License-Identifier: MIT
#include "pooled-odds.h"

#include "bottlenecks.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

/** The weight of one step in a running mean. A link waits, since an end may turn out to be slow. */
constexpr float STEP_OF_SERVER = 0.25F;
constexpr float STEP_OF_LINK = 0.07F;
constexpr float STEP_OF_CAUSE = 0.05F;
constexpr float STEADY_WARNING = 0.7F;

FailureCause
MostNamed(const std::map<FailureCause, float>& weights)
{
    return std::ranges::max_element(weights, {}, [](const auto& each) { return each.second; })
        ->first;
}

bool
MayBeOfLink(FailureCause cause)
{
    return cause == FailureCause::LINK || cause == FailureCause::NONE;
}

/** @return the log odds that the receiver of a path gives for a slow link; nothing if it cannot */
std::optional<float>
OddsOfPath(const ClusterView& view, Path path)
{
    const std::optional<Slowness> slowness = view.SlownessOn(path);
    return slowness.transform(
        [](Slowness each) { return MayBeOfLink(each.cause) ? each.odds : -CERTAIN_ODDS; });
}

/**
 * @return whether the observers that blame a server all see longer round trips, while those to
 * another running peer have hardly changed
 */
bool
HasQuickPath(const ClusterView& view, uint32_t server)
{
    std::optional<Nanos> leastBlamed;
    std::optional<Nanos> leastOther;
    for (const uint32_t peer : view.GetContacts().PeersOf(server))
    {
        const DelayLevel& roundTrips = view.RoundTripsOn({server, peer});
        const Nanos excess = roundTrips.Excess();
        if (OddsOfPath(view, {server, peer}) > 0)
        {
            if (!roundTrips.IsRaised()) // the observer may have seen losses
            {
                return false;
            }
            leastBlamed = std::min(leastBlamed.value_or(excess), excess);
        }
        else if (!view.IsAbsent(peer) && !roundTrips.IsRaised())
        {
            leastOther = std::min(leastOther.value_or(excess), excess);
        }
    }
    return leastBlamed && leastOther && 4 * *leastOther < *leastBlamed;
}

/** Both ends have to agree, unless one blames a link that stands out by its losses. */
float
OddsOfLink(const ClusterView& view, Path path)
{
    const std::optional<float> one = OddsOfPath(view, path);
    const std::optional<float> other = OddsOfPath(view, path.Reversed());
    const float most = std::max(one, other).value_or(-CERTAIN_ODDS);
    const auto blamesLink = [&view](Path each) {
        const Slowness slowness = view.SlownessOn(each).value_or(Slowness());
        return slowness.odds > 0 && slowness.cause == FailureCause::LINK;
    };
    const bool isEnough = (blamesLink(path) || blamesLink(path.Reversed())) &&
                          view.GetContacts().StandsOutByLoss(path, view.Now() - 2 * LASTING_REPORT);
    return isEnough ? most : std::min(one.value_or(most), other.value_or(most));
}

} // namespace

const ClusterOdds&
PooledOdds::Step(const ClusterView& view)
{
    for (uint32_t server = 1; server <= view.GetContacts().Servers(); ++server)
    {
        PoolServer(view, server);
    }
    PoolLinks(view);
    return m_odds;
}

void
PooledOdds::PoolServer(const ClusterView& view, uint32_t server)
{
    Pool& pool = m_pools[server];
    std::map<FailureCause, float> named;
    float sum = 0;
    int running = 0;
    int observers = 0;
    int blaming = 0;
    std::map<FailureCause, int> warnings;
    for (const auto& [observer, report] : view.GetReports().About(server))
    {
        running += view.IsAway(observer) ? 0 : 1;
        if (const std::optional<Slowness> slowness = view.SlownessOn({server, observer}))
        {
            ++observers;
            sum += slowness->odds;
            blaming += slowness->odds > 0 ? 1 : 0;
            const auto [failureClass, reported] = report.finding;
            warnings[reported] += failureClass == FailureClass::PRE_FAILURE ? 1 : 0;
            named[slowness->cause] += std::max(slowness->odds, 0.0F);
            pool.causes.try_emplace(slowness->cause);
        }
    }
    if (observers == 0)
    {
        pool = {};
        m_odds.servers.erase(server);
        return;
    }
    for (auto& [cause, weight] : pool.causes)
    {
        weight += STEP_OF_CAUSE * (named[cause] - weight);
    }
    const FailureCause cause = MostNamed(pool.causes);
    const bool isOnePath = cause == FailureCause::LINK && blaming < std::min(running, 2);
    const bool liesElsewhere =
        sum > 0 && (isOnePath || (MayBeOfLink(cause) && HasQuickPath(view, server)));
    const float mean = liesElsewhere ? -CERTAIN_ODDS : sum / static_cast<float>(observers);
    pool.odds += STEP_OF_SERVER * (mean - pool.odds);
    pool.warned +=
        STEP_OF_SERVER * ((2 * warnings[cause] >= observers ? 1.0F : 0.0F) - pool.warned);
    // A cause that another one is about to replace may go on, but opens nothing.
    const float odds = cause == MostNamed(named) ? pool.odds : std::min(pool.odds, 0.0F);
    m_odds.servers[server] = {{{cause, odds}}, pool.warned > STEADY_WARNING};
}

void
PooledOdds::PoolLinks(const ClusterView& view)
{
    std::map<Link, float> now;
    std::set<Link> ofBottlenecks;
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        const Link link = std::minmax(path.from, path.to);
        if (!now.contains(link))
        {
            now[link] = OddsOfLink(view, path);
        }
        const std::optional<float> odds = OddsOfPath(view, path);
        if (odds > 0 && contact.roundTrips.IsRaised() && !ofBottlenecks.contains(link))
        {
            for (const Link& each : LinksOf(BottleneckAround(view, path)))
            {
                ofBottlenecks.insert(each);
                now[each] = *odds;
            }
        }
    }
    for (const auto& [link, odds] : now)
    {
        float& mean = m_odds.links.try_emplace(link, -CERTAIN_ODDS).first->second;
        mean += (odds > mean ? STEP_OF_LINK : STEP_OF_SERVER) * (odds - mean);
    }
}

} // namespace ns3::neural
