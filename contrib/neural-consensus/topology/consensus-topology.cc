#include "consensus-topology.h"

#include "consensus-topology-builder.h"
#include "model/codec/format.h"
#include "registered-topologies.h"
#include "topology-file.h"

#include "ns3/abort.h"
#include "ns3/csma-helper.h"
#include "ns3/host-network.h"
#include "ns3/internet-stack-helper.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-helper.h"
#endif

#include <algorithm>
#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Addresses have room for this many in every family. */
constexpr uint32_t MAX_HOSTS = 250;
/** Far fewer than the sender has ports. */
constexpr uint32_t MAX_TCP_FLOWS = 1000;

struct Family
{
    std::string name;
    void (*build)(ConsensusTopologyBuilder&);
    bool hasRate;           ///< whether the link rate is for the user to choose
    bool hasDelay;          ///< whether the link delay is
    bool hasLoad;           ///< whether others' traffic is
    TopologyRange jitterMs; ///< standard deviation
    TopologyRange loss;
    TopologyRange burstLoss;
    bool needsIp{false}; ///< whether it has a shared medium, or traffic of others
};

constexpr TopologyRange NONE{0, 0, 0};

/**
 * A new topology needs:
 *
 * - A function Build...(), declared in consensus-topology-builder.h.
 * - A line here, with `needsIp` unless each link joins two devices and each pair of hosts has one
 *   path.
 * - Its name in TOPOLOGY_HELP of topology-value.h.
 *
 * Captures of a new type of device hold IP packets, unless network-captures.cc and text-traces.cc
 * know it. packet-drops.cc finds its drops for the text traces and FlowMonitor.
 */
const std::vector<Family>&
Families()
{
    static const std::vector<Family> families{
        {"lan", &BuildLan, true, true, false, {0, 0, 0.05}, {0, 0, 2e-5}, NONE},
        {"star", &BuildStar, true, true, false, {0, 0, 0.2}, {0, 0, 1e-4}, NONE},
        {"mesh", &BuildMesh, true, true, false, {0, 0, 0.2}, {0, 0, 1e-4}, NONE},
        {"dumbbell", &BuildDumbbell, true, true, true, {0, 0, 1}, {0, 0, 1e-3}, {0, 0, 0.002}},
        {"wan", &BuildWan, true, false, false, {0, 0.1, 1}, NONE, {0, 0.001, 0.005}},
        {"multi-az", &BuildMultiAz, true, false, false, {0.015, 0.01, 0.03}, {0, 0, 2e-5}, NONE},
        {"internet", &BuildInternet, true, false, false, NONE, {0, 0, 0.002}, NONE},
        {"starlink", &BuildStarlink, true, false, false, NONE, {0, 0, 0.002}, NONE},
        {"lte", &BuildLte, true, false, false, {4, 2, 6}, {0, 0, 1e-3}, NONE},
        {"lte-driving", &BuildLteDriving, true, false, false, {4, 2, 6}, {0, 0, 1e-3}, NONE},
        {"anything", &BuildAnything, true, false, false, NONE, NONE, NONE},
        {"shifting", &BuildShifting, true, false, false, NONE, NONE, NONE},
        {"leaf-spine", &BuildLeafSpine, true, true, true, NONE, {0, 0, 1e-5}, NONE, true},
#ifdef NC_HAVE_WIFI
        {"wifi", &BuildWifi, false, false, true, NONE, NONE, NONE, true},
#endif
        {"csma", &BuildCsma, true, true, true, {0, 0, 0.05}, {0, 0, 2e-5}, NONE, true},
    };
    return families;
}

const Family&
FindFamily(const std::string& name)
{
    static const Family file{"file", &BuildFromFile, true, false, false, NONE, NONE, NONE};
    if (IsTopologyFile(name))
    {
        return file;
    }
    const auto& families = Families();
    const std::string own = name.starts_with("wan:") ? "wan" : name; // with regions behind
    const auto found =
        std::ranges::find_if(families, [&](const Family& family) { return family.name == own; });
    if (found == families.end())
    {
        std::string known;
        for (const auto& family : families)
        {
            known += (known.empty() ? "" : ", ") + family.name;
        }
        throw std::invalid_argument("unknown topology '" + name + "', expected one of " + known);
    }
    return *found;
}

