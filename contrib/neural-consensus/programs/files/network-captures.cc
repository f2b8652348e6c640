#include "network-captures.h"

#include "atomic-file.h"
#include "cluster-flow-probe.h"
#include "ip-packets.h"
#include "text-traces.h"

#include "ns3/csma-helper.h"
#include "ns3/csma-net-device.h"
#include "ns3/ethernet-link-channel.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/simulator.h"
#include "ns3/trace-helper.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-net-device.h"
#include "ns3/yans-wifi-helper.h"
#endif

#include <filesystem>
#include <stdexcept>
#include <system_error>

namespace ns3
{

namespace
{

// Link types of pcap. ns-3's names for them differ between its versions.
constexpr auto LINK_ETHERNET = static_cast<PcapHelper::DataLinkType>(1);
constexpr auto LINK_RAW_IP = static_cast<PcapHelper::DataLinkType>(101);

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
CapturePcap(Ptr<NetDevice> device, const std::string& file)
{
    if (Ptr<EthernetLinkChannel> link = DynamicCast<EthernetLinkChannel>(device->GetChannel()))
    {
        Ptr<PcapFileWrapper> pcap = PcapHelper().CreateFile(file, std::ios::out, LINK_ETHERNET);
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
        const auto pcap = PcapHelper().CreateFile(file, std::ios::out, LINK_RAW_IP);
        WatchIpPackets(device, [pcap](Ptr<const Packet> packet, bool) {
            pcap->Write(Simulator::Now(), packet);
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
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        const NetDeviceContainer devices = topology.DevicesOf(host);
        for (uint32_t i = 0; i < devices.GetN(); ++i)
        {
            CapturePcap(devices.Get(i),
                        folder + "/" + topology.HostName(host) + "-" + std::to_string(i) + ".pcap");
        }
    }
}

void
NetworkCaptures::EnableAscii(const ConsensusTopology& topology)
{
    EnableTextTraces(topology, SubFolder("ascii"));
}

void
NetworkCaptures::EnableFlowMonitor(const ConsensusTopology& topology)
{
    m_flows = ClusterFlowProbe::Install(topology);
}

void
NetworkCaptures::WriteFlowMonitor()
{
    if (m_flows)
    {
        m_flows->CountOverdue();
        AtomicFile file(SubFolder(".") + "/flowmon.xml");
        file.Stream() << "<?xml version=\"1.0\" ?>\n";
        m_flows->GetMonitor()->SerializeToXmlStream(file.Stream(), 0, false, false);
        file.Commit();
    }
}

Ptr<FlowMonitor>
NetworkCaptures::GetFlowMonitor() const
{
    return m_flows ? m_flows->GetMonitor() : nullptr;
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
