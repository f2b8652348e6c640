// SPDX-License-Identifier: MIT
#include "peer-panel.h"

#include "neural-features.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace ns3::neural
{

using detection::LogCode;

namespace
{

constexpr Nanos LONGEST_HEALTHY = std::chrono::seconds(2); //!< silence; beyond, something was wrong

/** @return a - b, as far as the type goes */
template <typename T>
T
ClampedDifference(uint64_t a, uint64_t b)
{
    constexpr auto LOW = static_cast<double>(std::numeric_limits<T>::min());
    constexpr auto HIGH = static_cast<double>(std::numeric_limits<T>::max());
    return static_cast<T>(
        std::clamp(a >= b ? static_cast<double>(a - b) : -static_cast<double>(b - a), LOW, HIGH));
}

/** @return how many octaves a silence is above the longest; 0 where none is known, s */
float
AboveLongest(double silence, double longest)
{
    return longest > 0 ? InOctaves((silence + MILLISECOND) / (longest + MILLISECOND)) : 0;
}

/** @return the second lowest value of all peers but one; the lowest if there is but one, or 0 */
float
CommonBeside(std::size_t index, const LowRanking& all)
{
    const LowRanking others = all.Without(index);
    return others.Count() > 1 ? others.Second() : others.Best();
}

/** @return the indices of the peers that a server tells of, ascending */
std::vector<std::size_t>
ChooseWitnessed(uint32_t self, const std::vector<uint32_t>& watched)
{
    constexpr std::size_t WITNESSES_IN_LARGE_CLUSTERS = 6;
    const std::size_t peers = watched.size();
    const std::size_t count = peers <= MOST_WITNESSES ? peers : WITNESSES_IN_LARGE_CLUSTERS;
    // At even distances around the ring of ids, so that a partition rarely takes all of them.
    const auto next =
        static_cast<std::size_t>(std::ranges::upper_bound(watched, self) - watched.begin());
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < count; ++i)
    {
        chosen.push_back((next + i * peers / count) % peers);
    }
    std::ranges::sort(chosen);
    return chosen;
}

/** @return the median of a part of the lags, of two middle ones the lower; 0 for a single peer */
float
MedianLag(std::vector<DiskLag>& lags, float DiskLag::* part)
{
    if (lags.size() < 2)
    {
        return 0;
    }
    const auto middle = lags.begin() + static_cast<std::ptrdiff_t>(lags.size() - 1) / 2;
    std::nth_element(lags.begin(), middle, lags.end(), [part](const DiskLag& a, const DiskLag& b) {
        return a.*part < b.*part;
    });
    return (*middle).*part;
}

} // namespace

PeerPanel::Peer::Peer(uint32_t host, const FeatureSettings& settings)
    : host(host),
      past(settings),
      claims(settings.interval),
      testimonies(settings.interval)
{
}

PeerPanel::PeerPanel(const FeatureSettings& settings,
                     uint32_t self,
                     const std::vector<uint32_t>& watched)
    : m_settings(settings),
      m_self(self),
      m_watched(watched),
      m_witnessed(ChooseWitnessed(self, watched)),
      m_symptoms(watched.size(), PeerSymptoms(settings)),
      m_disks(watched.size()),
      m_aboutMe(settings.interval)
{
    m_peers.reserve(watched.size());
    for (const uint32_t host : watched)
    {
        m_peers.emplace_back(host, settings);
    }
}

void
PeerPanel::Start()
{
    for (Peer& peer : m_peers)
    {
        peer = Peer(peer.host, m_settings);
    }
    m_aboutMe = Testimonies(m_settings.interval);
    m_longest = SlidingMaximum(SILENCE_MEMORY);
    m_reported.clear();
    m_common = m_nextCommon = Common();
    m_usualLag = {};
}

void
PeerPanel::OnArrival(std::size_t index, const detection::PeerArrival& arrival)
{
    Peer& peer = m_peers[index];
    const Nanos now = arrival.arrived;
    if (peer.lastArrival && now < *peer.lastArrival)
    {
        // This observer's clock was set back. A proof stays one.
        const bool guilty = peer.guilty;
        peer = Peer(peer.host, m_settings);
        peer.guilty = guilty;
    }
    const Nanos silence = now - std::exchange(peer.lastArrival, now).value_or(now);
    if (silence <= LONGEST_HEALTHY)
    {
        const float seconds = std::chrono::duration<float>(silence).count();
        peer.longest.Add(now, seconds);
        m_longest.Add(now, seconds);
    }
    if (silence > FRESH_PERIODS * m_settings.interval)
    {
        peer.events.Note(RECENT_SILENCE, now);
    }
    m_symptoms[index].TakeArrival(arrival);
    if (arrival.kind == detection::PeerArrival::Kind::HEARTBEAT)
    {
        TakeHeartbeat(index, arrival);
        return;
    }
    peer.lastAnswer = now;
    peer.past.TakeAnswer(arrival);
}

