// SPDX-License-Identifier: MIT
#include "watcher.h"

#include "heartbeat-row.h"
#include "watched-peer.h"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <linux/filter.h>
#include <linux/sockios.h>
#include <map>
#include <ostream>
#include <stdexcept>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

namespace hosts
{

namespace
{

using boost::asio::ip::udp;
using ReusePort = boost::asio::detail::socket_option::boolean<SOL_SOCKET, SO_REUSEPORT>;

constexpr Nanos READING = std::chrono::seconds(1); //!< of this host's own stalls
constexpr Nanos PART = std::chrono::minutes(1);    //!< of a recording
constexpr std::size_t PARTS_TO_LEARN = 120;        //!< minutes of the recording, after a start
constexpr int64_t MICRO = 1000;

udp::socket
Open(boost::asio::io_context& context, const udp::endpoint& at)
{
    udp::socket socket(context, at.protocol());
    socket.set_option(ReusePort(true)); // one socket for each peer
    socket.bind(at);
    return socket;
}

/** Has the kernel look at what arrives, UDP's header of 8 bytes included. */
void
Filter(udp::socket& socket, std::vector<sock_filter> steps)
{
    const sock_fprog program{static_cast<uint16_t>(steps.size()), steps.data()};
    setsockopt(socket.native_handle(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

} // namespace

Watcher::Watcher(boost::asio::io_context& context,
                 WatcherSettings settings,
                 std::ostream& out,
                 std::ostream& warnings)
    : m_context(context),
      m_settings(std::move(settings)),
      m_out(out),
      m_warnings(warnings),
      m_seal(m_settings.key),
      m_tag(m_seal.Tag(m_settings.name)),
      m_epoch(std::chrono::system_clock::now().time_since_epoch() -
              std::chrono::steady_clock::now().time_since_epoch()),
      m_observer(nullptr, &hd_close),
      m_strangers(Open(context, m_settings.listen)),
      m_beat(context)
{
    char error[256];
    m_observer.reset(
        hd_open(m_settings.detector.c_str(), m_settings.period.count(), error, sizeof error));
    if (!m_observer)
    {
        throw std::runtime_error(error);
    }
    Filter(m_strangers, {BPF_STMT(BPF_RET | BPF_K, 0)});
    if (!m_settings.record.empty())
    {
        m_heartbeats = std::make_unique<PackedTable>(m_settings.record, HeartbeatRow::HEADER);
        m_host = std::make_unique<PackedTable>(m_settings.record + ".host",
                                               "time_s,timer_late_s,disk_write_s");
        m_disk = std::make_unique<DiskPulse>(m_settings.record + ".disk");
        Learn();
    }
    for (const WatcherSettings::Peer& host : m_settings.peers)
    {
        udp::socket socket = Open(context, m_settings.listen);
        socket.connect(host.address);
        // What does not begin like a message costs no more than this.
        Filter(socket,
               {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 8),
                BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, Message::MAGIC, 1, 0),
                BPF_STMT(BPF_RET | BPF_K, 0),
                BPF_STMT(BPF_RET | BPF_K, 0xffff)});
        m_peers.push_back(std::make_unique<Peer>(context, host, std::move(socket)));
        Peer& peer = *m_peers.back();
        peer.tag = m_seal.Tag(host.name);
        peer.heard = Now();
        peer.detector = hd_watch(m_observer.get(), host.id, peer.heard.count());
        timespec none{};
        ioctl(peer.socket.native_handle(), SIOCGSTAMPNS, &none); // from now on it keeps time
        Receive(peer);
    }
    m_read = m_written = Now();
    m_beat.expires_after(m_settings.period / 2);
    Beat();
}

Watcher::~Watcher() = default;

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
    m_heartbeats->Replay(PARTS_TO_LEARN, [&](const std::string& row) {
        if (const auto heartbeat = HeartbeatRow::Read(row))
        {
            const int64_t arrived = *heartbeat->arrived * MICRO;
            hd_peer*& peer = peers[heartbeat->target];
            peer = peer ? peer : hd_watch(m_observer.get(), heartbeat->target, arrived);
            hd_heard(peer, heartbeat->number, heartbeat->sent * MICRO, arrived);
        }
    });
    for (const auto& [id, peer] : peers)
    {
        hd_forget(peer);
    }
}

/** What cannot be sent is lost. The error may be that of an earlier message. */
void
Watcher::Transmit(Peer& peer, Message message)
{
    message.receiver = peer.tag;
    boost::system::error_code error;
    peer.socket.send(boost::asio::buffer(m_seal.Write(message)), 0, error);
    if (error == boost::asio::error::connection_refused)
    {
        TakeRefusal(peer);
    }
}

/** The peer's host says that nobody listens there, maybe after the peer was suspected. */
void
Watcher::TakeRefusal(Peer& peer)
{
    peer.refused = Now();
    if (peer.suspected && peer.kind != "stopped")
    {
        Correct(peer, "stopped");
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
Watcher::Receive(Peer& peer)
{
    peer.socket.async_receive(boost::asio::buffer(peer.bytes),
                              [this, &peer](auto error, auto size) {
                                  if (error == boost::asio::error::operation_aborted)
                                  {
                                      return;
                                  }
                                  if (error == boost::asio::error::connection_refused)
                                  {
                                      TakeRefusal(peer);
                                  }
                                  else if (!error)
                                  {
                                      Take(peer, size);
                                  }
                                  Receive(peer);
                              });
}

void
Watcher::Take(Peer& peer, std::size_t size)
{
    const auto message = m_seal.Read(peer.bytes.data(), size);
    if (message && message->receiver != m_tag && !std::exchange(peer.misnames, true))
    {
        WarnOfName(peer);
    }
    // What was meant for another host was passed on by one that cannot sign.
    const auto isMeant = [&message](const auto& each) { return each->tag == message->receiver; };
    if (!message || std::any_of(m_peers.begin(), m_peers.end(), isMeant))
    {
        ++m_refused;
        return;
    }
    const Nanos now = Now();
    const Session::News news = peer.session.Take(*message, now);
    if (news.answer)
    {
        Transmit(peer, *news.answer);
    }
    if (news.isNew)
    {
        peer.clock.Reset();
        hd_forget(peer.detector); // what was learned of its path stays
        peer.detector = hd_watch(m_observer.get(), peer.host.id, now.count());
    }
    if (news.roundTrip)
    {
        peer.roundTrip = *news.roundTrip;
        peer.clock.Take(message->clock, peer.roundTrip, now);
    }
    if (news.isAlive)
    {
        TakeHeartbeat(peer, *message, news.missed, ArrivalOf(peer, now));
    }
}

/**
 * @return when the latest message arrived. Where that matters, the kernel is asked: this process
 * may have stood still since.
 */
Nanos
Watcher::ArrivalOf(Peer& peer, Nanos now) const
{
    timespec stamp{};
    if (now.count() < hd_deadline(peer.detector) ||
        ioctl(peer.socket.native_handle(), SIOCGSTAMPNS, &stamp) != 0)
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
    HeartbeatRow row{m_settings.id,
                     peer.host.id,
                     heartbeat.number,
                     peer.clock.OwnTime(heartbeat.clock).count() / MICRO,
                     now.count() / MICRO};
    if (m_heartbeats)
    {
        const int64_t step = (row.sent - peer.sent) / static_cast<int64_t>(missed + 1);
        for (uint64_t i = missed; i > 0; --i)
        {
            const int64_t sent = row.sent - step * static_cast<int64_t>(i);
            m_heartbeats->Add(
                HeartbeatRow{row.observer, row.target, row.number - i, sent, {}}.Write());
        }
        m_heartbeats->Add(row.Write());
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
        const bool none = peer.socket.available() == 0;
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
    if (refuses(peer))
    {
        return "stopped"; // its host answers, and nobody listens there
    }
    const bool isAlone =
        m_peers.size() > 1 && std::all_of(m_peers.begin(), m_peers.end(), [&](const auto& each) {
            const bool isSilent = each->suspected || now - each->heard > 2 * m_settings.period;
            return isSilent && !refuses(*each);
        });
    return isAlone ? "cut off" : "silent";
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
            if (i % 2 == m_turn)
            {
                Transmit(*m_peers[i], m_peers[i]->session.Next(Now()));
            }
            Await(*m_peers[i]);
        }
        Record(Now());
        Beat();
    });
}

void
Watcher::Record(Nanos now)
{
    if (now - m_read >= READING)
    {
        m_read = now;
        m_late = std::exchange(m_latest, Nanos(0));
        if (m_host)
        {
            const auto seconds = [](Nanos span) {
                return HeartbeatRow::InSeconds(span.count() / MICRO);
            };
            m_host->Add(seconds(now) + ',' + seconds(m_late) + ',' + seconds(m_disk->Latest()));
        }
    }
    if (now - m_written >= PART && m_heartbeats)
    {
        m_written = now;
        m_heartbeats->Write();
        m_host->Write();
    }
}

} // namespace hosts
