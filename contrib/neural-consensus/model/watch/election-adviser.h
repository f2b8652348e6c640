// SPDX-License-Identifier: MIT
#ifndef ELECTION_ADVISER_H
#define ELECTION_ADVISER_H

#include "model/forecast/leader-advice.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace ns3
{

class HostStalls;
class NeuralObserver;
class Node;
class NodeClock;
class NodeCpu;
class NodeDisk;

/** Runs a forecast::LeaderAdvice on a simulated host: its timers, its disk and its heap. */
class ElectionAdviser
{
  public:
    /**
     * @param observer of the host, aggregated to its node
     * @param model file with a forecast
     * @param transfer asks the host's server to transfer leadership
     * @param onChange hears of a peer that becomes overdue, or ceases to be
     */
    ElectionAdviser(Ptr<NeuralObserver> observer,
                    const std::string& model,
                    detection::SuspicionSource::Transfer transfer,
                    std::function<void(uint32_t peer)> onChange);
    ~ElectionAdviser();
    ElectionAdviser(const ElectionAdviser&) = delete;
    ElectionAdviser& operator=(const ElectionAdviser&) = delete;

    /** The observing process starts, or dies. */
    void SetUp(bool up);

    void OnArrival(const detection::PeerArrival& arrival);

    /** Fills in the fields of an opinion that are advice. */
    void Complete(uint32_t peer, detection::Opinion& opinion) const;

  private:
    /** The wait for a peer. */
    struct Wait
    {
        bool isOverdue{false};
        uint64_t arrivals{0}; //!< a timer is void after a further one
        EventId timer;
    };

    void AwaitTick();
    void OnTick();
    void SetOverdue(uint32_t peer, bool isOverdue);

    Ptr<NeuralObserver> m_observer;
    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    Ptr<NodeDisk> m_disk;
    Ptr<HostStalls> m_stalls; //!< null unless the profile tells the heap
    forecast::LeaderAdvice m_advice;
    detection::SuspicionSource::Transfer m_transfer;
    std::function<void(uint32_t)> m_onChange;
    std::map<uint32_t, Wait> m_waits; //!< by peer
    Time m_due;                       //!< of the next tick
    EventId m_tick;
    uint64_t m_life{0}; //!< work of earlier lives is void
};

} // namespace ns3

#endif /* ELECTION_ADVISER_H */
