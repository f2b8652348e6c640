// SPDX-License-Identifier: MIT
#include "watcher.h"

#include "heartbeat-row.h"
#include "watched-peer.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <linux/sockios.h>
#include <stdexcept>
#include <sys/ioctl.h>
#include <utility>

namespace hosts
{

namespace
{

constexpr Nanos READING = std::chrono::seconds(1);     //!< of this host's own stalls
constexpr Nanos STEP = std::chrono::milliseconds(100); //!< of the clock, from which it is followed
constexpr Nanos MISFIT = std::chrono::minutes(1);      //!< for which it explains a silence
constexpr uint64_t MOST_LOST_ROWS = 36000;             //!< of one silence
constexpr int64_t MICRO = 1000;

std::string
InMilliseconds(Nanos span)
{
    return std::to_string(std::chrono::round<std::chrono::milliseconds>(span).count()) + "ms";
}

} // namespace

Watcher::Watcher(boost::asio::io_context& context,
                 WatcherSettings settings,
                 Outlet out,
                 Outlet warn)
    : m_context(context),
      m_settings(std::move(settings)),
      m_out(std::move(out)),
      m_warn(std::move(warn)),
      m_seal(m_settings.key),
      m_tag(m_seal.Tag(m_settings.name)),
      m_epoch(std::chrono::system_clock::now().time_since_epoch() -
              std::chrono::steady_clock::now().time_since_epoch()),
      m_ports(context, m_settings.listen),
      m_beat(context)
{
    hd_observer* observer = ObserverOf(m_settings.period);
    std::vector<std::string> names{m_settings.name};
    for (const Address& address : m_settings.peers)
    {
        names.push_back(address.host);
    }
    if (!m_settings.recording.path.empty())
    {
        m_id = m_recorder.emplace(m_settings.recording, names, m_warn, Now()).Numbers().front();
        Learn();
    }
    for (const Address& address : m_settings.peers)
    {
        Peer& peer = *m_peers.emplace_back(std::make_unique<Peer>(context, address));
        const std::size_t place = m_peers.size();
        peer.id = m_recorder ? m_recorder->Numbers()[place] : static_cast<uint32_t>(place);
        peer.tag = m_seal.Tag(address.host);
        peer.period = m_settings.period;
        peer.heard = Now();
        peer.detector = hd_watch(observer, peer.id, peer.heard.count());
        LookUp(peer, peer.heard);
    }
    m_read = Now();
    m_beat.expires_after(m_settings.period / 2);
    Beat();
}

Watcher::~Watcher() = default;

void
Watcher::Flush()
{
    if (m_recorder)
    {
        m_recorder->Write();
    }
}

hd_observer*
Watcher::ObserverOf(Nanos period)
{
    Observer& observer = m_observers.try_emplace(period, nullptr, &hd_close).first->second;
    if (!observer)
    {
        char error[256];
        observer.reset(hd_open(m_settings.detector.c_str(), period.count(), error, sizeof error));
        if (!observer && period == m_settings.period)
        {
            throw std::runtime_error(error);
        }
    }
    return observer ? observer.get() : m_observers.at(m_settings.period).get();
}

/** @return since 1970, on a clock that nobody sets */
Nanos
Watcher::Now() const
{
    return m_epoch + std::chrono::steady_clock::now().time_since_epoch();
}

/** Has the detector learn again what it knew before the last end. */
void
Watcher::Learn()
{
    std::map<uint32_t, hd_peer*> peers;
    m_recorder->Replay([&, now = Now().count()](const HeartbeatRow& row) {
        const int64_t arrived = row.arrived.value_or(0) * MICRO;
        if (arrived <= now) // unless the clock was set back
        {
            hd_peer*& peer = peers[row.target];
            peer = peer ? peer : hd_watch(ObserverOf(m_settings.period), row.target, arrived);
            hd_heard(peer, row.number, row.sent * MICRO, arrived);
        }
    });
    for (const auto& [id, peer] : peers)
    {
        hd_forget(peer);
    }
}

/** More is known of a suspected peer than when it was suspected. */
void
Watcher::Correct(Peer& peer, const std::string& kind)
{
    peer.kind = kind;
    Say(peer, "suspected", kind, Now());
}

void
Watcher::Take(Peer& peer, Route& route, std::size_t size)
{
    const auto message = m_seal.Read(route.bytes.data(), size);
    if (!message && size == Message::SIZE)
    {
        TakeOtherKey(peer, route);
    }
    if (message && message->receiver != m_tag && !std::exchange(peer.misnames, true))
    {
        m_warn(peer.address.host + " does not list this host as " + m_settings.name +
               ", so it may seem to be down or get another number in recordings; give --name as "
               "it is listed there");
    }
    // What was meant for another host was passed on by one that cannot sign.
    const auto isMeant = [&message](const auto& each) { return each->tag == message->receiver; };
    if (!message || std::ranges::any_of(m_peers, isMeant))
    {
        ++m_refused;
        return;
    }
    const Nanos now = Now();
    const Session::News news = peer.session.Take(*message, now);
    if (news.answer)
    {
        Transmit(peer, route, *news.answer);
    }
    const Nanos period =
        news.isAlive && message->period.count() > 0 ? message->period : peer.period;
    const bool hasOtherPeriod = std::chrono::abs(period - peer.period) > peer.period / 100;
    if (hasOtherPeriod && std::chrono::abs(period - m_settings.period) > period / 100)
    {
        m_warn(peer.address.host + " has --period=" + InMilliseconds(period) + " and this host " +
               InMilliseconds(m_settings.period) + "; it is judged by its own");
    }
    if (news.isNew || hasOtherPeriod)
    {
        peer.period = hasOtherPeriod ? period : peer.period;
        hd_forget(peer.detector); // what was learned of its path stays
        peer.detector = hd_watch(ObserverOf(peer.period), peer.id, now.count());
    }
    if (news.isNew)
    {
        peer.clock.Reset();
    }
    if (news.roundTrip)
    {
        peer.roundTrip = *news.roundTrip;
        peer.clock.Take(message->clock, peer.roundTrip, now);
    }
    if (news.isAlive)
    {
        const auto isIt = [&route](const auto& each) { return each.get() == &route; };
        std::iter_swap(peer.routes.begin(), std::ranges::find_if(peer.routes, isIt));
        peer.misfit.clear();
        TakeHeartbeat(peer, *message, news.missed, ArrivalOf(peer, route, now));
    }
}

/**
 * @return when the latest message arrived. Where that matters, the kernel is asked: this process
 * may have stood still since.
 */
Nanos
Watcher::ArrivalOf(const Peer& peer, Route& route, Nanos now) const
{
    timespec stamp{};
    if (now.count() < hd_deadline(peer.detector) ||
        ioctl(route.socket.native_handle(), SIOCGSTAMPNS, &stamp) != 0)
    {
        return now;
    }
    const Nanos arrived = std::chrono::seconds(stamp.tv_sec) + Nanos(stamp.tv_nsec);
    const Nanos age = std::chrono::system_clock::now().time_since_epoch() - arrived;
    return std::clamp(now - age, peer.heard, now);
}

void
Watcher::TakeHeartbeat(Peer& peer, const Message& heartbeat, uint64_t missed, Nanos now)
{
    // To the microsecond, as it is recorded: a replay decides alike.
    HeartbeatRow row{m_id,
                     peer.id,
                     heartbeat.number,
                     peer.clock.OwnTime(heartbeat.clock).count() / MICRO,
                     now.count() / MICRO};
    if (m_recorder)
    {
        const int64_t step = (row.sent - peer.sent) / static_cast<int64_t>(missed + 1);
        for (uint64_t i = missed; i > missed - std::min(missed, MOST_LOST_ROWS); --i)
        {
            const int64_t sent = row.sent - step * static_cast<int64_t>(i);
            m_recorder->Add({row.observer, row.target, row.number - i, sent, {}});
        }
        m_recorder->Add(row);
    }
    if (!peer.suspected && hd_deadline(peer.detector) <= *row.arrived * MICRO)
    {
        Suspect(peer);
    }
    peer.sent = row.sent;
    peer.heard = now;
    peer.missed += missed;
    ++peer.heartbeats;
    hd_heard(peer.detector, row.number, row.sent * MICRO, *row.arrived * MICRO);
    if (std::exchange(peer.suspected, false))
    {
        Say(peer, "trusted", "", now);
    }
    else if (!std::exchange(peer.known, true))
    {
        Say(peer, "found", "", now);
    }
    peer.known = true;
}

/** Waits for the moment from which the peer is suspected, if it comes before the next beat. */
void
Watcher::Await(Peer& peer)
{
    const int64_t deadline = hd_deadline(peer.detector);
    if (peer.waits || peer.suspected || deadline > (Now() + m_settings.period).count())
    {
        return;
    }
    peer.waits = true;
    peer.deadline.expires_at(std::chrono::steady_clock::time_point(Nanos(deadline) - m_epoch));
    peer.deadline.async_wait([this, &peer](auto error) {
        if (!error)
        {
            Judge(peer, false);
        }
    });
}

/**
 * Once its deadline has come. This host may have stood still: messages that wait are read first,
 * and then handled.
 * @param areRead whether none waited any more
 */
void
Watcher::Judge(Peer& peer, bool areRead)
{
    boost::asio::post(m_context, [this, &peer, areRead] {
        const bool none = std::ranges::all_of(peer.routes, [](const auto& each) {
            boost::system::error_code ignored;
            return each->socket.available(ignored) == 0;
        });
        if (!none || !areRead)
        {
            Judge(peer, none);
            return;
        }
        peer.waits = false;
        if (!peer.suspected && hd_deadline(peer.detector) <= Now().count())
        {
            Suspect(peer);
        }
        Await(peer);
    });
}

/** From its deadline on. */
void
Watcher::Suspect(Peer& peer)
{
    peer.suspected = true;
    peer.since = Nanos(hd_deadline(peer.detector));
    peer.kind = KindOf(peer, Now());
    Say(peer, "suspected", peer.kind, peer.since);
    for (const auto& earlier : m_peers)
    {
        if (peer.kind == "cut off" && earlier->kind == "silent" && earlier->suspected)
        {
            Correct(*earlier, peer.kind);
        }
    }
}

/** @return of what class the silence is, as far as this host can know */
std::string
Watcher::KindOf(const Peer& peer, Nanos now) const
{
    const auto refuses = [&](const Peer& each) {
        return now - each.refused <= 10 * m_settings.period;
    };
    if (!peer.misfit.empty() && now - peer.misfitAt < MISFIT)
    {
        return peer.misfit;
    }
    if (!peer.trouble.empty())
    {
        return "no route";
    }
    if (refuses(peer))
    {
        return "stopped"; // its host answers, and nobody listens there
    }
    const auto isSilent = [&](const auto& each) {
        return (each->suspected || now - each->heard > 2 * each->period) && !refuses(*each);
    };
    return m_peers.size() > 1 && std::ranges::all_of(m_peers, isSilent) ? "cut off" : "silent";
}

/** Twice in a period: sends half of the heartbeats, and looks after all that has its time. */
void
Watcher::Beat()
{
    m_beat.async_wait([this](auto error) {
        if (error)
        {
            return;
        }
        const auto woken = std::chrono::steady_clock::now();
        m_latest = std::max<Nanos>(m_latest, woken - m_beat.expiry());
        m_beat.expires_at(std::max(m_beat.expiry() + m_settings.period / 2, woken));
        m_turn = 1 - m_turn;
        for (std::size_t i = 0; i < m_peers.size(); ++i)
        {
            Peer& peer = *m_peers[i];
            LookUp(peer, Now());
            if (i % 2 == m_turn)
            {
                // Numbers go on without a route, too: by them recordings of several hosts are
                // aligned.
                const Message heartbeat = peer.session.Next(Now());
                const bool isHeard = peer.known && !peer.suspected;
                for (std::size_t j = 0; j < peer.routes.size() && (j == 0 || !isHeard); ++j)
                {
                    Transmit(peer, *peer.routes[j], heartbeat);
                }
            }
            Await(peer);
        }
        for (Socket& socket : m_ports.Strangers())
        {
            HearStranger(socket);
        }
        if (Now() - m_read >= READING)
        {
            Tick(Now());
        }
        Beat();
    });
}

/** Once a second. */
void
Watcher::Tick(Nanos now)
{
    m_read = now;
    m_late = std::exchange(m_latest, Nanos(0));
    FollowClock();
    if (m_recorder)
    {
        m_recorder->Tick(now, m_late);
    }
    for (const auto& peer : m_peers)
    {
        if (peer->suspected && peer->kind == peer->misfit && now - peer->misfitAt >= MISFIT)
        {
            Correct(*peer, KindOf(*peer, now));
        }
    }
}

/** Detectors keep their steady clock. Lines and recordings follow the time of day. */
void
Watcher::FollowClock()
{
    const Nanos before = Now();
    const Nanos shift = std::chrono::system_clock::now().time_since_epoch() - before;
    if (std::chrono::abs(shift - m_shift) > STEP && Now() - before < STEP / 10)
    {
        m_warn("the clock was set by " + InMilliseconds(shift - m_shift));
        m_shift = shift;
        if (m_recorder)
        {
            m_recorder->FollowClock(shift);
        }
    }
}

} // namespace hosts
