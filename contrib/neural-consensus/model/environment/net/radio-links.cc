// SPDX-License-Identifier: MIT
#include "radio-links.h"

#include "host-network.h"

#include "ns3/boolean.h"
#include "ns3/channel.h"
#include "ns3/double.h"
#include "ns3/node-list.h"
#include "ns3/pointer.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <set>
#include <string>

namespace ns3
{

namespace
{

/// ns-3's 802.15.4 radio has no attributes for these defaults.
constexpr double WPAN_POWER_DBM = 0;
constexpr double WPAN_SENSITIVITY_DBM = -106.58;

bool
IsOfType(Ptr<const Object> object, const std::string& type)
{
    return object && object->GetInstanceTypeId().GetName() == type;
}

Ptr<Object>
PartOf(Ptr<const Object> object, const std::string& attribute)
{
    PointerValue part;
    return object && object->GetAttributeFailSafe(attribute, part) ? part.Get<Object>() : nullptr;
}

double
NumberOf(Ptr<const Object> object, const std::string& attribute, double otherwise)
{
    DoubleValue number;
    return object && object->GetAttributeFailSafe(attribute, number) ? number.Get() : otherwise;
}

std::vector<Ptr<PropagationLossModel>>
DeterministicLossesOf(Ptr<Channel> channel)
{
    static const std::set<std::string> deterministic{
        "ns3::Cost231PropagationLossModel",
        "ns3::FixedRssLossModel",
        "ns3::FriisPropagationLossModel",
        "ns3::ItuR1411LosPropagationLossModel",
        "ns3::ItuR1411NlosOverRooftopPropagationLossModel",
        "ns3::Kun2600MhzPropagationLossModel",
        "ns3::LogDistancePropagationLossModel",
        "ns3::MatrixPropagationLossModel",
        "ns3::OkumuraHataPropagationLossModel",
        "ns3::RangePropagationLossModel",
        "ns3::ThreeLogDistancePropagationLossModel",
        "ns3::TwoRayGroundPropagationLossModel"};
    std::vector<Ptr<PropagationLossModel>> losses;
    for (auto loss = DynamicCast<PropagationLossModel>(PartOf(channel, "PropagationLossModel"));
         loss;
         loss = loss->GetNext())
    {
        if (deterministic.contains(loss->GetInstanceTypeId().GetName()))
        {
            losses.push_back(loss);
        }
    }
    return losses;
}

/** @return the cell's id for an eNodeB or a phone's RRC, and the SSID for a Wi-Fi device */
std::string
CellOf(Ptr<const Object> object)
{
    StringValue name;
    const Ptr<Object> mac = PartOf(object, "Mac");
    mac ? mac->GetAttributeFailSafe("Ssid", name) : object->GetAttributeFailSafe("CellId", name);
    return name.Get();
}

} // namespace

Ptr<Channel>
ChannelOf(Ptr<const NetDevice> device)
{
    const auto channel = DynamicCast<Channel>(PartOf(PartOf(device, "Phy"), "Channel"));
    return channel ? channel : device->GetChannel();
}

bool
IsHostDown(Ptr<NetDevice> device)
{
    const auto host = device->GetNode()->GetObject<HostNetwork>();
    return host && host->IsDown();
}

RadioLinks::RadioLinks()
{
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        for (uint32_t i = 0; i < (*node)->GetNDevices(); ++i)
        {
            AddRadio((*node)->GetDevice(i));
        }
        for (uint32_t i = 0; i < (*node)->GetNDevices(); ++i)
        {
            AttachToRadio((*node)->GetDevice(i));
        }
    }
}

void
RadioLinks::AddRadio(Ptr<NetDevice> device)
{
    Radio radio;
    radio.device = device;
    radio.phy = PartOf(device, "Phy");
    radio.rrc = PartOf(device, "LteUeRrc");
    radio.rrc = radio.rrc ? radio.rrc : PartOf(device, "nrUeRrc"); // of 5G-LENA
    const Ptr<Object> mac = PartOf(device, "Mac");
    if (IsOfType(mac, "ns3::ApWifiMac") || IsOfType(device, "ns3::LteEnbNetDevice"))
    {
        m_bases.push_back(device);
    }
    const std::string type = device->GetInstanceTypeId().GetName();
    const bool isWpan = type.find("LrWpanNetDevice") != std::string::npos;
    radio.sensitivityDbm = NumberOf(radio.phy, "RxSensitivity", 0);
    if (!radio.rrc && !isWpan && radio.sensitivityDbm == 0)
    {
        return;
    }
    radio.channel = ChannelOf(device);
    radio.mobility = device->GetNode()->GetObject<MobilityModel>();
    radio.isStation = radio.rrc || IsOfType(mac, "ns3::StaWifiMac");
    radio.relaysFrames = IsOfType(mac, "ns3::MeshWifiInterfaceMac");
    const double preamble =
        NumberOf(PartOf(radio.phy, "PreambleDetectionModel"), "MinimumRssi", radio.sensitivityDbm);
    radio.sensitivityDbm =
        isWpan ? WPAN_SENSITIVITY_DBM
               : std::max(radio.sensitivityDbm, preamble) - NumberOf(radio.phy, "RxGain", 0);
    m_losses[radio.channel] = DeterministicLossesOf(radio.channel);
    m_radioOf[PeekPointer(device)] = m_radios.size();
    m_radios.push_back(radio);
}

