#ifndef SWIM_APPLICATION_H
#define SWIM_APPLICATION_H

#include "datagram-process.h"

#include "ns3/event-id.h"
#include "ns3/ipv4-address.h"
#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/suspicion-source.h"
#include "ns3/swim-core.h"
#include "ns3/traced-callback.h"
#include "ns3/traced-value.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/**
 * A member of a SWIM group with Lifeguard's extensions (detection::SwimCore), over UDP.
 *
 * Messages and timers go through the host's NodeCpu, and time is that of its NodeClock, so a slow
 * or paused host probes, answers and judges late, and an answer that it reads late is late. A
 * process that is down keeps silent; after a restart it trusts everybody, in incarnation 0, and
 * learns from the others which incarnation it needs.
 *
 * A message is dropped and counted where it isn't a valid
 * SwimHeader, comes from an unknown address, names another sender than its address does, or pings
 * somebody else.
 *
 * Attributes: Port, ProbeInterval, ProbeTimeout, IndirectProbes, SuspicionMultiplier,
 * SuspicionMaxMultiplier, RetransmitMultiplier, MaxLocalHealth, MaxMessageSize. Traces: Suspicion,
 * Tx, Malformed.
 */
class SwimApplication : public DatagramProcess, public detection::SuspicionSource
{
  public:
    static TypeId GetTypeId();

    SwimApplication();
    ~SwimApplication() override;

    /**
     * @param self this host's id
     * @param others ids of the other members
     * @throws std::invalid_argument in one line that names the attribute where one is out of range
     */
    void SetMembers(uint32_t self, std::vector<uint32_t> others);

    /** @return the member's state; null while it is down */
    const detection::SwimCore* GetCore() const;

    /** Suspected is who is suspected or declared dead; the level is 1 and 2 then. */
    detection::Opinion OpinionOf(uint32_t member) const override;

    /**
     * A message leaves.
     * @param from this host
     * @param to the member
     * @param bytes of it, with the headers of UDP and IPv4
     */
    typedef void (*TxCallback)(uint32_t from, uint32_t to, uint32_t bytes);

  private:
    /** What was last said of a member. */
    struct Reported
    {
        detection::SwimStatus status{detection::SwimStatus::ALIVE};
        Nanos since{}; //!< own clock when suspicion or trust began
    };

    void Begin() override;
    void End() override;
    void ReceiveFrom(Ptr<const Packet> packet, const Address& source) override;

    detection::SwimConfig MakeConfig() const;
    void OnTimer();
    void CarryOut(const std::shared_ptr<detection::SwimCore>& core,
                  const detection::SwimUpdate& update);
    void Transmit(const detection::SwimUpdate::Send& send);
    void Report(uint32_t member, detection::SwimStatus status);
    void ArrangeTimer();

    Time m_probeInterval;              //!< attribute ProbeInterval
    Time m_probeTimeout;               //!< attribute ProbeTimeout
    uint32_t m_indirectProbes{0};      //!< attribute IndirectProbes
    uint32_t m_suspicionMultiplier{0}; //!< attribute SuspicionMultiplier
    uint32_t m_suspicionMax{0};        //!< attribute SuspicionMaxMultiplier
    uint32_t m_retransmit{0};          //!< attribute RetransmitMultiplier
    uint32_t m_maxLocalHealth{0};      //!< attribute MaxLocalHealth
    uint32_t m_maxMessageSize{0};      //!< attribute MaxMessageSize

    uint32_t m_self{0};                          //!< this host's id
    std::vector<uint32_t> m_others;              //!< ids of the other members
    std::shared_ptr<detection::SwimCore> m_core; //!< null while the process is down
    EventId m_timer;                             //!< lets the core know that time passes
    Time m_timerAt;                              //!< when
    bool m_tickWaits{false};                     //!< the timer fired and waits for the processor
    std::map<uint32_t, Reported> m_reported;     //!< by member, as last traced

    TracedCallback<Time, uint32_t, uint32_t, const std::string&, bool, double> m_suspicionTrace;
    TracedCallback<uint32_t, uint32_t, uint32_t> m_txTrace;
    TracedValue<uint32_t> m_suspectedPeers{0};
};

} // namespace ns3

#endif /* SWIM_APPLICATION_H */