void
Check(const TopologyOptions& options, const Family& family)
{
    const auto reject = [&](const std::string& what) {
        throw std::invalid_argument("topology " + options.name + ": " + what);
    };
    if (options.servers < 1)
    {
        reject("0 servers, expected at least 1");
    }
    const uint64_t hosts = uint64_t{options.servers} + options.clients;
    if (hosts > MAX_HOSTS)
    {
        reject(Format("{} servers and clients, expected at most {}", hosts, MAX_HOSTS));
    }
    if (options.linkRate && !family.hasRate)
    {
        reject("link rate given, but the standard sets it");
    }
    if (options.linkRate && options.linkRate->GetBitRate() == 0)
    {
        reject("link rate is 0 bit/s, expected more");
    }
    if (options.linkDelay && !family.hasDelay)
    {
        reject("link delay given, but the family's own delays hold");
    }
    if (options.linkDelay && options.linkDelay->IsStrictlyNegative())
    {
        reject(
            Format("link delay is {:g} s, expected at least 0 s", options.linkDelay->GetSeconds()));
    }
    const bool hasRadios = family.name == "starlink" || family.name.starts_with("lte") ||
                           options.name.starts_with("radios:");
    if (options.radios && (!hasRadios || *options.radios > options.servers))
    {
        reject(std::to_string(*options.radios) +
               " radios, expected at most one for each server, in lte, lte-driving or starlink");
    }
    if (options.distanceMetres && family.name != "wifi")
    {
        reject("distance given, but only the stations of wifi have positions");
    }
    if (options.distanceMetres && !(*options.distanceMetres > 0.0))
    {
        reject(Format("distance is {:g} m, expected more than 0", *options.distanceMetres));
    }
    if (options.backgroundLoad && !family.hasLoad)
    {
        reject("background load given, but the family has no traffic of others");
    }
    if (options.backgroundLoad &&
        !(*options.backgroundLoad >= 0.0 && *options.backgroundLoad <= 1.0))
    {
        reject(
            Format("background load is {}, expected a share from 0 to 1", *options.backgroundLoad));
    }
    if ((options.tcpFlows || options.queueDisc) && family.name != "dumbbell")
    {
        reject(std::string(options.tcpFlows ? "TCP flows" : "queue disc") +
               " given, but only dumbbell has a bottleneck");
    }
    if (options.tcpFlows && !(*options.tcpFlows >= 0.0 && *options.tcpFlows <= MAX_TCP_FLOWS))
    {
        reject(Format("{} TCP flows, expected 0 to {}", *options.tcpFlows, MAX_TCP_FLOWS));
    }
    const bool isDirect = options.stack == TopologyOptions::Stack::DIRECT;
    if (isDirect && options.queueDisc)
    {
        reject("the direct stack has no queue discs, expected ip");
    }
    if (isDirect && (family.needsIp || options.tcpFlows.value_or(0) > 0 ||
                     options.backgroundLoad.value_or(0) > 0))
    {
        reject("the direct stack has no shared media and no traffic of others, expected ip");
    }
    options.impairment.Validate();
}

} // namespace

ConsensusTopology
BuildTopology(const TopologyOptions& options)
{
    if (IsRegisteredTopology(options.name))
    {
        ConsensusTopology topology = BuildRegisteredTopology(options);
        topology.m_name = options.name;
        if (topology.IsAdopted())
        {
            topology.NoteImpairment(options.impairment);
        }
        return topology;
    }
    const Family& family = FindFamily(options.name);
    Check(options, family);
    ConsensusTopologyBuilder builder(options);
    builder.DrawImpairment(family.jitterMs, family.loss, family.burstLoss);
    family.build(builder);
    return builder.Finish();
}