void
RadioLinks::AttachToRadio(Ptr<NetDevice> upper)
{
    const bool isMesh = IsOfType(upper, "ns3::MeshPointDevice");
    if (!isMesh && !IsOfType(upper, "ns3::SixLowPanNetDevice"))
    {
        return;
    }
    const auto radio = std::ranges::find_if(m_radios, [&](const Radio& each) {
        return each.device->GetNode() == upper->GetNode() &&
               (isMesh ? each.relaysFrames : each.channel == upper->GetChannel());
    });
    if (radio != m_radios.end())
    {
        BooleanValue floods(false);
        upper->GetAttributeFailSafe("UseMeshUnder", floods);
        radio->relaysFrames = isMesh || floods.Get();
        m_radioOf[PeekPointer(upper)] = radio - m_radios.begin();
    }
}

void
RadioLinks::Refresh()
{
    std::map<std::string, bool> isServed; // by cell
    for (const Ptr<NetDevice>& base : m_bases)
    {
        isServed[CellOf(base)] |= !IsHostDown(base);
    }
    for (Radio& radio : m_radios)
    {
        const Ptr<Object> member = radio.rrc ? radio.rrc : Ptr<Object>(radio.device);
        const auto cell = radio.isStation ? isServed.find(CellOf(member)) : isServed.end();
        const bool isCellDead = cell != isServed.end() && !cell->second;
        UintegerValue identifier; // in the cell; 0 outside of any
        const bool isConnected =
            radio.rrc
                ? radio.rrc->GetAttributeFailSafe("C-RNTI", identifier) && identifier.Get() != 0
                : !radio.isStation || radio.device->IsLinkUp();
        radio.isOn = isConnected && !isCellDead && !IsHostDown(radio.device);
        radio.powerDbm =
            NumberOf(radio.phy, "TxPowerStart", WPAN_POWER_DBM) + NumberOf(radio.phy, "TxGain", 0);
    }
}

bool
RadioLinks::Reaches(const NetDevice* from, const NetDevice* to) const
{
    const auto radioOf = [this](const NetDevice* device) {
        const auto found = m_radioOf.find(device);
        return found == m_radioOf.end() ? nullptr : &m_radios[found->second];
    };
    const Radio* sender = radioOf(from);
    const Radio* receiver = radioOf(to);
    if ((sender && !sender->isOn) || (receiver && !receiver->isOn))
    {
        return false;
    }
    if (!sender || !receiver || sender->isStation || receiver->isStation ||
        sender->channel != receiver->channel)
    {
        return true;
    }
    return Hears(*receiver, *sender) ||
           (sender->relaysFrames && ReachesThroughRelays(*sender, *receiver));
}

bool
RadioLinks::Hears(const Radio& receiver, const Radio& sender) const
{
    if (!sender.mobility || !receiver.mobility)
    {
        return true;
    }
    double powerDbm = sender.powerDbm;
    for (const Ptr<PropagationLossModel>& loss : m_losses.at(sender.channel))
    {
        // ns-3 only offers the loss of a whole chain.
        const Ptr<PropagationLossModel> next = loss->GetNext();
        loss->SetNext(nullptr);
        powerDbm = loss->CalcRxPower(powerDbm, sender.mobility, receiver.mobility);
        loss->SetNext(next);
    }
    return powerDbm >= receiver.sensitivityDbm;
}

bool
RadioLinks::ReachesThroughRelays(const Radio& from, const Radio& to) const
{
    std::vector<const Radio*> reached{&from};
    for (std::size_t i = 0; i < reached.size(); ++i)
    {
        if (Hears(to, *reached[i]))
        {
            return true;
        }
        for (const Radio& relay : m_radios)
        {
            if (relay.relaysFrames && relay.isOn && relay.channel == from.channel &&
                !std::ranges::contains(reached, &relay) && Hears(relay, *reached[i]))
            {
                reached.push_back(&relay);
            }
        }
    }
    return false;
}

} // namespace ns3
