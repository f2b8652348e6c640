// SPDX-License-Identifier: MIT
// ns-3's helpers for devices open their files themselves, and print only some kinds of drops. So
// the same lines are printed here, into files that all drops can reach.
#include "text-traces.h"

#include "ip-packets.h"
#include "model/codec/format.h"
#include "model/environment/net/radio-links.h"
#include "packet-drops.h"

#include "ns3/csma-net-device.h"
#include "ns3/ethernet-header.h"
#include "ns3/ethernet-link-channel.h"
#include "ns3/flow-id-tag.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv6-l3-protocol.h"
#include "ns3/node-list.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-mac-trailer.h"
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-phy-state-helper.h"
#include "ns3/wifi-phy.h"
#endif

#include <map>
#include <memory>
#include <set>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Gives the bytes that a host sends a tag, which stays with them in fragments and frames. */
template <typename Protocol, typename IpHeader>
void
MarkPacketsOf(Ptr<Node> host)
{
    if (const auto ip = host->GetObject<Protocol>())
    {
        ip->TraceConnectWithoutContext(
            "SendOutgoing",
            Callback<void, const IpHeader&, Ptr<const Packet>, uint32_t>(
                [](const IpHeader&, Ptr<const Packet> payload, uint32_t) {
                    payload->AddByteTag(FlowIdTag());
                }));
    }
}

/** FlowMonitor counts neither ARP nor the traffic of other nodes as lost. */
bool
IsOfHost(const Packet& packet)
{
    FlowIdTag tag;
    return packet.FindFirstMatchingByteTag(tag);
}

using TraceFile = std::shared_ptr<std::ostream>;

/** @return the stream, after the event's letter and the time */
std::ostream&
BeginLine(const TraceFile& file, char event)
{
    return *file << event << ' ' << Simulator::Now().GetSeconds() << ' ';
}

/** Prints a line for each packet of a trace source, whose further arguments are `Details`. */
template <typename... Details>
void
PrintEach(Ptr<Object> object, const char* source, char event, const TraceFile& file)
{
    const auto print = [file, event](Ptr<const Packet> packet, Details...) {
        BeginLine(file, event) << *packet << std::endl;
    };
    object->TraceConnectWithoutContext(source,
                                       Callback<void, Ptr<const Packet>, Details...>(print));
}

void
PrintEthernetLink(Ptr<EthernetLinkChannel> link, const NetDevice* device, const TraceFile& file)
{
    const auto print = [device, file](Ptr<const Packet> frame, Ptr<const NetDevice> seenAt) {
        if (PeekPointer(seenAt) == device)
        {
            EthernetHeader header(false);
            frame->PeekHeader(header);
            BeginLine(file, header.GetSource() == device->GetAddress() ? 't' : 'r')
                << *frame << std::endl;
        }
    };
    link->TraceConnectWithoutContext(
        "Frame",
        Callback<void, Ptr<const Packet>, Ptr<const NetDevice>>(print));
}

void
PrintQueuedDevice(Ptr<NetDevice> device, const TraceFile& file)
{
    PointerValue queue;
    device->GetAttribute("TxQueue", queue);
    PrintEach(queue.GetObject(), "Enqueue", '+', file);
    PrintEach(queue.GetObject(), "Dequeue", '-', file);
    PrintEach(device, "MacRx", 'r', file);
}