void
PeerPanel::TakeHeartbeat(std::size_t index, const detection::PeerArrival& heartbeat)
{
    Peer& peer = m_peers[index];
    const Nanos now = heartbeat.arrived;
    const PairPast::Step step = peer.past.TakeHeartbeat(heartbeat);
    switch (step)
    {
    case PairPast::Step::LATE:
        return;
    case PairPast::Step::REPEAT:
        peer.events.Note(RECENT_REPEAT, now);
        return;
    case PairPast::Step::FIRST:
        peer.events.Note(RECENT_RESTART, now);
        peer.lastAnswer = now;
        break;
    case PairPast::Step::NEXT:
        break;
    case PairPast::Step::AFTER_GAP:
        peer.events.Note(RECENT_LOSS, now);
        break;
    }
    if (peer.claims.TakeStatus(heartbeat, step == PairPast::Step::FIRST))
    {
        peer.events.Note(RECENT_RETRACTION, now);
    }
}

void
PeerPanel::OnReports(const detection::PeerArrival& heartbeat,
                     const detection::WitnessReports& reports)
{
    const double longest =
        reports.longest == LogCode::NONE ? 0 : LogCode::Decode(reports.longest, MILLISECOND);
    m_reported[heartbeat.peer] = {heartbeat.arrived, static_cast<float>(longest)};
    for (const detection::WitnessReport& report : reports.peers)
    {
        const std::size_t index = IndexOf(report.peer);
        const bool isWatched = index < m_peers.size();
        if ((isWatched || report.peer == m_self) && report.peer != heartbeat.peer)
        {
            (isWatched ? m_peers[index].testimonies : m_aboutMe).Take(heartbeat, report);
        }
    }
    if (const std::size_t sender = IndexOf(heartbeat.peer); sender < m_peers.size())
    {
        m_peers[sender].claims.TakeWaiting(heartbeat, reports.waiting);
        // The count of waiting entries has a limit, beyond which the difference says nothing.
        if (reports.waiting < std::numeric_limits<uint16_t>::max())
        {
            m_disks.TakeLog(sender,
                            heartbeat.status.progress - reports.waiting,
                            reports.waiting > 0);
        }
    }
}

void
PeerPanel::OnVitals(std::size_t index, const detection::VitalSigns& signs)
{
    m_peers[index].vitals.Take(signs);
    m_symptoms[index].TakeVitals(signs);
    m_disks.TakeReading(index, signs.writeSeconds);
}

void
PeerPanel::OnOwnVitals(const detection::VitalSigns& signs)
{
    m_disks.TakeOwnReading(signs.writeSeconds);
}

const detection::VitalSigns*
PeerPanel::VitalsOf(std::size_t index) const
{
    return m_peers[index].vitals.Told();
}

bool
PeerPanel::HasDiskAlarm(std::size_t index) const
{
    return m_disks.IsRaised(index);
}

void
PeerPanel::OnProof(std::size_t index)
{
    m_peers[index].guilty = true;
}

void
PeerPanel::Tell(uint32_t to,
                Nanos now,
                const detection::PeerStatus& own,
                detection::WitnessReports& reports) const
{
    reports.peers.clear();
    const float longest = m_longest.Get(now);
    reports.longest = longest > 0 ? LogCode::Encode(longest, MILLISECOND) : LogCode::NONE;
    const std::size_t receiver = IndexOf(to);
    for (const std::size_t index : m_witnessed)
    {
        reports.peers.push_back(ReportOn(index, receiver, now, own));
    }
    const auto place = std::ranges::lower_bound(m_witnessed, receiver);
    if (receiver < m_peers.size() && (place == m_witnessed.end() || *place != receiver))
    {
        reports.peers.insert(reports.peers.begin() + (place - m_witnessed.begin()),
                             ReportOn(receiver, receiver, now, own));
    }
}

