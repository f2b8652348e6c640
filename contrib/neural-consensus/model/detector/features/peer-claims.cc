// SPDX-License-Identifier: MIT
#include "peer-claims.h"

#include "panel-columns.h"
#include "ranking.h"

#include <algorithm>

namespace ns3::neural
{

using detection::PeerStatus;

namespace
{

constexpr float TERMS_APART = 1;    //!< at which a column is 1/2
constexpr float ENTRIES_APART = 16; //!< likewise

/** @return how far a number is outside of a range that was seen to grow by its own width */
float
Outside(uint64_t x, uint64_t low, uint64_t high)
{
    // A witness heard the peer up to a period earlier or later than this observer.
    const double slack = static_cast<double>(high - low) / 4;
    const double below = static_cast<double>(low) - static_cast<double>(x) - slack;
    const double above = static_cast<double>(x) - static_cast<double>(high) - slack;
    return static_cast<float>(std::max({below, above, 0.0}));
}

} // namespace

bool
PeerClaims::TakeStatus(const detection::PeerArrival& heartbeat, bool isFirst)
{
    const PeerStatus& status = heartbeat.status;
    const PeerStatus* before = isFirst ? nullptr : Last();
    const bool isNewTerm = !before || status.attempt != before->attempt;
    // A new leader may shorten a log long after its term has reached the peer, but only until the
    // log has changed in that term.
    const bool goesBack =
        before && (status.attempt < before->attempt || status.settled < before->settled ||
                   (!isNewTerm && m_hasLogChanged && status.progress < before->progress));
    m_hasLogChanged = !isNewTerm && (m_hasLogChanged || status.progress != before->progress);
    if (goesBack)
    {
        m_wentBack.Add(heartbeat.arrived);
    }
    m_claims[m_count++ % m_claims.size()] = status;
    m_lastAt = heartbeat.arrived;
    return goesBack;
}

void
PeerClaims::TakeWaiting(const detection::PeerArrival& heartbeat, uint16_t waiting)
{
    const Nanos now = heartbeat.arrived;
    const uint64_t progress = heartbeat.status.progress;
    const uint64_t durable = progress - std::min<uint64_t>(progress, waiting);
    m_waiting = waiting;
    if (m_undurable && (durable >= m_undurable->status.progress || waiting == 0))
    {
        m_waited.Add(now, static_cast<float>(SecondsIn(std::max(now - m_undurable->at, Nanos(0)))));
        m_undurable.reset();
    }
    if (!m_undurable && waiting > 0)
    {
        m_undurable = Claim{now, heartbeat.status};
    }
}

bool
PeerClaims::TakeTick(Nanos now, const Testimonies& testimonies)
{
    const Gaps gaps = Compare(now, testimonies);
    m_worstGap.Add(now, std::max(gaps.term, gaps.log));
    const DiskLag lag = Lag(now);
    m_highEntries.Add(now, lag.entries);
    m_highTime.Add(now, lag.time);
    return std::max(gaps.term, gaps.log) > CLEARLY_APART;
}

DiskLag
PeerClaims::Lag(Nanos now) const
{
    const float waiting = m_undurable ? static_cast<float>(SecondsIn(now - m_undurable->at)) : 0;
    return {Saturate(m_waiting, ENTRIES_APART),
            InPeriods(SpanOf(std::max(waiting, m_waited.Get(now))), m_period)};
}

DiskLag
PeerClaims::HighLag(Nanos now) const
{
    const DiskLag lag = Lag(now);
    return {std::max(lag.entries, m_highEntries.Get()), std::max(lag.time, m_highTime.Get())};
}

void
PeerClaims::Fill(Nanos now, const Testimonies& testimonies, const DiskLag& usual, float* row) const
{
    const Gaps gaps = Compare(now, testimonies);
    row[CLAIM_TERM_GAP] = gaps.term;
    row[CLAIM_LOG_GAP] = gaps.log;
    row[CLAIM_LOG_SHARE] = gaps.logShare;
    row[CLAIM_COMMIT_GAP] = gaps.commit;
    row[CLAIM_WORST_5S] = m_worstGap.Get(now);
    row[CLAIMS_BACK] = Saturate(m_wentBack.Get(now), 1);
    const DiskLag lag = Lag(now);
    row[UNDURABLE_ENTRIES] = std::max(lag.entries - usual.entries, 0.0F);
    row[UNDURABLE_TIME] = std::max(lag.time - usual.time, 0.0F);
}

const PeerStatus*
PeerClaims::Last() const
{
    return m_count > 0 ? &m_claims[(m_count - 1) % m_claims.size()] : nullptr;
}

PeerClaims::Gaps
PeerClaims::Compare(Nanos now, const Testimonies& testimonies) const
{
    // Whoever has not heard the peer for a while knows an old story.
    if (m_count == 0 || now - m_lastAt > HEARD_PERIODS * m_period)
    {
        return {};
    }
    PeerStatus low = m_claims[0];
    PeerStatus high = low;
    for (std::size_t i = 1; i < std::min(m_count, m_claims.size()); ++i)
    {
        const PeerStatus& claim = m_claims[i];
        low.attempt = std::min(low.attempt, claim.attempt);
        low.progress = std::min(low.progress, claim.progress);
        low.settled = std::min(low.settled, claim.settled);
        high.attempt = std::max(high.attempt, claim.attempt);
        high.progress = std::max(high.progress, claim.progress);
        high.settled = std::max(high.settled, claim.settled);
    }
    Ranking<float> terms;
    Ranking<float> logs;
    Ranking<float> commits;
    float far = 0;
    testimonies.ForEachFresh(now, [&](const Testimony& each) {
        if (each.HasHeard())
        {
            const float gap = Outside(each.claimed.progress, low.progress, high.progress);
            terms.Offer(Outside(each.claimed.attempt, low.attempt, high.attempt));
            logs.Offer(gap);
            commits.Offer(Outside(each.claimed.settled, low.settled, high.settled));
            far += gap > ENTRIES_APART ? 1 : 0;
        }
    });
    return {Saturate(terms.Credible(), TERMS_APART),
            Saturate(logs.Credible(), ENTRIES_APART),
            logs.Count() > 0 ? far / static_cast<float>(logs.Count()) : 0,
            Saturate(commits.Credible(), ENTRIES_APART)};
}

} // namespace ns3::neural
