// SPDX-License-Identifier: MIT
#ifndef HOSTS_WATCHER_H
#define HOSTS_WATCHER_H

#include "addresses.h"
#include "heartbeat-detector.h"
#include "message.h"
#include "outlet.h"
#include "recorder.h"
#include "session.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hosts
{

/** What a Watcher is to do. */
struct WatcherSettings
{
    std::string key; //!< shared by all hosts
    Address listen{"[::]"};
    Nanos period{std::chrono::milliseconds(100)}; //!< of heartbeats, best the same on all hosts
    std::string detector{"neural"};
    std::vector<Address> peers;
    std::string name; //!< of this host, as its peers should list it
    RecordingSettings recording;
    bool json{false}; //!< lines for programs in place of people
};

/**
 * Exchanges heartbeats with other hosts, records them, and says which of them it suspects. After
 * its start it waits for nothing but its timers: disks, pipes and name servers have their threads.
 */
class Watcher
{
  public:
    /**
     * @param context that runs it
     * @param settings what to do
     * @param out takes a line for each change
     * @param warn takes a line for each thing that is wrong with the set-up or the disk
     * @throws std::runtime_error in one line where the detector, the address or the file is no good
     */
    Watcher(boost::asio::io_context& context, WatcherSettings settings, Outlet out, Outlet warn);
    ~Watcher();

    /** Writes the recording now, in place of at the end of the minute. */
    void Flush();

    /** @return the present state in Prometheus' text format */
    std::string Metrics() const;

  private:
    struct Peer;
    struct Route;
    using Observer = std::unique_ptr<hd_observer, decltype(&hd_close)>;

    // watcher.cc: heartbeats and suspicions
    Nanos Now() const;
    hd_observer* ObserverOf(Nanos period);
    void Learn();
    void Take(Peer& peer, Route& route, std::size_t size);
    void TakeHeartbeat(Peer& peer, const Message& heartbeat, uint64_t missed, Nanos now);
    Nanos ArrivalOf(const Peer& peer, Route& route, Nanos now) const;
    void Await(Peer& peer);
    void Judge(Peer& peer, bool areRead);
    void Suspect(Peer& peer);
    void Correct(Peer& peer, const std::string& kind);
    std::string KindOf(const Peer& peer, Nanos now) const;
    void Beat();
    void Tick(Nanos now);
    void FollowClock();

    // watcher-routes.cc: addresses, and what does not fit the set-up
    void LookUp(Peer& peer, Nanos now);
    void Connect(Peer& peer, const Address::Found& found);
    void Receive(Peer& peer, const std::shared_ptr<Route>& route);
    void Transmit(Peer& peer, Route& route, Message message);
    void TakeRefusal(Peer& peer, const Route& route);
    void TakeMisfit(Peer& peer, const std::string& kind, const std::string& details);
    void TakeOtherKey(Peer& peer, const Route& route);
    void HearStranger(Socket& socket);

    // watcher-words.cc
    void Say(const Peer& peer, const std::string& event, const std::string& kind, Nanos at);

    boost::asio::io_context& m_context;
    WatcherSettings m_settings;
    Outlet m_out;
    Outlet m_warn;
    Seal m_seal;
    uint64_t m_tag;                        //!< for this host's name
    uint32_t m_id{0};                      //!< of this host in the recording
    Nanos m_epoch{};                       //!< 1970 by the steady clock, at the start
    Nanos m_shift{};                       //!< by which the time of day was set since
    std::map<Nanos, Observer> m_observers; //!< by the period of their peers
    Ports m_ports;
    std::optional<Recorder> m_recorder;
    std::vector<std::unique_ptr<Peer>> m_peers;
    std::set<Endpoint> m_strangers;   //!< that have the key, and were reported
    boost::asio::steady_timer m_beat; //!< twice in a period
    std::size_t m_turn{0};            //!< whose heartbeats are sent
    Nanos m_latest{};                 //!< how late one was in this second at worst
    Nanos m_late{};                   //!< and in the one before
    Nanos m_read{};                   //!< when that was last looked at
    uint64_t m_refused{0};            //!< messages that are none
};

} // namespace hosts

#endif /* HOSTS_WATCHER_H */
