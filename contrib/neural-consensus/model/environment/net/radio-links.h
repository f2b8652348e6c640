// SPDX-License-Identifier: MIT
#ifndef RADIO_LINKS_H
#define RADIO_LINKS_H

#include "ns3/channel.h"
#include "ns3/mobility-model.h"
#include "ns3/net-device.h"
#include "ns3/node.h"
#include "ns3/propagation-loss-model.h"

#include <map>
#include <vector>

namespace ns3
{

/** @return a device's channel, or that of its first link: GetChannel() aborts with several links */
Ptr<Channel> ChannelOf(Ptr<const NetDevice> device);

/** @return whether a fault has silenced the node of a device */
bool IsHostDown(Ptr<NetDevice> device);

/**
 * Which devices of a simulation can exchange frames now, as far as radios decide it. It knows
 * Wi-Fi, 802.11s, 802.15.4 and LTE by their attributes, and so links none of these modules.
 *
 * A radio hears another one if the mean received power reaches its sensitivity. Fading and other
 * random models of propagation count as no loss: asking them would change the simulation.
 */
class RadioLinks
{
  public:
    /** Finds the radios of all nodes. */
    RadioLinks();

    /** Reads what may have changed since the last call. */
    void Refresh();

    /** @return whether frames of one IP device reach another; true for devices without a radio */
    bool Reaches(const NetDevice* from, const NetDevice* to) const;

  private:
    struct Radio
    {
        Ptr<NetDevice> device;
        Ptr<Object> phy;
        Ptr<Object> rrc; //!< of an LTE or 5G phone
        Ptr<Channel> channel;
        Ptr<MobilityModel> mobility;
        bool isStation{false};    //!< talks through an access point or an eNodeB
        bool relaysFrames{false}; //!< as in 802.11s, and 6LoWPAN with mesh-under
        double sensitivityDbm{0}; //!< with the gain of the antenna
        double powerDbm{0};       //!< likewise
        bool isOn{true};          //!< its host is up; a station is connected
    };

    void AddRadio(Ptr<NetDevice> device);
    void AttachToRadio(Ptr<NetDevice> upper);
    bool Hears(const Radio& receiver, const Radio& sender) const;
    bool ReachesThroughRelays(const Radio& from, const Radio& to) const;

    std::vector<Radio> m_radios;
    std::vector<Ptr<NetDevice>> m_bases;               //!< access points and eNodeBs
    std::map<const NetDevice*, std::size_t> m_radioOf; //!< also of devices on top of a radio
    /** By channel, its models of propagation that draw no random numbers. */
    std::map<Ptr<Channel>, std::vector<Ptr<PropagationLossModel>>> m_losses;
};

} // namespace ns3

#endif /* RADIO_LINKS_H */