bool
HasDirectStack(const std::string& name)
{
    return !IsRegisteredTopology(name) && !FindFamily(name).needsIp;
}

const std::vector<std::string>&
TopologyNames()
{
    static const std::vector<std::string> names = [] {
        std::vector<std::string> all;
        for (const auto& family : Families())
        {
            all.push_back(family.name);
        }
        return all;
    }();
    return names;
}

void
ConsensusTopology::NoteImpairment(const NetemParameters& impairment)
{
    // A log-normal delay with a mean equal to its deviation exceeds five deviations once in 100.
    m_pathLatency += impairment.delay + 5 * impairment.jitter;
    m_usualLatency += impairment.delay + 5 * impairment.jitter;
    m_jitter =
        Max(m_jitter, Seconds(std::hypot(m_jitter.GetSeconds(), impairment.jitter.GetSeconds())));
    const double impaired = std::min(1.0, impairment.loss + impairment.burstLoss.meanLoss);
    m_loss = impaired + (1.0 - impaired) * m_loss;
}

const NodeContainer&
ConsensusTopology::Servers() const
{
    return m_servers;
}

const NodeContainer&
ConsensusTopology::Clients() const
{
    return m_clients;
}

const NodeContainer&
ConsensusTopology::Infrastructure() const
{
    return m_infrastructure;
}

uint32_t
ConsensusTopology::HostCount() const
{
    return m_hosts.GetN();
}

Ptr<Node>
ConsensusTopology::Host(uint32_t id) const
{
    NS_ABORT_MSG_IF(id == 0 || id > HostCount(), "There is no host " << id);
    return m_hosts.Get(id - 1);
}

NetDeviceContainer
ConsensusTopology::DevicesOf(uint32_t id) const
{
    return m_devices.at(id - 1);
}

std::string
ConsensusTopology::HostName(uint32_t id) const
{
    NS_ABORT_MSG_IF(id == 0 || id > HostCount(), "There is no host " << id);
    return (id <= m_servers.GetN() ? "server-" : "client-") + std::to_string(id);
}

std::string
ConsensusTopology::HostLabel(uint32_t id) const
{
    return m_labels.at(id - 1);
}

const std::string&
ConsensusTopology::Name() const
{
    return m_name;
}

Time
ConsensusTopology::WarmUp() const
{
    return m_warmUp;
}

Time
ConsensusTopology::PathLatency() const
{
    return m_pathLatency;
}

Time
ConsensusTopology::UsualLatency() const
{
    return m_usualLatency;
}

Time
ConsensusTopology::Jitter() const
{
    return m_jitter;
}

double
ConsensusTopology::Loss() const
{
    return m_loss;
}

const std::vector<std::pair<std::string, double>>&
ConsensusTopology::Parameters() const
{
    return m_parameters;
}

Time
ConsensusTopology::Repetition() const
{
    return m_repetition;
}

const std::vector<std::string>&
ConsensusTopology::Gaps() const
{
    return m_gaps;
}

int64_t
ConsensusTopology::AssignStreams(int64_t stream)
{
    int64_t next = stream;
    NodeContainer nodes(m_servers, m_clients, m_infrastructure);
    NetDeviceContainer devices(m_otherDevices);
    for (const auto& hostDevices : m_devices)
    {
        devices.Add(hostDevices);
    }
    // Those of the hosts come last, for their number depends on the rules that a run makes.
    if (!m_isAdopted)
    {
        next += InternetStackHelper().AssignStreams(nodes, next);
#ifdef NC_HAVE_WIFI
        next += WifiHelper().AssignStreams(devices, next);
#endif
        next += CsmaHelper().AssignStreams(devices, next);
    }
    for (const auto& assign : m_random)
    {
        next += assign(next);
    }
    for (uint32_t id = 1; id <= HostCount(); ++id)
    {
        next += Host(id)->GetObject<HostNetwork>()->AssignStreams(next);
    }
    return next - stream;
}

} // namespace ns3
