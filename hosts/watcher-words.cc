// SPDX-License-Identifier: MIT
// What a Watcher tells people, programs and Prometheus.
#include "model/codec/utc-time.h"
#include "watched-peer.h"

#include <cmath>
#include <nlohmann/json.hpp>
#include <sstream>

namespace hosts
{

namespace
{

double
Seconds(Nanos span)
{
    return std::chrono::duration<double>(span).count();
}

} // namespace

void
Watcher::Say(const Peer& peer, const std::string& event, const std::string& kind, Nanos at)
{
    char why[160];
    hd_why(peer.detector, at.count(), why, sizeof why);
    const std::string means = kind == "stopped"    ? "its host runs, and watch-hosts there does not"
                              : kind == "cut off"  ? "all are silent, so this host may be cut off"
                              : kind == "silent"   ? "its host is down, or cannot be reached"
                              : kind == "no route" ? peer.trouble
                                                   : peer.details;
    if (m_settings.json)
    {
        nlohmann::ordered_json line{{"time", ns3::codec::FormatUtcTime(at + m_shift)},
                                    {"peer", peer.address.host},
                                    {"event", event}};
        if (event == "suspected")
        {
            line["class"] = kind;
            line["cause"] = means;
            line["silence_s"] = Seconds(at - peer.heard);
        }
        else if (event == "trusted")
        {
            line["suspected_s"] = Seconds(at - peer.since);
        }
        m_out(line.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
        return;
    }
    std::ostringstream words;
    words.precision(3);
    words << ns3::codec::FormatUtcTime(at + m_shift) << ' ' << peer.address.host << ' ';
    if (event == "suspected")
    {
        words << "SUSPECTED: " << (peer.known ? why : "not heard yet") << " (" << means << ')';
    }
    else if (event == "trusted")
    {
        words << "is back after " << Seconds(at - peer.since) << " s";
    }
    else
    {
        words << "found, round trip " << 1e3 * Seconds(peer.roundTrip) << " ms";
    }
    m_out(words.str());
}

std::string
Watcher::Metrics() const
{
    std::ostringstream text;
    const auto add = [&text](const char* name, const char* type, const char* help) {
        text << "# HELP watch_hosts_" << name << ' ' << help << "\n# TYPE watch_hosts_" << name
             << ' ' << type << '\n';
    };
    const auto forPeers = [&](const char* name, const char* type, const char* help, auto value) {
        add(name, type, help);
        for (const auto& peer : m_peers)
        {
            text << "watch_hosts_" << name << "{peer=\"" << peer->address.host << "\"} "
                 << value(*peer) << '\n';
        }
    };
    const Nanos now = Now();
    forPeers("suspected", "gauge", "1 while the peer is suspected.", [](const Peer& peer) {
        return peer.suspected ? 1 : 0;
    });
    forPeers("misconfigured",
             "gauge",
             "1 while its key or address is wrong.",
             [](const Peer& peer) {
                 return peer.suspected && (peer.kind == peer.misfit || peer.kind == "no route") ? 1
                                                                                                : 0;
             });
    forPeers("silence_seconds", "gauge", "Time since its last heartbeat.", [now](const Peer& peer) {
        return peer.known ? Seconds(now - peer.heard) : HUGE_VAL;
    });
    forPeers("round_trip_seconds", "gauge", "Latest round trip.", [](const Peer& peer) {
        return Seconds(peer.roundTrip);
    });
    forPeers("heartbeats_total", "counter", "Heartbeats that arrived.", [](const Peer& peer) {
        return peer.heartbeats;
    });
    forPeers("missed_total", "counter", "Heartbeats that did not.", [](const Peer& peer) {
        return peer.missed;
    });
    add("refused_total", "counter", "Messages that were not signed with the key.");
    text << "watch_hosts_refused_total " << m_refused << '\n';
    add("timer_late_seconds", "gauge", "How late this host woke up in the last second, at worst.");
    text << "watch_hosts_timer_late_seconds " << Seconds(m_late) << '\n';
    if (m_recorder)
    {
        add("recording_fails", "gauge", "1 while the recording cannot be written.");
        text << "watch_hosts_recording_fails " << m_recorder->Fails() << '\n';
        add("disk_write_seconds", "gauge", "Latest synced write on this host.");
        text << "watch_hosts_disk_write_seconds " << Seconds(m_recorder->DiskWrite()) << '\n';
    }
    return text.str();
}

} // namespace hosts
