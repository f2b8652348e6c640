#include "network-captures.h"

#include "atomic-file.h"

#include "ns3/csma-helper.h"
#include "ns3/csma-net-device.h"
#include "ns3/ethernet-header.h"
#include "ns3/ethernet-link-channel.h"
#include "ns3/host-network.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/trace-helper.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-phy-state-helper.h"
#include "ns3/wifi-phy.h"
#include "ns3/yans-wifi-helper.h"
#endif

#include <filesystem>
#include <stdexcept>
#include <system_error>

namespace ns3
{

namespace
{

void
WritePcapFrame(Ptr<PcapFileWrapper> file,
               Ptr<const NetDevice> host,
               Ptr<const Packet> frame,
               Ptr<const NetDevice> seenAt)
{
    if (seenAt == host)
    {
        file->Write(Simulator::Now(), frame);
    }
}

void
PrintFrame(Ptr<OutputStreamWrapper> file,
           Ptr<const NetDevice> host,
           Ptr<const Packet> frame,
           Ptr<const NetDevice> seenAt)
{
    if (seenAt == host)
    {
        EthernetHeader header(false);
        frame->PeekHeader(header);
        const bool isSender = header.GetSource() == host->GetAddress();
        *file->GetStream() << (isSender ? "t " : "r ") << Simulator::Now().GetSeconds() << ' '
                           << *frame << std::endl;
    }
}

/** Calls `capture(device, name)` for every device of every host, name as server-1-0. */
template <typename Capture>
void
ForEachDevice(const ConsensusTopology& topology, Capture capture)
{
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        const NetDeviceContainer devices = topology.DevicesOf(host);
        for (uint32_t i = 0; i < devices.GetN(); ++i)
        {
            capture(devices.Get(i), topology.HostName(host) + "-" + std::to_string(i));
        }
    }
}

/** Calls `write(packet, isSent)` for the packets of one version of IP on a device. */
template <typename Ip, typename Write>
void
WatchIp(Ptr<NetDevice> device, Write write)
{
    const auto ip = device->GetNode()->GetObject<Ip>();
    const int32_t own = ip ? ip->GetInterfaceForDevice(device) : -1;
    const HostNetwork* host = PeekPointer(device->GetNode()->GetObject<HostNetwork>());
    for (const bool isSent : {true, false})
    {
        const auto watch = [=](Ptr<const Packet> packet, Ptr<Ip>, uint32_t interface) {
            if (static_cast<int32_t>(interface) == own && !host->IsDown())
            {
                write(packet, isSent);
            }
        };
        if (own >= 0)
        {
            ip->TraceConnectWithoutContext(
                isSent ? "Tx" : "Rx",
                Callback<void, Ptr<const Packet>, Ptr<Ip>, uint32_t>(watch));
        }
    }
}

/** For devices that ns-3 has no captures of. Its helper for IP completes files only at exit. */
template <typename Write>
void
WatchIpPackets(Ptr<NetDevice> device, Write write)
{
    WatchIp<Ipv4>(device, write);
    WatchIp<Ipv6>(device, write);
}

void
CapturePcap(Ptr<NetDevice> device, const std::string& file)
{
    if (Ptr<EthernetLinkChannel> link = DynamicCast<EthernetLinkChannel>(device->GetChannel()))
    {
        Ptr<PcapFileWrapper> pcap =
            PcapHelper().CreateFile(file, std::ios::out, PcapHelper::DLT_EN10MB);
        link->TraceConnectWithoutContext(
            "Frame",
            MakeBoundCallback(&WritePcapFrame, pcap, Ptr<const NetDevice>(device)));
    }
    else if (DynamicCast<PointToPointNetDevice>(device))
    {
        PointToPointHelper().EnablePcap(file, device, false, true);
    }
    else if (DynamicCast<CsmaNetDevice>(device))
    {
        CsmaHelper().EnablePcap(file, device, false, true);
    }
#ifdef NC_HAVE_WIFI
    else if (DynamicCast<WifiNetDevice>(device))
    {
        YansWifiPhyHelper().EnablePcap(file, device, false, true);
    }
#endif
    else
    {
        const auto pcap = PcapHelper().CreateFile(file, std::ios::out, PcapHelper::DLT_RAW);
        WatchIpPackets(device, [pcap](Ptr<const Packet> packet, bool) {
            pcap->Write(Simulator::Now(), packet);
        });
    }
}

bool
HasErrorModel(Ptr<Object> receiver, const char* attribute = "ReceiveErrorModel")
{
    PointerValue model;
    return receiver->GetAttributeFailSafe(attribute, model) && model.GetObject();
}

/** Of ns-3's helpers, only that of point-to-point links prints what an error model drops. */
template <typename... Details>
void
PrintDrops(Ptr<Object> source, const char* trace, Ptr<OutputStreamWrapper> file)
{
    const auto print = [file](Ptr<const Packet> packet, Details...) {
        AsciiTraceHelper::DefaultDropSinkWithoutContext(file, packet);
    };
    source->TraceConnectWithoutContext(trace, Callback<void, Ptr<const Packet>, Details...>(print));
}

void
PrintAscii(Ptr<NetDevice> device, const std::string& file)
{
    if (Ptr<EthernetLinkChannel> link = DynamicCast<EthernetLinkChannel>(device->GetChannel()))
    {
        Packet::EnablePrinting();
        Ptr<OutputStreamWrapper> stream = AsciiTraceHelper().CreateFileStream(file);
        link->TraceConnectWithoutContext(
            "Frame",
            MakeBoundCallback(&PrintFrame, stream, Ptr<const NetDevice>(device)));
        if (HasErrorModel(device))
        {
            PrintDrops(device, "PhyRxDrop", stream);
        }
    }
    else if (DynamicCast<PointToPointNetDevice>(device))
    {
        PointToPointHelper().EnableAscii(file, device, true);
    }
    else if (DynamicCast<CsmaNetDevice>(device) && HasErrorModel(device))
    {
        const auto stream = AsciiTraceHelper().CreateFileStream(file);
        CsmaHelper().EnableAscii(stream, device);
        PrintDrops(device, "PhyRxDrop", stream);
    }
    else if (DynamicCast<CsmaNetDevice>(device))
    {
        CsmaHelper().EnableAscii(file, device, true);
    }
#ifdef NC_HAVE_WIFI
    else if (const auto radio = DynamicCast<WifiNetDevice>(device);
             radio && HasErrorModel(radio->GetPhy(), "PostReceptionErrorModel"))
    {
        const auto stream = AsciiTraceHelper().CreateFileStream(file);
        YansWifiPhyHelper().EnableAscii(stream, device);
        PrintDrops<double>(radio->GetPhy()->GetState(), "RxError", stream);
    }
    else if (DynamicCast<WifiNetDevice>(device))
    {
        YansWifiPhyHelper().EnableAscii(file, device, true);
    }
#endif
    else
    {
        Packet::EnablePrinting();
        const auto stream = AsciiTraceHelper().CreateFileStream(file);
        WatchIpPackets(device, [stream](Ptr<const Packet> packet, bool isSent) {
            *stream->GetStream() << (isSent ? "t " : "r ") << Simulator::Now().GetSeconds() << ' '
                                 << *packet << std::endl;
        });
    }
}

} // namespace

