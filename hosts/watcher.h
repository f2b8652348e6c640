// SPDX-License-Identifier: MIT
#ifndef HOSTS_WATCHER_H
#define HOSTS_WATCHER_H

#include "heartbeat-detector.h"
#include "message.h"
#include "packed-table.h"
#include "peer-clock.h"
#include "pulse.h"
#include "session.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <iosfwd>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace hosts
{

/** What a Watcher is to do. */
struct WatcherSettings
{
    /** A host to watch. */
    struct Peer
    {
        std::string name;
        boost::asio::ip::udp::endpoint address;
        uint32_t id{0}; //!< in the recording
    };

    std::string key; //!< shared by all hosts
    boost::asio::ip::udp::endpoint listen;
    Nanos period{std::chrono::milliseconds(100)}; //!< of heartbeats, the same on all hosts
    std::string detector{"neural"};
    std::vector<Peer> peers;
    std::string name;   //!< of this host, as its peers should list it
    uint32_t id{0};     //!< of this host in the recording
    std::string record; //!< file, or empty
    bool json{false};   //!< lines for programs in place of people
};

/**
 * Exchanges heartbeats with other hosts, records them, and says whom it suspects.
 *
 * Each peer has a socket that is connected to it, so the kernel drops what comes from elsewhere.
 */
class Watcher
{
  public:
    /**
     * @param context that runs it
     * @param settings what to do
     * @param out takes a line for each change
     * @param warnings takes a line for each peer that calls this host by another name
     * @throws std::runtime_error in one line where the detector, the address or the file is no good
     */
    Watcher(boost::asio::io_context& context,
            WatcherSettings settings,
            std::ostream& out,
            std::ostream& warnings);
    ~Watcher();

    /** @return the present state in Prometheus' text format */
    std::string Metrics() const;

  private:
    struct Peer;

    Nanos Now() const;
    void Learn();
    void Transmit(Peer& peer, Message message);
    void TakeRefusal(Peer& peer);
    void Correct(Peer& peer, const std::string& kind);
    void Receive(Peer& peer);
    void Take(Peer& peer, std::size_t size);
    void TakeHeartbeat(Peer& peer, const Message& heartbeat, uint64_t missed, Nanos now);
    Nanos ArrivalOf(Peer& peer, Nanos now) const;
    void Await(Peer& peer);
    void Judge(Peer& peer, bool areRead);
    void Suspect(Peer& peer);
    void Say(const Peer& peer, const std::string& event, const std::string& kind, Nanos at);
    void WarnOfName(const Peer& peer);
    std::string KindOf(const Peer& peer, Nanos now) const;
    void Beat();
    void Record(Nanos now);

    boost::asio::io_context& m_context;
    WatcherSettings m_settings;
    std::ostream& m_out;
    std::ostream& m_warnings;
    Seal m_seal;
    uint64_t m_tag;  //!< for this host's name
    Nanos m_epoch{}; //!< 1970 by the steady clock
    std::unique_ptr<hd_observer, decltype(&hd_close)> m_observer;
    std::unique_ptr<PackedTable> m_heartbeats;
    std::unique_ptr<PackedTable> m_host;
    std::unique_ptr<DiskPulse> m_disk;
    boost::asio::ip::udp::socket m_strangers; //!< nobody reads it, so they get no answer
    std::vector<std::unique_ptr<Peer>> m_peers;
    boost::asio::steady_timer m_beat; //!< twice in a period
    std::size_t m_turn{0};            //!< whose heartbeats are sent
    Nanos m_latest{};                 //!< how late one was in this second at worst
    Nanos m_late{};                   //!< and in the one before
    Nanos m_read{};                   //!< when that was last looked at
    Nanos m_written{};                //!< when the recording last was
    uint64_t m_refused{0};            //!< messages that are none
};

} // namespace hosts

#endif /* HOSTS_WATCHER_H */
