// SPDX-License-Identifier: MIT
#include "testimonies.h"

#include "panel-columns.h"
#include "ranking.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

using detection::LogCode;

namespace
{

constexpr float LONGEST_SILENCE = 5; //!< s, of time_since_last_message

/** @return `own` + `difference`, from 0 up */
uint64_t
Claimed(uint64_t own, int64_t difference)
{
    return difference < 0 && own < static_cast<uint64_t>(-difference)
               ? 0
               : own + static_cast<uint64_t>(difference);
}

/** A column for the low value of all witnesses, and one for the high value. */
struct LowAndHigh
{
    void Offer(float value)
    {
        low.Offer(value);
        high.Offer(value);
    }

    LowRanking low;
    Ranking<float> high;
};

} // namespace

Nanos
Testimony::Since(Nanos now, uint8_t code) const
{
    return std::max(now - at, Nanos(0)) + SpanOf(LogCode::Decode(code, MILLISECOND));
}

void
Testimonies::Take(const detection::PeerArrival& heartbeat, const detection::WitnessReport& report)
{
    const std::ptrdiff_t place = PlaceOf(heartbeat.peer);
    if (m_witnesses.begin() + place == m_witnesses.end() || m_witnesses[place] != heartbeat.peer)
    {
        m_witnesses.insert(m_witnesses.begin() + place, heartbeat.peer);
        m_all.emplace(m_all.begin() + place);
    }
    Testimony& testimony = m_all[place];
    testimony.witness = heartbeat.peer;
    testimony.at = heartbeat.arrived;
    testimony.report = report;
    const detection::PeerStatus& own = heartbeat.status;
    testimony.claimed = {Claimed(own.attempt, report.attempt),
                         Claimed(own.progress, report.progress),
                         Claimed(own.settled, report.settled),
                         report.coordinator};
    if (!testimony.HasHeard())
    {
        return;
    }
    // Of a peer that is silent each report tells a longer time, exact to a fortieth. Only one that
    // is shorter than the time since the report before tells of a new message.
    constexpr double INEXACTNESS = 1.025;
    const double ago = LogCode::Decode(report.heard, MILLISECOND);
    const double since = InSeconds(heartbeat.peerClock - testimony.told);
    if (!testimony.heard || ago * INEXACTNESS < since)
    {
        testimony.heard = heartbeat.arrived - SpanOf(ago);
    }
    testimony.told = heartbeat.peerClock;
}

/** @return where a witness is among the others, or would be */
std::ptrdiff_t
Testimonies::PlaceOf(uint32_t witness) const
{
    return std::ranges::lower_bound(m_witnesses, witness) - m_witnesses.begin();
}

const Testimony*
Testimonies::Of(uint32_t witness) const
{
    const auto place = static_cast<std::size_t>(PlaceOf(witness));
    return place < m_witnesses.size() && m_witnesses[place] == witness ? &m_all[place] : nullptr;
}

std::optional<float>
Testimonies::LowDelay(Nanos now, uint32_t except) const
{
    LowRanking delays;
    ForEachFresh(now, [&](const Testimony& each) {
        if (each.HasHeard() && each.witness != except)
        {
            delays.Offer(each.report.delay);
        }
    });
    return delays.Count() > 0 ? std::optional(delays.Credible()) : std::nullopt;
}

float
Testimonies::LeastLost(Nanos now) const
{
    LowRanking lost;
    ForEachFresh(now, [&lost](const Testimony& each) {
        if (each.HasHeard())
        {
            lost.Offer(each.report.lost);
        }
    });
    return lost.Best() / LOSS_WINDOW;
}

void
Testimonies::FillOfPeer(Nanos now, float ownSilence, float* row) const
{
    LowAndHigh silence;
    LowAndHigh drop;
    LowRanking hearsMe;
    float hearing = 0;
    ForEachFresh(now, [&](const Testimony& each) {
        if (!each.HasHeard())
        {
            return;
        }
        const Nanos since = each.Since(now, each.report.heard);
        hearing += since < HEARD_PERIODS * m_period ? 1 : 0;
        silence.Offer(InPeriods(since, m_period));
        drop.Offer(static_cast<float>(each.report.lost) / LOSS_WINDOW);
        if (each.report.hearsYou != LogCode::NONE)
        {
            hearsMe.Offer(InPeriods(each.Since(now, each.report.hearsYou), m_period));
        }
    });
    const auto witnesses = static_cast<float>(silence.low.Count());
    row[WITNESSES] = Saturate(witnesses, 1);
    row[WITNESS_SHARE] = witnesses > 0 ? hearing / witnesses : 0;
    row[WITNESS_SILENCE_LOW] = silence.low.Credible();
    row[WITNESS_SILENCE_HIGH] = silence.high.Credible();
    row[WITNESS_DROP_LOW] = drop.low.Credible();
    row[WITNESS_DROP_HIGH] = drop.high.Credible();
    row[HEARS_ME] = hearsMe.Credible();
    // A crashed peer was heard last by all at the same time, one that is cut off goes on elsewhere.
    const auto period = static_cast<float>(SecondsIn(m_period));
    const float theirs =
        std::min(std::exp2(row[WITNESS_SILENCE_LOW]) - 1, LONGEST_SILENCE / period);
    row[HEARD_LATER] = witnesses > 0 ? std::asinh(ownSilence / period - theirs) : 0;
}

void
Testimonies::FillOfObserver(uint32_t peer, Nanos now, float* row) const
{
    LowRanking silence;
    LowRanking drop;
    ForEachFresh(now, [&](const Testimony& each) {
        if (each.HasHeard() && each.witness != peer)
        {
            silence.Offer(InPeriods(each.Since(now, each.report.heard), m_period));
            drop.Offer(static_cast<float>(each.report.lost) / LOSS_WINDOW);
        }
    });
    // The peer's own word is better than what others pass on.
    if (const Testimony* own = Of(peer); own && IsFresh(*own, now) && own->HasHeard())
    {
        row[HEARS_ME] = InPeriods(own->Since(now, own->report.heard), m_period);
    }
    row[OWN_SILENCE] = silence.Credible();
    row[OWN_DROP] = drop.Credible();
}

} // namespace ns3::neural
