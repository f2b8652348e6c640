#include "network-captures.h"

#include "atomic-file.h"
#include "cluster-flow-probe.h"
#include "ip-packets.h"
#include "model/codec/format.h"
#include "model/environment/net/radio-links.h"
#include "text-traces.h"

#include "ns3/csma-net-device.h"
#include "ns3/ethernet-link-channel.h"
#include "ns3/point-to-point-net-device.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-phy.h"
#endif

#include <filesystem>
#include <stdexcept>
#include <system_error>

namespace ns3
{

namespace
{

// Link types of pcap. ns-3's names for them differ between its versions.
constexpr uint32_t LINK_ETHERNET = 1;
constexpr uint32_t LINK_PPP = 9;
constexpr uint32_t LINK_RAW_IP = 101;

/** Captures each packet of a trace source, whose further arguments are `Details`. */
template <typename... Details>
void
CaptureEach(Ptr<Object> object, const char* source, const CaptureFiles::Capture& capture)
{
    const auto write = [capture](Ptr<const Packet> packet, Details...) { capture(packet); };
    object->TraceConnectWithoutContext(source,
                                       Callback<void, Ptr<const Packet>, Details...>(write));
}

#ifdef NC_HAVE_WIFI
/** A device with several links gets a file for each. */
void
CaptureWifi(Ptr<WifiNetDevice> device, const std::string& stem, CaptureFiles& files)
{
    constexpr uint32_t LINK_IEEE802_11 = 105;
    for (uint8_t link = 0; link < device->GetNPhys(); ++link)
    {
        const std::string suffix = device->GetNPhys() > 1 ? "-" + std::to_string(link) : "";
        const auto capture = files.OpenCapture(stem + suffix + ".pcap", LINK_IEEE802_11);
        const Ptr<WifiPhy> phy = device->GetPhy(link);
        CaptureEach<uint16_t, WifiTxVector, MpduInfo, uint16_t>(phy, "MonitorSnifferTx", capture);
        CaptureEach<uint16_t, WifiTxVector, MpduInfo, SignalNoiseDbm, uint16_t>(phy,
                                                                                "MonitorSnifferRx",
                                                                                capture);
    }
}
#endif

/** ns-3's helpers would capture the same, but they don't tell when a write fails. */
void
CapturePcap(Ptr<NetDevice> device, const std::string& stem, CaptureFiles& files)
{
    const std::string file = stem + ".pcap";
    if (const auto link = DynamicCast<EthernetLinkChannel>(ChannelOf(device)))
    {
        const auto write = [capture = files.OpenCapture(file, LINK_ETHERNET),
                            host = PeekPointer(device)](Ptr<const Packet> frame,
                                                        Ptr<const NetDevice> seenAt) {
            if (PeekPointer(seenAt) == host)
            {
                capture(frame);
            }
        };
        link->TraceConnectWithoutContext(
            "Frame",
            Callback<void, Ptr<const Packet>, Ptr<const NetDevice>>(write));
    }
    else if (DynamicCast<PointToPointNetDevice>(device))
    {
        CaptureEach(device, "PromiscSniffer", files.OpenCapture(file, LINK_PPP));
    }
    else if (DynamicCast<CsmaNetDevice>(device))
    {
        CaptureEach(device, "Sniffer", files.OpenCapture(file, LINK_ETHERNET));
    }
#ifdef NC_HAVE_WIFI
    else if (const auto wifi = DynamicCast<WifiNetDevice>(device))
    {
        CaptureWifi(wifi, stem, files);
    }
#endif
    else
    {
        WatchIpPackets(device,
                       [capture = files.OpenCapture(file, LINK_RAW_IP)](Ptr<const Packet> packet,
                                                                        bool) { capture(packet); });
    }
}

} // namespace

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
                        Format("{}/{}-{}", folder, topology.HostName(host), i),
                        *m_files);
        }
    }
}

void
NetworkCaptures::EnableAscii(const ConsensusTopology& topology)
{
    EnableTextTraces(topology, SubFolder("ascii"), m_files);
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

void
NetworkCaptures::Close()
{
    m_files->Close();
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
