#include "recording-replay.h"

#include <algorithm>
#include <stdexcept>
#include <tuple>
#include <utility>

namespace ns3
{

RecordingReplay::RecordingReplay(const HeartbeatSurvey& survey, ReplaySetup setup)
    : m_recording(survey.recording),
      m_setup(std::move(setup)),
      m_disorder(survey.disorder)
{
    std::vector<std::size_t> order(survey.pairs.size());
    for (std::size_t i = 0; i < order.size(); ++i)
    {
        order[i] = i;
    }
    std::ranges::sort(order, [&](std::size_t a, std::size_t b) {
        const auto& x = survey.pairs[a];
        const auto& y = survey.pairs[b];
        return std::tie(x.observer, x.target) < std::tie(y.observer, y.target);
    });
    std::size_t gossiping = 0;
    for (const detection::DetectorSpec& spec : m_setup.detectors)
    {
        const bool gossips = detection::GossipQuorum(spec) > 0;
        m_kinds.push_back({gossips, gossips ? gossiping++ : m_kinds.size() - gossiping});
    }
    m_places.resize(order.size());
    m_pairs.reserve(order.size()); // listeners keep hold of pairs
    std::vector<detection::ObserverMemory> memories;
    for (std::size_t place = 0; place < order.size(); ++place)
    {
        m_places[order[place]] = place;
        const HeartbeatSurvey::Pair& pair = survey.pairs[order[place]];
        if (m_pairs.empty() || m_pairs.back().observer != pair.observer)
        {
            memories.assign(m_setup.detectors.size(), {});
        }
        AddPair(pair, memories);
    }
    AddGossip(survey);
}

void
RecordingReplay::AddPair(const HeartbeatSurvey::Pair& known,
                         std::vector<detection::ObserverMemory>& memories)
{
    detection::PairReplaySettings settings;
    settings.phase = m_setup.crashPhase;
    settings.warmUp = m_setup.warmUp;
    settings.crashEvery = m_setup.crashEvery;
    settings.period = known.period;
    m_pairs.push_back(
        {known.observer, known.target, std::make_unique<detection::PairReplay>(settings)});
    Pair* const pair = &m_pairs.back();
    for (std::size_t i = 0; i < m_setup.detectors.size(); ++i)
    {
        const detection::DetectorSpec& spec = m_setup.detectors[i];
        if (m_kinds[i].gossips)
        {
            continue;
        }
        auto own = m_setup.ofPair ? m_setup.ofPair(spec, known) : nullptr;
        pair->replay->AddDetector(own ? std::move(own)
                                      : detection::MakeFailureDetector(spec.name,
                                                                       spec.parameters,
                                                                       known.period,
                                                                       &memories[i]),
                                  [this, pair, i](Nanos time, bool suspected, double level) {
                                      Tell(*pair, i, time, suspected, level);
                                  });
    }
    if (m_setup.listener)
    {
        pair->replay->AddDetector(m_setup.listener(known));
    }
}

/** Has the detectors that gossip replayed for all pairs together. */
void
RecordingReplay::AddGossip(const HeartbeatSurvey& survey)
{
    detection::GossipReplaySettings settings;
    std::vector<std::size_t> detectors; // in the setup
    for (std::size_t i = 0; i < m_kinds.size(); ++i)
    {
        if (m_kinds[i].gossips)
        {
            settings.detectors.push_back(m_setup.detectors[i]);
            detectors.push_back(i);
        }
    }
    if (detectors.empty())
    {
        return;
    }
    if (!survey.hasPairs)
    {
        throw std::runtime_error(m_recording->Name() + ": no observers and targets: expected them, "
                                                       "as a detector gossips");
    }
    std::vector<Nanos> periods;
    for (const HeartbeatSurvey::Pair& pair : survey.pairs)
    {
        settings.pairs.push_back({pair.observer, pair.target, pair.period});
        periods.push_back(pair.period);
    }
    std::ranges::sort(periods);
    const Nanos period =
        periods.empty() ? detection::DEFAULT_HEARTBEAT_PERIOD : periods[periods.size() / 2];
    settings.voteLife = detection::SuspicionGossip::VOTE_LIFE_PERIODS * period;
    settings.phase = m_setup.crashPhase;
    settings.warmUp = m_setup.warmUp;
    settings.crashEvery = m_setup.crashEvery;
    m_sorts = std::exchange(m_disorder, Nanos(0)) > Nanos(0);
    m_gossip = std::make_unique<detection::GossipReplay>(
        std::move(settings),
        [this, detectors](const detection::GossipReplay::Turn& turn) {
            Tell(PairOf(turn.observer, turn.target),
                 detectors[turn.detector],
                 turn.time,
                 turn.suspected,
                 turn.votes);
        });
}

const RecordingReplay::Pair&
RecordingReplay::PairOf(uint32_t observer, uint32_t target) const
{
    return *std::lower_bound(m_pairs.begin(),
                             m_pairs.end(),
                             std::tie(observer, target),
                             [](const Pair& pair, const auto& key) {
                                 return std::tie(pair.observer, pair.target) < key;
                             });
}

void
RecordingReplay::Tell(const Pair& pair,
                      std::size_t detector,
                      Nanos time,
                      bool suspected,
                      double level) const
{
    if (m_suspicionListener)
    {
        m_suspicionListener(pair, detector, m_recording->Gaps().Recorded(time), suspected, level);
    }
}

void
RecordingReplay::OnSuspicion(SuspicionListener listener)
{
    m_suspicionListener = std::move(listener);
}

void
RecordingReplay::OnLook(LookListener listener)
{
    m_lookListener = std::move(listener);
}

const std::vector<RecordingReplay::Pair>&
RecordingReplay::Pairs() const
{
    return m_pairs;
}

const detection::QosStatistics&
RecordingReplay::Qos(const Pair& pair, std::size_t detector) const
{
    const Place& place = m_kinds.at(detector);
    return place.gossips ? m_gossip->Qos(pair.observer, pair.target, place.index)
                         : pair.replay->Qos(place.index);
}

RecordingReplay::Opinion
RecordingReplay::Look(const Pair& pair, std::size_t detector, Nanos time) const
{
    const Place& place = m_kinds.at(detector);
    if (place.gossips)
    {
        return {static_cast<double>(m_gossip->Votes(pair.observer, pair.target, place.index)),
                m_gossip->Suspected(pair.observer, pair.target, place.index)};
    }
    const detection::DetectorReplay& replay = pair.replay->Detector(place.index);
    return {replay.Level(m_recording->Gaps().Joined(time)), replay.Suspected()};
}

bool
RecordingReplay::IsLater(const Arrival& a, const Arrival& b)
{
    return std::tie(a.arrived, a.row) > std::tie(b.arrived, b.row);
}

void
RecordingReplay::ForEachHeartbeat(const codec::Recording::Visitor& visit,
                                  const ReadingProgress& progress) const
{
    if (!m_sorts)
    {
        m_recording->ForEach(visit, progress);
        return;
    }
    std::vector<codec::Recording::Heartbeat> all;
    m_recording->ForEach([&all](const auto& beat) { all.push_back(beat); }, progress);
    std::ranges::stable_sort(all, [](const auto& a, const auto& b) { return a.sent < b.sent; });
    std::ranges::for_each(all, visit);
}

void
RecordingReplay::Run(const ReadingProgress& progress)
{
    uint64_t row = 0;
    Nanos latest = Nanos::min();
    const auto send = [&](const codec::Recording::Heartbeat& beat) {
        latest = std::max(latest, beat.sent);
        Release(latest - m_disorder); // no heartbeat further down arrives earlier
        const std::size_t place = m_places[beat.pair];
        const Pair& pair = m_pairs[place];
        if (m_gossip)
        {
            LookBefore(beat.sent);
            m_gossip->OnSent(pair.observer, pair.target, beat.sequence, beat.sent, beat.arrived);
        }
        const uint64_t heartbeat = pair.replay->OnSent(beat.sequence, beat.sent, !beat.arrived);
        if (beat.arrived)
        {
            m_waiting.push_back(
                {*beat.arrived, row++, place, heartbeat, beat.sequence, beat.sent, HeapOf(beat)});
            std::ranges::push_heap(m_waiting, IsLater);
        }
    };
    ForEachHeartbeat(send, progress);
    Release(Nanos::max());
    LookBefore(Nanos::max());
    for (const Pair& pair : m_pairs)
    {
        pair.replay->Finish();
    }
    if (m_gossip)
    {
        m_gossip->Finish();
    }
}

void
RecordingReplay::Release(Nanos until)
{
    while (!m_waiting.empty() && m_waiting.front().arrived <= until)
    {
        std::ranges::pop_heap(m_waiting, IsLater);
        Handle(m_waiting.back());
        m_waiting.pop_back();
    }
}

void
RecordingReplay::Handle(const Arrival& arrival)
{
    LookBefore(arrival.arrived);
    Pair& pair = m_pairs[arrival.pair];
    detection::PeerArrival message;
    message.peer = pair.target;
    message.sequence = arrival.sequence;
    message.arrived = arrival.arrived;
    message.peerClock = arrival.sent;
    message.heap = arrival.heap;
    pair.replay->OnArrival(arrival.heartbeat, message);
}

void
RecordingReplay::LookBefore(Nanos time)
{
    for (; m_looks < m_setup.at.size(); ++m_looks)
    {
        const Nanos look = m_recording->Gaps().Joined(m_setup.at[m_looks]);
        if (look >= time)
        {
            return;
        }
        for (const Pair& pair : m_pairs)
        {
            pair.replay->AdvanceTo(look);
        }
        if (m_gossip)
        {
            m_gossip->AdvanceTo(look);
        }
        if (m_lookListener)
        {
            m_lookListener(m_setup.at[m_looks]);
        }
    }
}

} // namespace ns3
