#include "gossip-replay.h"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>

namespace ns3::detection
{

namespace
{

std::vector<uint32_t>
QuorumsOf(const std::vector<DetectorSpec>& detectors)
{
    std::vector<uint32_t> quorums;
    quorums.reserve(detectors.size());
    for (const DetectorSpec& spec : detectors)
    {
        quorums.push_back(GossipQuorum(spec));
    }
    return quorums;
}

} // namespace

GossipReplay::GossipReplay(GossipReplaySettings settings, Listener listener)
    : m_settings(std::move(settings)),
      m_listener(std::move(listener)),
      m_crashes(QuorumsOf(m_settings.detectors),
                m_settings.voteLife,
                [this](uint32_t observer,
                       uint32_t target,
                       std::size_t detector,
                       std::optional<Nanos> time) {
                    QosStatistics& qos =
                        m_observers.at(observer).peers.at(target).tracks[detector].qos;
                    ++qos.crashes;
                    if (time)
                    {
                        qos.detections.Add(*time);
                    }
                }),
      m_standings(m_settings.detectors.size())
{
    CheckQuorums();
    std::map<uint32_t, std::vector<uint32_t>> watched;
    for (const GossipReplaySettings::Pair& pair : m_settings.pairs)
    {
        watched[pair.observer].push_back(pair.target);
        watched[pair.target]; // it sends, though it may watch nobody
    }
    for (const auto& [id, targets] : watched)
    {
        Observer& observer = m_observers[id];
        observer.gossip = std::make_unique<SuspicionGossip>(targets,
                                                            QuorumsOf(m_settings.detectors),
                                                            m_settings.voteLife);
        observer.memories.resize(m_settings.detectors.size());
    }
    for (const GossipReplaySettings::Pair& pair : m_settings.pairs)
    {
        AddPeer(pair.observer, pair.target, pair.period);
    }
}

void
GossipReplay::CheckQuorums() const
{
    std::map<uint32_t, uint32_t> watchers;
    for (const GossipReplaySettings::Pair& pair : m_settings.pairs)
    {
        ++watchers[pair.target];
    }
    for (const DetectorSpec& spec : m_settings.detectors)
    {
        for (const auto& [target, count] : watchers)
        {
            if (GossipQuorum(spec) > count)
            {
                throw std::invalid_argument(
                    "detector " + spec.name + ": gossip=" + std::to_string(GossipQuorum(spec)) +
                    ", expected at most " + std::to_string(count) +
                    ", the number of servers that watch server " + std::to_string(target));
            }
        }
    }
}

void
GossipReplay::AddPeer(uint32_t observer, uint32_t target, Nanos period)
{
    Observer& host = m_observers[observer];
    Peer& peer = host.peers[target];
    peer.period = period;
    peer.tracks.resize(m_settings.detectors.size());
    peer.deadlines.resize(peer.tracks.size(), Nanos::max());
    for (std::size_t i = 0; i < peer.tracks.size(); ++i)
    {
        const DetectorSpec& spec = m_settings.detectors[i];
        peer.tracks[i].alone = std::make_unique<DetectorReplay>(
            MakeFailureDetector(spec.name, spec.parameters, period, &host.memories[i]),
            [this, observer, target, i](Nanos time, bool own, double) {
                Vote(observer, target, i, own, time);
            },
            period);
    }
}

void
GossipReplay::Peer::NoteDeadline(std::size_t detector)
{
    const DetectorReplay& alone = *tracks[detector].alone;
    deadlines[detector] =
        alone.Suspected() ? Nanos::max() : alone.Standing().value_or(Nanos::max());
}

void
GossipReplay::Peer::FindEarliest()
{
    earliest = std::ranges::min_element(deadlines) - deadlines.begin();
}

/** Takes what an observer thinks by itself from now on. */
void
GossipReplay::Vote(uint32_t observer, uint32_t target, std::size_t detector, bool own, Nanos now)
{
    Observer& host = m_observers.at(observer);
    host.gossip->SetOwn(detector, target, own);
    Report(observer, target, detector, now);
    host.news = now;
}

/** Has a server tell those who watch it whom it suspects, between two heartbeats. */
void
GossipReplay::TellNews(Observer& sender, uint32_t id)
{
    const auto now = std::exchange(sender.news, std::nullopt);
    if (!now)
    {
        return;
    }
    for (const auto& [to, observer] : m_observers)
    {
        const auto peer = observer.peers.find(id);
        if (peer == observer.peers.end() || !peer->second.arrives)
        {
            continue;
        }
        const Peer& latest = peer->second;
        if (*now - latest.sentAt > latest.period * 5 / 4)
        {
            continue; // it is dead, or stands still
        }
        Flight news(id,
                    to,
                    latest.sequence,
                    *now,
                    NewsArrival(latest.sentAt, *latest.arrives, *now));
        news.isNews = true;
        Launch(std::move(news));
    }
}

GossipReplay::Flight::Flight(uint32_t from,
                             uint32_t to,
                             uint64_t sequence,
                             Nanos sent,
                             Nanos arrives)
    : observer(to)
{
    arrival.peer = from;
    arrival.sequence = sequence;
    arrival.arrived = arrives;
    arrival.peerClock = sent;
}

void
GossipReplay::Launch(Flight flight)
{
    flight.number = m_sent++;
    if (!m_spare.empty())
    {
        flight.told = std::move(m_spare.back());
        m_spare.pop_back();
    }
    flight.told = m_observers.at(flight.arrival.peer).gossip->GetOwn();
    m_flights.push_back(std::move(flight));
    std::ranges::push_heap(m_flights, std::less());
}

void
GossipReplay::OnSent(uint32_t observer,
                     uint32_t target,
                     uint64_t sequence,
                     Nanos sent,
                     std::optional<Nanos> arrives)
{
    AdvanceTo(sent);
    Peer& peer = m_observers.at(observer).peers.at(target);
    if (peer.sent > 0)
    {
        // Where the numbers begin anew, the silence before is no interval between heartbeats.
        const bool restarted = sequence <= peer.sequence;
        Crash(observer, target, peer, restarted ? std::min(sent, peer.sentAt + peer.period) : sent);
    }
    m_crashes.OnSent(target, observer, sent, arrives);
    peer.sentAt = sent;
    peer.sequence = sequence;
    ++peer.sent;
    peer.arrives = arrives;
    if (!arrives)
    {
        return;
    }
    Flight flight(target, observer, sequence, sent, *arrives);
    flight.counts = peer.sent > m_settings.warmUp;
    Launch(std::move(flight));
}

/** Has the peer crash after its latest heartbeat. */
void
GossipReplay::Crash(uint32_t observer, uint32_t target, const Peer& peer, Nanos until)
{
    const uint64_t heartbeat = peer.sent - 1;
    if (heartbeat >= m_settings.warmUp && heartbeat % m_settings.crashEvery == 0)
    {
        m_crashes.AddCrash(
            observer,
            target,
            CrashTime(m_settings.phase, heartbeat / m_settings.crashEvery, peer.sentAt, until));
    }
}

void
GossipReplay::Finish()
{
    Nanos last = Nanos::min();
    for (const Flight& flight : m_flights)
    {
        last = std::max(last, flight.arrival.arrived);
    }
    AdvanceTo(last);
    for (auto& [id, observer] : m_observers)
    {
        for (auto& [target, peer] : observer.peers)
        {
            if (peer.sent > 0)
            {
                Crash(id, target, peer, peer.sentAt + peer.period);
            }
            for (Track& track : peer.tracks)
            {
                if (peer.lastArrival)
                {
                    track.meter.End(*peer.lastArrival, track.qos);
                }
            }
        }
    }
    m_crashes.Finish();
}

bool
GossipReplay::Flight::operator<(const Flight& other) const
{
    return std::tie(arrival.arrived, number) > std::tie(other.arrival.arrived, other.number);
}

/** Has all happen up to a moment, in its order: what one server comes to think, others hear. */
void
GossipReplay::AdvanceTo(Nanos until)
{
    while (true)
    {
        const auto first = std::ranges::min_element(m_observers, [](auto& a, auto& b) {
            return a.second.wake < b.second.wake;
        });
        const Nanos wake = first == m_observers.end() ? Nanos::max() : first->second.wake;
        const Nanos landing = m_flights.empty() ? Nanos::max() : m_flights.front().arrival.arrived;
        if (std::min(wake, landing) > until)
        {
            return;
        }
        if (wake <= landing)
        {
            Wake(first->second, first->first, wake);
        }
        else
        {
            Land();
        }
    }
}

/** Has the next heartbeat or news arrive. */
void
GossipReplay::Land()
{
    std::ranges::pop_heap(m_flights, std::less());
    Flight flight = std::move(m_flights.back());
    m_flights.pop_back();
    Observer& observer = m_observers.at(flight.observer);
    if (!flight.isNews)
    {
        Take(flight);
    }
    Report(flight.observer,
           observer.gossip->Hear(flight.arrival, flight.told),
           flight.arrival.arrived);
    TellNews(observer, flight.observer);
    observer.wake = std::min(observer.wake, observer.gossip->Deadline().value_or(Nanos::max()));
    m_spare.push_back(std::move(flight.told));
}

/** Lets deadlines of one server pass and votes grow too old, in their order. */
void
GossipReplay::Wake(Observer& observer, uint32_t id, Nanos now)
{
    while (observer.wake <= now)
    {
        Peer* first = nullptr;
        Nanos due = observer.gossip->Deadline().value_or(Nanos::max());
        for (auto& [target, peer] : observer.peers)
        {
            if (!peer.deadlines.empty() && peer.deadlines[peer.earliest] < due)
            {
                first = &peer;
                due = peer.deadlines[peer.earliest];
            }
        }
        observer.wake = due;
        if (due > observer.news.value_or(due))
        {
            TellNews(observer, id); // of all that changed at that moment
        }
        if (due > now)
        {
            return;
        }
        if (first)
        {
            first->tracks[first->earliest].alone->AdvanceTo(due);
            first->NoteDeadline(first->earliest);
            first->FindEarliest();
        }
        else
        {
            Report(id, observer.gossip->Expire(due), due);
        }
    }
}

/** Gives the observer's own detectors a heartbeat. */
void
GossipReplay::Take(const Flight& flight)
{
    const PeerArrival& arrival = flight.arrival;
    Observer& observer = m_observers.at(flight.observer);
    Peer& peer = observer.peers.at(arrival.peer);
    peer.lastArrival = arrival.arrived;
    for (std::size_t i = 0; i < peer.tracks.size(); ++i)
    {
        Track& track = peer.tracks[i];
        track.alone->OnArrival(arrival);
        m_standings[i] = track.alone->Standing();
        peer.NoteDeadline(i);
        observer.wake = std::min(observer.wake, peer.deadlines[i]);
        if (flight.counts && !track.meter.Begun())
        {
            track.meter.Begin(arrival.arrived, track.suspected);
        }
    }
    peer.FindEarliest();
    m_crashes.OnHandled(arrival.peer, flight.observer, arrival.peerClock, m_standings);
}

void
GossipReplay::Report(uint32_t observer,
                     const std::vector<SuspicionGossip::Change>& changes,
                     Nanos time)
{
    for (const SuspicionGossip::Change& change : changes)
    {
        Report(observer, change.target, change.detector, time);
    }
}

/** Reports what has turned. */
void
GossipReplay::Report(uint32_t observer, uint32_t target, std::size_t detector, Nanos time)
{
    Observer& host = m_observers.at(observer);
    Track& track = host.peers.at(target).tracks[detector];
    const bool suspected = host.gossip->Suspects(detector, target);
    if (suspected == track.suspected)
    {
        return;
    }
    track.suspected = suspected;
    track.meter.Change(time, suspected, track.qos);
    if (m_listener)
    {
        m_listener({time,
                    observer,
                    target,
                    detector,
                    suspected,
                    host.gossip->CountVotes(detector, target)});
    }
}

uint32_t
GossipReplay::Votes(uint32_t observer, uint32_t target, std::size_t detector) const
{
    return m_observers.at(observer).gossip->CountVotes(detector, target);
}

bool
GossipReplay::Suspected(uint32_t observer, uint32_t target, std::size_t detector) const
{
    return TrackOf(observer, target, detector).suspected;
}

const QosStatistics&
GossipReplay::Qos(uint32_t observer, uint32_t target, std::size_t detector) const
{
    return TrackOf(observer, target, detector).qos;
}

const GossipReplay::Track&
GossipReplay::TrackOf(uint32_t observer, uint32_t target, std::size_t detector) const
{
    return m_observers.at(observer).peers.at(target).tracks.at(detector);
}

} // namespace ns3::detection
