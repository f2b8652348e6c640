// SPDX-License-Identifier: MIT
#ifndef ELECTION_ADVISER_H
#define ELECTION_ADVISER_H

#include "patience-rule.h"
#include "transfer-rule.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <map>
#include <memory>

namespace ns3
{

class HeartbeatMonitor;
class HostStalls;
class NeuralFailureDetector;
class Node;
class NodeClock;
class NodeCpu;
class NodeDisk;

/**
 * Stands between the neural detector of a host and its server, and passes on only what is worth a
 * change of the leader. It runs the rules of this folder on the host's timers, disk and heap.
 *
 * Attributes: ChangeCost, ChangeInterval, ClientRetry, HeapLimit.
 */
class ElectionAdviser : public Object, public detection::SuspicionSource
{
  public:
    static TypeId GetTypeId();

    ElectionAdviser();
    ~ElectionAdviser() override;

    /**
     * Aggregates this adviser to a node that has a HeartbeatMonitor and no adviser yet.
     * @param node of a server
     * @param detector of that node; null for the heap rule
     */
    void Install(Ptr<Node> node, NeuralFailureDetector* detector);

    /** For the own server, the class is `slow` if that is the main cause of its loss. */
    detection::Opinion OpinionOf(uint32_t server) const override;

    void Advise(const Transfer& transfer) override;

  protected:
    void DoDispose() override;

  private:
    class Section;

    /** The pure part, which survives a crash of the process. */
    struct Rules
    {
        Rules(const leadership::Settings& settings,
              std::shared_ptr<forecast::Forecaster> forecaster,
              std::shared_ptr<forecast::ObserverRecord> paths);

        leadership::ClusterEstimate estimate;
        leadership::TransferRule transfer{estimate};
        leadership::PatienceRule patience{estimate};
    };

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
    void OnPatienceEnds(uint32_t peer, leadership::Nanos deadline);
    void Review(uint32_t peer);
    void AwaitTick();
    void OnTick();
    void MarkVoters();
    Time WriteTime();
    void ConsiderTransfer(leadership::Nanos now);

    Time m_changeCost;     //!< attribute ChangeCost
    Time m_changeInterval; //!< attribute ChangeInterval
    Time m_clientRetry;    //!< attribute ClientRetry
    double m_heapLimit{0}; //!< attribute HeapLimit

    NeuralFailureDetector* m_detector{nullptr}; //!< lives as long as the node
    Ptr<HeartbeatMonitor> m_monitor;
    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    Ptr<NodeDisk> m_disk;
    Ptr<HostStalls> m_stalls;       //!< null unless heartbeats tell the heap
    std::unique_ptr<Rules> m_rules; //!< made at the start, since attributes may be set until then
    Transfer m_transfer;
    std::map<uint32_t, Wait> m_waits; //!< by peer
    Time m_write;                     //!< fading mean of the disk's writes
    Time m_diskMoved;                 //!< when it last finished a write or was seen idle
    Time m_due;                       //!< of the next tick
    EventId m_tick;
    uint64_t m_life{0}; //!< work of earlier lives is void
    bool m_up{false};
};

} // namespace ns3

#endif /* ELECTION_ADVISER_H */