#ifdef NC_HAVE_WIFI
void
PrintWifi(Ptr<WifiNetDevice> device, const TraceFile& file)
{
    const auto print = [file](char event, const WifiMode& mode, Ptr<const Packet> frame) {
        const Ptr<Packet> body = frame->Copy();
        WifiMacTrailer checksum;
        body->RemoveTrailer(checksum);
        BeginLine(file, event) << mode << ' ' << *body << ' ' << checksum << std::endl;
    };
    for (uint8_t link = 0; link < device->GetNPhys(); ++link)
    {
        const Ptr<WifiPhy> phy = device->GetPhy(link);
        phy->GetState()->TraceConnectWithoutContext(
            "Tx",
            Callback<void, Ptr<const Packet>, WifiMode, WifiPreamble, uint8_t>(
                [print](Ptr<const Packet> frame, WifiMode mode, WifiPreamble, uint8_t) {
                    print('t', mode, frame);
                }));
        phy->GetState()->TraceConnectWithoutContext(
            "RxOk",
            Callback<void, Ptr<const Packet>, double, WifiMode, WifiPreamble>(
                [print](Ptr<const Packet> frame, double, WifiMode mode, WifiPreamble) {
                    print('r', mode, frame);
                }));
        // Wi-Fi repeats what an error model drops, which would otherwise leave no trace.
        if (PointerValue model;
            phy->GetAttributeFailSafe("PostReceptionErrorModel", model) && model.GetObject())
        {
            PrintEach<double>(phy->GetState(), "RxError", 'd', file);
        }
    }
}
#endif

void
PrintDevice(Ptr<NetDevice> device, const TraceFile& file)
{
    if (const auto link = DynamicCast<EthernetLinkChannel>(ChannelOf(device)))
    {
        PrintEthernetLink(link, PeekPointer(device), file);
    }
    else if (DynamicCast<PointToPointNetDevice>(device) || DynamicCast<CsmaNetDevice>(device))
    {
        PrintQueuedDevice(device, file);
    }
#ifdef NC_HAVE_WIFI
    else if (const auto wifi = DynamicCast<WifiNetDevice>(device))
    {
        PrintWifi(wifi, file);
    }
#endif
    else
    {
        WatchIpPackets(device, [file](Ptr<const Packet> packet, bool isSent) {
            BeginLine(file, isSent ? 't' : 'r') << *packet << std::endl;
        });
    }
}

void
PrintHost(const ConsensusTopology& topology,
          uint32_t host,
          const std::string& folder,
          CaptureFiles& traces)
{
    const NetDeviceContainer devices = topology.DevicesOf(host);
    std::map<const NetDevice*, TraceFile> files;
    for (uint32_t i = 0; i < devices.GetN(); ++i)
    {
        const std::string name = Format("{}-{}.tr", topology.HostName(host), i);
        const TraceFile file = traces.OpenText(folder + "/" + name);
        PrintDevice(devices.Get(i), file);
        files[PeekPointer(devices.Get(i))] = file;
        files.emplace(nullptr, file); // the first one also has the drops without a device
    }
    WatchDrops(topology.Host(host), [files](const PacketDrop& drop) {
        const auto own = files.find(PeekPointer(drop.device));
        if (!files.empty() && IsOfHost(*drop.packet))
        {
            BeginLine(own != files.end() ? own->second : files.at(nullptr), 'd')
                << *drop.packet << std::endl;
        }
    });
}

} // namespace

void
PrepareTextTraces()
{
    if (!Simulator::Now().IsZero() && !Packet(1).BeginItem().HasNext())
    {
        throw std::invalid_argument("text traces cannot print the packets that are under way: "
                                    "expected Packet::EnablePrinting() before Simulator::Run()");
    }
    Packet::EnablePrinting();
}

void
EnableTextTraces(const ConsensusTopology& topology,
                 const std::string& folder,
                 const std::shared_ptr<CaptureFiles>& files)
{
    PrepareTextTraces();
    std::set<Ptr<Node>> hosts;
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        PrintHost(topology, host, folder, *files);
        MarkPacketsOf<Ipv4L3Protocol, Ipv4Header>(topology.Host(host));
        MarkPacketsOf<Ipv6L3Protocol, Ipv6Header>(topology.Host(host));
        hosts.insert(topology.Host(host));
    }
    const auto file = std::make_shared<TraceFile>();
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        if (hosts.contains(*node))
        {
            continue;
        }
        WatchDrops(*node, [file, files, folder, id = (*node)->GetId()](const PacketDrop& drop) {
            if (!IsOfHost(*drop.packet))
            {
                return;
            }
            if (!*file)
            {
                *file = files->OpenText(folder + "/network.tr");
            }
            BeginLine(*file, 'd') << "/NodeList/" << id << ' ' << *drop.packet << std::endl;
        });
    }
}

} // namespace ns3
