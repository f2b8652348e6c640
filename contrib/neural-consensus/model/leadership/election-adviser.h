// SPDX-License-Identifier: MIT
#ifndef ELECTION_ADVISER_H
#define ELECTION_ADVISER_H

#include "operator-hold.h"
#include "patience-rule.h"
#include "transfer-rule.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/raft-types.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace ns3
{

class HeartbeatMonitor;
class HostStalls;
class NeuralFailureDetector;
class Node;
class NodeClock;
class NodeCpu;
class NodeDisk;
class RaftApplication;

/**
 * Runs the rules of this folder on a host's timers, disk and heap. It ranks the successors of its
 * server, and advises transfers of leadership. It also stands between a neural detector and the
 * server, and passes on only what is worth a change of the leader.
 *
 * Attributes: ChangeCost, ChangeInterval, ClientRetry, HeapLimit, OperatorHold.
 */
class ElectionAdviser : public Object, public detection::SuspicionSource
{
  public:
    static TypeId GetTypeId();

    ElectionAdviser();
    ~ElectionAdviser() override;

    /** What the adviser knows beside the times of requests, and failures. */
    enum class Basis : uint8_t
    {
        NOTHING,
        HEAP //!< it follows the heap rule
    };

    /** Aggregates this adviser to a server's node, which has a HeartbeatMonitor and no adviser. */
    void Install(Ptr<Node> node, Basis basis);

    /** Likewise, with the forecast and the reports of a detector of that node. */
    void Install(Ptr<Node> node, NeuralFailureDetector& detector);

    detection::Opinion OpinionOf(uint32_t server) const override;

    /** Asks the own server to transfer leadership, and returns whether it begins to. */
    using Transfer = std::function<bool(uint32_t successor, raft::TransferCause cause)>;

    /** Replaces RaftApplication::AdviseTransfer(), for a real server. */
    void TransferBy(Transfer transfer);

  protected:
    void DoDispose() override;

  private:
    class Section;

    /** The wait for a peer's next message, and what the server was told of the peer. */
    struct Wait
    {
        leadership::Patience patience;
        bool isOverdue{false};
        bool isTolerated{false};
        uint64_t arrivals{0}; //!< a timer is void after a further one
        EventId timer;
        detection::Opinion announced;
    };

    leadership::Settings MakeSettings() const;
    void OnLiveness(uint32_t host, bool up);
    void OnWritten(Time took);
    bool Watches(uint32_t peer) const;
    void OnArrival(const detection::PeerArrival& arrival);
    void AwaitPatience(uint32_t peer);
    void Review(uint32_t peer);
    void AwaitTick();
    void OnTick();
    Ptr<RaftApplication> FindRaft() const;
    bool MayLead(const detection::PeerArrival& arrival) const;
    void MarkVoters();
    leadership::OwnReadings ReadOwnHost();
    void RecordOutcomes(Nanos now);
    void ReviewSuccessors(Nanos now);
    Time WriteTime();
    uint32_t OperatorsChoice() const;
    void ReviewHold(Nanos now);
    void ConsiderTransfer(Nanos now);

    Time m_changeCost;     //!< attribute ChangeCost
    Time m_changeInterval; //!< attribute ChangeInterval
    Time m_clientRetry;    //!< attribute ClientRetry
    Time m_operatorHold;   //!< attribute OperatorHold
    double m_heapLimit{0}; //!< attribute HeapLimit

    NeuralFailureDetector* m_detector{nullptr}; //!< lives as long as the node
    Basis m_basis{Basis::NOTHING};
    Ptr<HeartbeatMonitor> m_monitor;
    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    Ptr<NodeDisk> m_disk;
    Ptr<HostStalls> m_stalls; //!< null unless heartbeats tell the heap
    //! Made at the start, since attributes may be set until then. Both survive a crash.
    std::optional<leadership::ClusterEstimate> m_estimate;
    std::optional<leadership::PatienceRule> m_patience;
    leadership::OperatorHold m_hold;
    Transfer m_transfer;
    std::map<uint32_t, Wait> m_waits;    //!< by peer
    std::vector<uint32_t> m_ranking;     //!< of the successors, as the server was told last
    std::optional<Nanos> m_rankedAt;     //!< when that was; nothing unless the server leads
    const char* m_loggedReason{nullptr}; //!< of the last advice
    Time m_write;                        //!< fading mean of the disk's writes
    Time m_diskMoved;                    //!< when it last finished a write or was seen idle
    Time m_due;                          //!< of the next tick
    EventId m_tick;
    uint64_t m_life{0}; //!< work of earlier lives is void
    bool m_up{false};
};

} // namespace ns3

#endif /* ELECTION_ADVISER_H */