detection::WitnessReport
PeerPanel::ReportOn(std::size_t index,
                    std::size_t receiver,
                    Nanos now,
                    const detection::PeerStatus& own) const
{
    const Peer& peer = m_peers[index];
    detection::WitnessReport report;
    report.peer = peer.host;
    report.guilty = peer.guilty;
    report.delay = m_symptoms[index].DelayGrade();
    if (peer.lastArrival)
    {
        report.heard = LogCode::Encode(SecondsIn(now - *peer.lastArrival), MILLISECOND);
    }
    if (const detection::PeerStatus* claim = peer.claims.Last())
    {
        report.lost = static_cast<uint8_t>(peer.past.CountLost());
        report.coordinator = claim->coordinator;
        report.attempt = ClampedDifference<int8_t>(claim->attempt, own.attempt);
        report.progress = ClampedDifference<int16_t>(claim->progress, own.progress);
        report.settled = ClampedDifference<int16_t>(claim->settled, own.settled);
    }
    const Testimony* said =
        receiver < m_peers.size() ? m_peers[receiver].testimonies.Of(peer.host) : nullptr;
    if (said && said->HasHeard())
    {
        report.hearsYou =
            LogCode::Encode(SecondsIn(said->Since(now, said->report.heard)), MILLISECOND);
    }
    return report;
}

void
PeerPanel::Add(std::size_t index, Nanos now, const FeatureRow& core)
{
    Peer& peer = m_peers[index];
    peer.past.TakeRow(now, core);
    m_tickAt = now;
    m_symptoms[index].Offer(index, core, peer.past.LostShare(), m_nextCommon.symptoms);
    if (peer.claims.TakeTick(now, peer.testimonies))
    {
        peer.events.Note(RECENT_CONTRADICTION, now);
    }
    if (core[TERM_FRESHNESS] > CLEARLY_APART)
    {
        peer.events.Note(RECENT_TERM_AHEAD, now);
    }
    if (core[LOG_PROGRESS] > CLEARLY_APART && core[LEADER_STATUS] == 0)
    {
        peer.events.Note(RECENT_LOG_AHEAD, now);
    }
    m_lags.push_back(peer.claims.HighLag(now));
    peer.vitals.TakeTick(now);
    if (!peer.lastArrival || now - *peer.lastArrival > FRESH_PERIODS * m_settings.interval)
    {
        m_disks.DropReading(index);
    }
    if (core[MESSAGE_RATE] > 0)
    {
        m_nextCommon.latency.Offer(peer.past.LatencyAboveUsual(core), index);
    }
    m_nextCommon.drop.Offer(core[DROP_RATE], index);
    m_nextCommon.silence.Offer(InPeriods(SpanOf(core[TIME_SINCE_LAST]), m_settings.interval),
                               index);
    m_nextCommon.unanswered.Offer(1 - core[RESPONSE_RATE], index);
    m_nextCommon.heartbeatGaps.Offer(peer.past.HeartbeatLosses().Recent(now), index);
    m_nextCommon.answerGaps.Offer(peer.past.AnswerLosses().Recent(now), index);
    m_nextCommon.usualAnswerGaps.Offer(peer.past.AnswerLosses().Usual(), index);
    m_nextCommon.responseSpread.Offer(peer.past.ResponseSpread(), index);
}

void
PeerPanel::Finish()
{
    m_common = std::exchange(m_nextCommon, {});
    m_usualLag = {MedianLag(m_lags, &DiskLag::entries), MedianLag(m_lags, &DiskLag::time)};
    m_lags.clear();
    m_disks.Tick(static_cast<float>(SecondsIn(m_settings.tick)));
    for (std::size_t i = 0; i < m_peers.size(); ++i)
    {
        m_symptoms[i].Compare(i, m_common.symptoms, m_peers[i].testimonies.LowDelay(m_tickAt));
    }
}

