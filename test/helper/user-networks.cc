// SPDX-License-Identifier: MIT
#include "user-networks.h"

#include "ns3/aodv-helper.h"
#include "ns3/bridge-helper.h"
#include "ns3/core-module.h"
#include "ns3/csma-helper.h"
#include "ns3/dsr-helper.h"
#include "ns3/dsr-main-helper.h"
#include "ns3/error-model.h"
#include "ns3/internet-module.h"
#include "ns3/lr-wpan-helper.h"
#include "ns3/lte-helper.h"
#include "ns3/mesh-helper.h"
#include "ns3/mobility-helper.h"
#include "ns3/olsr-helper.h"
#include "ns3/point-to-point-epc-helper.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/sixlowpan-helper.h"
#include "ns3/ssid.h"
#include "ns3/virtual-net-device.h"
#include "ns3/yans-wifi-helper.h"

#include <algorithm>
#include <memory>

using namespace ns3;

namespace nctest
{

namespace
{

void
PlaceInLine(const NodeContainer& nodes, double metresApart)
{
    MobilityHelper places;
    places.SetPositionAllocator("ns3::GridPositionAllocator",
                                "DeltaX",
                                DoubleValue(metresApart),
                                "GridWidth",
                                UintegerValue(100));
    places.Install(nodes);
}

void
AssignIpv4(const NetDeviceContainer& devices)
{
    Ipv4AddressHelper("10.1.0.0", "255.255.255.0").Assign(devices);
}

/** Point-to-point links: to a router, between all hosts, or from each host to the next. */
void
BuildLinks(const std::string& kind, const NodeContainer& hosts)
{
    InternetStackHelper().Install(hosts);
    PointToPointHelper wire;
    wire.SetDeviceAttribute("DataRate", StringValue("10Mbps"));
    wire.SetChannelAttribute("Delay", StringValue("2ms"));
    Ipv4AddressHelper addresses("10.1.0.0", "255.255.255.0");
    const auto link = [&](Ptr<Node> a, Ptr<Node> b) {
        addresses.Assign(wire.Install(a, b));
        addresses.NewNetwork();
    };
    const NodeContainer router(kind == "star" ? 1 : 0);
    InternetStackHelper().Install(router);
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        if (kind == "star")
        {
            link(hosts.Get(i), router.Get(0));
        }
        for (uint32_t j = 0; j < i; ++j)
        {
            if (kind == "full-mesh" || (kind == "wired-line" && j + 1 == i))
            {
                link(hosts.Get(i), hosts.Get(j));
            }
        }
    }
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();
}

void
BuildEthernet(const std::string& kind, const NodeContainer& hosts)
{
    InternetStackHelper().Install(hosts);
    CsmaHelper csma;
    csma.SetChannelAttribute("DataRate", StringValue("100Mbps"));
    if (kind == "ipv6")
    {
        Ipv6AddressHelper("2001:db8::", Ipv6Prefix(64)).Assign(csma.Install(hosts));
        return;
    }
    const auto loss = CreateObject<RateErrorModel>();
    loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
    loss->SetRate(0.002);
    loss->AssignStreams(900);
    csma.SetDeviceAttribute("ReceiveErrorModel", PointerValue(loss));
    AssignIpv4(csma.Install(hosts));
}

/** Each host has a cable to a switch, which has no IP stack. */
void
BuildSwitch(const NodeContainer& hosts)
{
    const auto box = CreateObject<Node>();
    NetDeviceContainer ends;
    NetDeviceContainer ports;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const NetDeviceContainer cable = CsmaHelper().Install(NodeContainer(hosts.Get(i), box));
        ends.Add(cable.Get(0));
        ports.Add(cable.Get(1));
    }
    BridgeHelper().Install(box, ports);
    InternetStackHelper().Install(hosts);
    AssignIpv4(ends);
}

