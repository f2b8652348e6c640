#ifndef HEARTBEAT_MONITOR_H
#define HEARTBEAT_MONITOR_H

#include "datagram-process.h"
#include "heartbeat-header.h"
#include "heartbeat-interceptor.h"
#include "heartbeat-section.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"
#include "ns3/peer-arrival.h"
#include "ns3/ptr.h"
#include "ns3/traced-callback.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Sends heartbeats to the peers that this node watches and to those that watch it, answers theirs,
 * and reports what arrives from the watched ones: the only source of every failure detector.
 *
 * Each peer gets a heartbeat of its own about every Interval, at a phase of its own, numbered from
 * 1 at every start of the process. Sending and handling go through the host's NodeCpu and are
 * stamped by its NodeClock, so a slow or paused host sends, answers and observes late; heartbeats
 * that came due during a pause are sent as one.
 *
 * A message is dropped and counted where it isn't a valid
 * HeartbeatHeader, comes from an unknown address, names another sender than its address does, or
 * answers no heartbeat of the last 64 that is still unanswered.
 *
 * What cannot wait for the next heartbeat is told at once (TellNow()), which is no sign of life for
 * detectors and is not answered. A Probe() is answered, but neither message is an Arrival.
 *
 * Attributes: Port, Interval, IntervalJitter. Traces: Tx, HeartbeatReceived, Arrival, ProbeReply,
 * Malformed, Liveness.
 */
class HeartbeatMonitor : public DatagramProcess
{
  public:
    static TypeId GetTypeId();

    HeartbeatMonitor();
    ~HeartbeatMonitor() override;

    /** @param watched peers whose messages are reported; takes effect at the next (re)start */
    void SetWatched(std::vector<uint32_t> watched);
    const std::vector<uint32_t>& GetWatched() const;

    /** @param audience peers that watch this host; takes effect at the next (re)start */
    void SetAudience(std::vector<uint32_t> audience);

    /** For each host of a cluster, the hosts that watch it. */
    using Observers = std::map<uint32_t, std::vector<uint32_t>>;

    /** @param observers of this host's cluster, for a protocol that acts on their suspicions */
    void SetObservers(std::shared_ptr<const Observers> observers);

    /** @return the observers of each host; null if all hosts watch each other */
    const std::shared_ptr<const Observers>& GetObservers() const;

    /** @param source yields how far the server on this host is; without one all fields are 0 */
    void SetStatusSource(std::function<detection::PeerStatus()> source);

    /** @param section carried by every heartbeat from now on; its id is not taken */
    void AddSection(std::shared_ptr<HeartbeatSection> section);

    /** @return whether a section with this id was added */
    bool HasSection(HeartbeatSection::Id id) const;

    /** Has all peers told a section that was added, as soon as the processor gets to it. */
    void TellNow(HeartbeatSection::Id id);

    /** Asks a watched peer for a reply at once, which the trace source ProbeReply reports. */
    void Probe(uint32_t host);

    /** @return how far the server on this host is */
    detection::PeerStatus GetStatus() const;

    void SetInterceptors(
        const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors) override;

    /** @return Interval */
    Time GetInterval() const;

    /**
     * A heartbeat leaves.
     * @param from this host
     * @param to the peer
     * @param sequence its number for that peer
     */
    typedef void (*TxCallback)(uint32_t from, uint32_t to, uint64_t sequence);

    /**
     * A heartbeat was handled, also one of a peer that is not watched.
     * @param from the peer
     * @param to this host
     * @param sequence its number for this host
     * @param waited how long it has waited for the processor, in simulated time
     */
    typedef void (*ReceivedCallback)(uint32_t from, uint32_t to, uint64_t sequence, Time waited);

    /** A message from a watched peer was handled. */
    typedef void (*ArrivalCallback)(const detection::PeerArrival& arrival);

    /** A peer has answered a Probe(). */
    typedef void (*ProbeReplyCallback)(uint32_t peer);

  protected:
    void DoDispose() override;

  private:
    static constexpr std::size_t OUTSTANDING = 64; //!< heartbeats that may still be answered

    /** A heartbeat that was sent. */
    struct Sent
    {
        uint64_t sequence{0};            //!< its number; 0 if answered or none
        std::chrono::nanoseconds at{};   //!< own clock at sending
        std::chrono::nanoseconds wire{}; //!< the stamp as it was sent
    };

    /** One peer that gets heartbeats. */
    struct Peer
    {
        uint32_t host{0};                          //!< its id
        bool watched{false};                       //!< whether its messages are reported
        uint64_t nextSequence{1};                  //!< of the next heartbeat
        Time due;                                  //!< when it is due, without jitter
        EventId timer;                             //!< fires when it is due
        std::array<Sent, OUTSTANDING> outstanding; //!< by sequence modulo size
    };

    void Begin() override;
    void End() override;
    void ReceiveFrom(Ptr<const Packet> packet, const Address& source) override;
    void ScheduleHeartbeat(std::size_t peer);
    void OnTimer(std::size_t peer);
    void SendHeartbeat(std::size_t peer);
    void SendNews();
    void ReadSections(const HeartbeatHeader& header, detection::PeerArrival& arrival);
    void Answer(const HeartbeatHeader& request, const Address& source);
    void SendUnchanged(const HeartbeatHeader& header, const Address& destination);
    HeartbeatHeader MakeHeader(HeartbeatHeader::Type type, uint64_t sequence) const;
    bool Transmit(HeartbeatHeader& header, uint32_t host, const Address& destination);
    Peer* FindPeer(uint32_t host);

    Time m_interval;                                           //!< attribute Interval
    Time m_jitter;                                             //!< attribute IntervalJitter
    std::vector<uint32_t> m_watched;                           //!< peers to report
    std::vector<uint32_t> m_audience;                          //!< peers that watch this host
    std::shared_ptr<const Observers> m_observers;              //!< null if all watch all
    std::function<detection::PeerStatus()> m_status;           //!< of the server here
    std::vector<std::shared_ptr<HeartbeatSection>> m_sections; //!< by id
    std::set<HeartbeatSection::Id> m_news;                     //!< sections to tell now
    EventId m_newsTimer;                                       //!< tells them
    HeartbeatHeader m_heartbeat;                               //!< keeps the memory of the last one
    InterceptorChain<HeartbeatInterceptor> m_interceptors;     //!< may be empty
    std::vector<Peer> m_peers;                                 //!< watched and audience, by id
    TracedCallback<uint32_t, uint32_t, uint64_t> m_txTrace;    //!< Tx
    TracedCallback<const detection::PeerArrival&> m_arrivalTrace;       //!< Arrival
    TracedCallback<uint32_t> m_probeReplyTrace;                         //!< ProbeReply
    TracedCallback<uint32_t, uint32_t, uint64_t, Time> m_receivedTrace; //!< HeartbeatReceived
};

} // namespace ns3

#endif /* HEARTBEAT_MONITOR_H */
