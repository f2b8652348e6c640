// SPDX-License-Identifier: MIT
#ifndef DIRECT_LINK_H
#define DIRECT_LINK_H

#include "host-network.h"
#include "link-load.h"

#include "ns3/data-rate.h"
#include "ns3/error-model.h"
#include "ns3/event-impl.h"

#include <deque>
#include <vector>

namespace ns3
{

class DirectLink;

/** An IPv4 packet as far as links care. It is also the event of its arrival at a link's far end. */
struct DirectFrame : EventImpl
{
    static constexpr uint32_t MTU = 1500;
    static constexpr uint32_t HEADER = 20;

    Ipv4Address destination;
    uint32_t bytes{0}; //!< with the header, at most MTU
    Time sent;         //!< when its host sent it
    Time due;          //!< when the delay of its path is over
    Time queued;       //!< when it came to the queue of its present link

    virtual Ptr<DirectFrame> Copy() const = 0;
    /** Is called when the frame begins on a link that is loaded, or for which it has waited. */
    virtual void NoteWait(const DirectLink& busy, Time wait) const = 0;
};

/**
 * Stands in for the sending half of a device with a wire, and is aggregated to it. Rate, delay,
 * queue size and error model are those that the device, its channel and its peer have at first use.
 * On a host, frames first meet the rules of the device's NetemQueueDisc.
 */
class DirectLink : public Object
{
  public:
    static TypeId GetTypeId();

    /** @return the link of a point-to-point or simple device, made at the first call */
    static DirectLink* Of(Ptr<NetDevice> device);
    /** @return the device at the other end of a device's channel */
    static Ptr<NetDevice> PeerOf(Ptr<NetDevice> device);

    explicit DirectLink(Ptr<NetDevice> device);

    /** Takes a frame from its host, which is when the frame is delayed, duplicated or lost. */
    void Send(const Ptr<DirectFrame>& frame);
    /** Takes a frame from a router or switch; a full queue drops it. */
    void Forward(const Ptr<DirectFrame>& frame, Time now);
    /** @return whether the error model of the far end loses a frame that arrives now */
    bool Corrupts(const DirectFrame& frame);

    /** @return see LinkLoad */
    bool IsLoaded() const;

    Time knownUntil; //!< of a switch's port: when the switch forgets the host behind it

  protected:
    void DoDispose() override;

  private:
    std::size_t CountInDisc() const;
    bool Hold(const Ptr<DirectFrame>& frame, Time due);
    void ReleaseDue();
    void Transmit(const Ptr<DirectFrame>& frame, Time now, Time wait = Time());
    void TransmitNext();
    void OnHostDown(bool down);
    void ReportLoss(const DirectFrame& frame, const char* reason);

    DataRate m_rate;
    Time m_delay;
    uint32_t m_framing;                   //!< bytes that the device adds
    std::size_t m_capacity;               //!< of the device's queue
    uint32_t m_node;                      //!< context of events here
    uint32_t m_farNode;                   //!< context of arrivals
    Ptr<ErrorModel> m_errors;             //!< of the far end, or null
    Ptr<HostNetwork> m_host;              //!< null in routers and switches
    Ptr<NetemQueueDisc> m_disc;           //!< likewise
    std::size_t m_discCapacity{0};        //!< its MaxSize
    std::vector<Time>* m_times;           //!< to transmit a frame, by its bytes; 0 until needed
    std::deque<Ptr<DirectFrame>> m_held;  //!< for the delay of their path, by due time
    std::deque<Ptr<DirectFrame>> m_queue; //!< for the wire; beyond m_capacity still in the disc
    Time m_free;                          //!< when the wire is
    bool m_isCalled{false};               //!< whether TransmitNext() is scheduled
    LinkLoad m_load;
};

} // namespace ns3

#endif /* DIRECT_LINK_H */