/** Each host has a router. These form a line, on which they have only link-local addresses. */
void
BuildRipNg(const NodeContainer& hosts)
{
    const NodeContainer routers(hosts.GetN());
    InternetStackHelper stack;
    stack.Install(hosts);
    Ipv6ListRoutingHelper routing;
    routing.Add(RipNgHelper(), 0);
    routing.Add(Ipv6StaticRoutingHelper(), 5);
    stack.SetRoutingHelper(routing);
    stack.Install(routers);
    Ipv6AddressHelper addresses("2001:1::", Ipv6Prefix(64)); // ns-3 forwards nothing to 2001:db8::
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        Ipv6InterfaceContainer access =
            addresses.Assign(CsmaHelper().Install(NodeContainer(hosts.Get(i), routers.Get(i))));
        access.SetForwarding(1, true);
        access.SetDefaultRouteInAllNodes(1);
        addresses.NewNetwork();
        if (i > 0)
        {
            Ipv6InterfaceContainer trunk = addresses.AssignWithoutAddress(
                CsmaHelper().Install(NodeContainer(routers.Get(i - 1), routers.Get(i))));
            trunk.SetForwarding(0, true);
            trunk.SetForwarding(1, true);
        }
    }
}

/** Devices without a channel, a queue or an error model, which hand each frame to all others. */
void
BuildUnknownDevices(const NodeContainer& hosts)
{
    InternetStackHelper().Install(hosts);
    const auto devices = std::make_shared<std::vector<VirtualNetDevice*>>();
    NetDeviceContainer all;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const auto device = CreateObject<VirtualNetDevice>();
        device->SetAddress(Mac48Address::Allocate());
        device->SetSendCallback(VirtualNetDevice::SendCallback(
            [devices](Ptr<Packet> packet, const Address& from, const Address& to, uint16_t type) {
                for (VirtualNetDevice* other : *devices)
                {
                    Ipv4Header header;
                    packet->PeekHeader(header);
                    const Ptr<Node> node = other->GetNode();
                    if (node->GetObject<Ipv4>()->GetInterfaceForAddress(header.GetDestination()) >
                        0)
                    {
                        Simulator::ScheduleWithContext(node->GetId(), MilliSeconds(1), [=] {
                            other->Receive(packet->Copy(), type, from, to, NetDevice::PACKET_HOST);
                        });
                    }
                }
                return true;
            }));
        hosts.Get(i)->AddDevice(device);
        devices->push_back(PeekPointer(device));
        all.Add(device);
    }
    AssignIpv4(all);
}

/** Radios reach 51 m. */
void
BuildWifi(const std::string& kind, const NodeContainer& hosts)
{
    const auto is = [&kind](const char* part) { return kind.rfind(part, 0) == 0; };
    YansWifiPhyHelper phy;
    YansWifiChannelHelper channel = YansWifiChannelHelper::Default();
    if (is("fixed-rss"))
    {
        channel.AddPropagationLoss("ns3::FixedRssLossModel", "Rss", DoubleValue(-60));
    }
    phy.SetChannel(channel.Create());
    const bool hasDefaults = kind.find("-default") != std::string::npos;
    WifiHelper wifi;
    if (!hasDefaults)
    {
        wifi.SetStandard(WIFI_STANDARD_80211a);
        wifi.SetRemoteStationManager("ns3::ConstantRateWifiManager");
    }
    WifiMacHelper mac;
    mac.SetType("ns3::AdhocWifiMac");
    const NodeContainer accessPoint(is("wifi") ? 1 : 0);
    if (is("wifi"))
    {
        mac.SetType("ns3::ApWifiMac", "Ssid", SsidValue(Ssid("user")));
        wifi.Install(phy, mac, accessPoint);
        mac.SetType("ns3::StaWifiMac", "Ssid", SsidValue(Ssid("user")));
    }
    MeshHelper mesh = MeshHelper::Default();
    mesh.SetStackInstaller("ns3::Dot11sStack");
    mesh.SetMacType("RandomStart", TimeValue(Seconds(0.1)));
    const NetDeviceContainer devices =
        is("dot11s") ? mesh.Install(phy, hosts) : wifi.Install(phy, mac, hosts);
    PlaceInLine(NodeContainer(hosts, accessPoint),
                kind.find("-line") == std::string::npos ? 3 : 40);
    InternetStackHelper stack;
    if (is("aodv"))
    {
        stack.SetRoutingHelper(AodvHelper());
    }
    if (is("olsr"))
    {
        OlsrHelper olsr;
        if (!hasDefaults)
        {
            olsr.Set("HelloInterval", TimeValue(Seconds(0.25)));
            olsr.Set("TcInterval", TimeValue(Seconds(0.5)));
        }
        stack.SetRoutingHelper(olsr);
    }
    stack.Install(hosts);
    if (is("dsr"))
    {
        DsrHelper dsr;
        DsrMainHelper().Install(dsr, hosts);
    }
    AssignIpv4(devices);
}