void
RequireSpace(const std::string& folder)
{
    constexpr std::size_t BYTES = 1 << 20; // more than ns-3 holds back of all captures
    AtomicFile probe(folder + "/space");
    probe.Stream() << std::string(BYTES, '\0') << std::flush;
    if (!probe.Stream())
    {
        throw std::runtime_error("cannot write captures to " + folder + ": the disk is full");
    }
}

NetworkCaptures::NetworkCaptures(std::string folder)
    : m_folder(std::move(folder))
{
}

NetworkCaptures::~NetworkCaptures() = default;

void
NetworkCaptures::EnablePcap(const ConsensusTopology& topology)
{
    const std::string folder = SubFolder("pcap");
    ForEachDevice(topology, [&](Ptr<NetDevice> device, const std::string& name) {
        CapturePcap(device, folder + "/" + name + ".pcap");
    });
}

void
NetworkCaptures::EnableAscii(const ConsensusTopology& topology)
{
    const std::string folder = SubFolder("ascii");
    ForEachDevice(topology, [&](Ptr<NetDevice> device, const std::string& name) {
        PrintAscii(device, folder + "/" + name + ".tr");
    });
}

void
NetworkCaptures::EnableFlowMonitor(const ConsensusTopology& topology)
{
    m_flowMonitorHelper = std::make_unique<FlowMonitorHelper>();
    for (uint32_t id = 1; id <= topology.HostCount(); ++id)
    {
        m_flowMonitor = m_flowMonitorHelper->Install(topology.Host(id));
    }
}

void
NetworkCaptures::WriteFlowMonitor()
{
    if (m_flowMonitor)
    {
        m_flowMonitor->CheckForLostPackets();
        AtomicFile file(SubFolder(".") + "/flowmon.xml");
        file.Stream() << "<?xml version=\"1.0\" ?>\n";
        m_flowMonitor->SerializeToXmlStream(file.Stream(), 0, false, false);
        file.Commit();
    }
}

Ptr<FlowMonitor>
NetworkCaptures::GetFlowMonitor() const
{
    return m_flowMonitor;
}

std::string
NetworkCaptures::SubFolder(const std::string& name) const
{
    const std::filesystem::path folder = std::filesystem::path(m_folder) / name;
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error && !std::filesystem::is_directory(folder))
    {
        throw std::runtime_error("cannot make the folder " + folder.string() + ": " +
                                 error.message());
    }
    return folder.lexically_normal().string();
}

} // namespace ns3