void
PeerPanel::Fill(std::size_t index,
                Nanos now,
                const FeatureRow& core,
                double lateness,
                Profile profile,
                float* row) const
{
    const Peer& peer = m_peers[index];
    peer.past.Fill(now, core, row);
    peer.testimonies.FillOfPeer(now, core[TIME_SINCE_LAST], row);
    m_aboutMe.FillOfObserver(peer.host, now, row);
    peer.claims.Fill(now, peer.testimonies, m_usualLag, row);
    FillSilences(peer, now, core[TIME_SINCE_LAST], row);
    row[OWN_LATENESS] = static_cast<float>(std::log2(1 + lateness / MILLISECOND));
    row[COMMON_LATENCY] = CommonBeside(index, m_common.latency);
    row[COMMON_DROP] = CommonBeside(index, m_common.drop);
    row[COMMON_SILENCE] = CommonBeside(index, m_common.silence);
    row[COMMON_UNANSWERED] = CommonBeside(index, m_common.unanswered);
    // A proof of one's own convicts; of others it takes two, as one may invent it.
    float accusers = 0;
    peer.testimonies.ForEachFresh(now, [&accusers](const Testimony& each) {
        accusers += each.report.guilty ? 1 : 0;
    });
    row[GUILTY] = peer.guilty ? 1 : std::min(accusers / 2, 1.0F);
    if (profile == Profile::VITALS)
    {
        peer.vitals.Fill(row);
        FillSymptoms(index, now, row);
        peer.past.FillSpreads(now, row);
        row[COMMON_ANSWER_GAPS] = CommonBeside(index, m_common.usualAnswerGaps);
        row[COMMON_RESPONSE_SPREAD] = CommonBeside(index, m_common.responseSpread);
        row[OTHERS_HEARTBEAT_GAPS] = CommonBeside(index, m_common.heartbeatGaps);
        row[OTHERS_ANSWER_GAPS] = CommonBeside(index, m_common.answerGaps);
    }
}

void
PeerPanel::FillSymptoms(std::size_t index, Nanos now, float* row) const
{
    const Peer& peer = m_peers[index];
    m_symptoms[index].Fill(row);
    peer.events.Fill(now, row);
    row[WITNESS_DELAY] = peer.testimonies.LowDelay(now).value_or(0);
    row[WITNESS_DROP_LEAST] = peer.testimonies.LeastLost(now);
    row[OWN_DELAY] = m_aboutMe.LowDelay(now, peer.host).value_or(0);
    const Testimony* aboutMe = m_aboutMe.Of(peer.host);
    row[DROPS_MINE] = aboutMe ? static_cast<float>(aboutMe->report.lost) / LOSS_WINDOW : 0;
    row[ANSWER_SILENCE] = InPeriods(now - peer.lastAnswer.value_or(now), m_settings.interval);
}

void
PeerPanel::FillSilences(const Peer& peer, Nanos now, float ownSilence, float* row) const
{
    Ranking<float> reported;
    for (const auto& [witness, silence] : m_reported)
    {
        if (witness != peer.host && now - silence.at <= FRESH_PERIODS * m_settings.interval)
        {
            reported.Offer(silence.seconds);
        }
        if (reported.Count() == MOST_WITNESSES)
        {
            break;
        }
    }
    const double longest = m_longest.Get(now);
    row[SILENCE_VS_LONGEST] = AboveLongest(ownSilence, longest);
    row[SILENCE_VS_PAIR_LONGEST] = AboveLongest(ownSilence, peer.longest.Get(now));
    // The second longest, so that one liar makes nobody patient.
    row[SILENCE_VS_TOLD_LONGEST] = AboveLongest(ownSilence, reported.Second());
    const double interval = InSeconds(m_settings.interval);
    const double theirs = (std::exp2(row[WITNESS_SILENCE_LOW]) - 1) * interval;
    row[WITNESS_SILENCE_VS_LONGEST] = row[WITNESSES] > 0 ? AboveLongest(theirs, longest) : 0;
    row[SILENT_TOGETHER] = SilentTogether(peer, now);
}

float
PeerPanel::SilentTogether(const Peer& peer, Nanos now) const
{
    const Nanos period = m_settings.interval;
    if (m_peers.size() < 2 || !peer.lastArrival || now - *peer.lastArrival < 2 * period)
    {
        return 0;
    }
    const auto together = std::ranges::count_if(m_peers, [&](const Peer& other) {
        return other.lastArrival &&
               std::chrono::abs(*other.lastArrival - *peer.lastArrival) <= 3 * period / 2;
    });
    return static_cast<float>(together - 1) / static_cast<float>(m_peers.size() - 1);
}

std::size_t
PeerPanel::IndexOf(uint32_t host) const
{
    const auto found = std::ranges::lower_bound(m_watched, host);
    const bool isWatched = found != m_watched.end() && *found == host;
    return isWatched ? static_cast<std::size_t>(found - m_watched.begin()) : m_watched.size();
}

} // namespace ns3::neural