void
BuildLteCell(const std::string& kind, const NodeContainer& hosts)
{
    const auto lte = CreateObject<LteHelper>();
    const auto core = CreateObject<PointToPointEpcHelper>();
    Simulator::ScheduleDestroy([lte, core] {}); // the network works as long as its helpers live
    lte->SetEpcHelper(core);
    if (kind != "lte-default")
    {
        lte->SetEnbDeviceAttribute("DlBandwidth", UintegerValue(6));
        lte->SetEnbDeviceAttribute("UlBandwidth", UintegerValue(15));
    }
    const NodeContainer mast(1);
    PlaceInLine(NodeContainer(mast, hosts), 30);
    const NetDeviceContainer cell = lte->InstallEnbDevice(mast);
    const NetDeviceContainer modems = lte->InstallUeDevice(hosts);
    InternetStackHelper().Install(hosts);
    core->AssignUeIpv4Address(modems);
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        Ipv4StaticRoutingHelper()
            .GetStaticRouting(hosts.Get(i)->GetObject<Ipv4>())
            ->SetDefaultRoute(core->GetUeDefaultGatewayAddress(), 1);
    }
    lte->Attach(modems, cell.Get(0));
}

/** Radios reach about 100 m. */
void
BuildSixLowPan(const std::string& kind, const NodeContainer& hosts)
{
    PlaceInLine(hosts, kind == "lowpan" ? 3 : 80);
    InternetStackHelper stack;
    stack.SetIpv4StackInstall(false);
    stack.Install(hosts);
    const auto wpan = std::make_shared<LrWpanHelper>();
    Simulator::ScheduleDestroy([wpan] {}); // it disposes of the channel
    const NetDeviceContainer radios = wpan->Install(hosts);
    wpan->AssociateToPan(radios, 1);
    SixLowPanHelper adaptation;
    adaptation.SetDeviceAttribute("UseMeshUnder", BooleanValue(kind != "lowpan"));
    Ipv6AddressHelper("2001:db8::", Ipv6Prefix(64)).Assign(adaptation.Install(radios));
}

} // namespace

const std::vector<std::string>&
UserNetworks()
{
    static const std::vector<std::string> kinds{"star",
                                                "csma",
                                                "full-mesh",
                                                "wifi",
                                                "adhoc",
                                                "aodv",
                                                "olsr",
                                                "dot11s",
                                                "lte",
                                                "ipv6",
                                                "lowpan",
                                                "unknown"};
    return kinds;
}

const std::vector<std::string>&
UserLines()
{
    static const std::vector<std::string> kinds{"wired-line",
                                                "aodv-line",
                                                "olsr-line",
                                                "dot11s-line",
                                                "lowpan-line"};
    return kinds;
}

NodeContainer
BuildUserNetwork(const std::string& kind, uint32_t count)
{
    // So that the ids of nodes are not those of hosts. DSR needs an address on each node.
    const NodeContainer others(kind.rfind("dsr", 0) == 0 ? 0 : 3);
    NodeContainer hosts(count);
    if (kind == "star" || kind == "full-mesh" || kind == "wired-line")
    {
        BuildLinks(kind, hosts);
    }
    else if (kind == "csma" || kind == "ipv6")
    {
        BuildEthernet(kind, hosts);
    }
    else if (kind == "unknown")
    {
        BuildUnknownDevices(hosts);
    }
    else if (kind == "switch")
    {
        BuildSwitch(hosts);
    }
    else if (kind == "ripng")
    {
        BuildRipNg(hosts);
    }
    else if (kind.rfind("lte", 0) == 0)
    {
        BuildLteCell(kind, hosts);
    }
    else if (kind.rfind("lowpan", 0) == 0)
    {
        BuildSixLowPan(kind, hosts);
    }
    else
    {
        BuildWifi(kind, hosts);
    }
    return hosts;
}

std::string
TestNameOf(std::string kind)
{
    std::replace(kind.begin(), kind.end(), '-', '_');
    return kind;
}

} // namespace nctest
