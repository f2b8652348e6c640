#ifndef HOST_PORT_H
#define HOST_PORT_H

#include "block-ack-limit.h"
#include "muting-loss-model.h"
#include "netem-queue-disc.h"

#include "ns3/data-rate.h"
#include "ns3/error-model.h"
#include "ns3/net-device.h"
#include "ns3/object.h"
#include "ns3/packet.h"
#include "ns3/ptr.h"
#include "ns3/queue.h"

#include <string>
#include <vector>

namespace ns3
{

class Departures;

/**
 * A device of a host with its queue disc, and how both fall silent. ns-3 has no switch common to
 * all devices, but each of those with a wire has an error model on reception, and Wi-Fi has one in
 * its PHY. Other devices go on as they are, and only an IpGate silences their host.
 */
class HostPort
{
  public:
    /**
     * @param device of any type
     * @param disc its root queue disc; null where the device has the user's, or none
     * @param phy of a further link of a Wi-Fi 7 device, which gets a port of its own
     */
    HostPort(Ptr<NetDevice> device, Ptr<NetemQueueDisc> disc, Ptr<Object> phy = nullptr);

    Ptr<NetDevice> GetDevice() const;

    /**
     * See HostNetwork::SetDown().
     * @param down other than before
     * @return the packets that it has taken out of the user's queue disc, which traces no drop
     */
    std::vector<Ptr<QueueDiscItem>> SetDown(bool down);

  private:
    void CloseGate();
    void OpenGate();
    std::vector<Ptr<QueueDiscItem>> EmptyUsersDisc();
    void EmptyRing(Departures& departures);
    DataRate GetRate() const;
    void MuteRadio();
    void UnmuteRadio();

    Ptr<NetDevice> m_device;
    Ptr<NetemQueueDisc> m_disc;
    BlockAckLimit m_blockAckLimit;
    Ptr<Object> m_receiver;        //!< where reception can be stopped; null if nowhere
    std::string m_attribute;       //!< of the receiver: an ErrorModel
    Ptr<ErrorModel> m_gate;        //!< loses what arrives while the host is down
    Ptr<ErrorModel> m_usual;       //!< what the gate has taken the place of, if anything
    Ptr<Queue<Packet>> m_ring;     //!< frames handed to the device; null for a radio
    Ptr<MutingLossModel> m_muting; //!< of a radio that lowering the power does not mute
    double m_powerDbm[2]{};        //!< of a radio while the host is up
};

} // namespace ns3

#endif /* HOST_PORT_H */
