// SPDX-License-Identifier: MIT
#include "network-animation.h"

#include "model/host/warm-up-end.h"
#include "model/net/host-id.h"
#include "row-writer.h"

#include "ns3/ipv4-l3-protocol.h"
#include "ns3/simulator.h"

#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Colours that everybody can tell apart (Okabe and Ito), as NetAnim reads them. */
constexpr const char* COORDINATOR = R"(r="0" g="158" b="115")";
constexpr const char* FOLLOWER = R"(r="86" g="180" b="233")";
constexpr const char* FAULTY = R"(r="213" g="94" b="0")";
constexpr const char* DOWN = R"(r="153" g="153" b="153")";
constexpr const char* CLIENT = R"(r="240" g="228" b="66")";

/** Writes hosts first..last on a circle, the first at the top. */
void
PlaceHosts(std::ostream& out,
           const ConsensusTopology& topology,
           uint32_t first,
           uint32_t last,
           double radius,
           const char* colour)
{
    constexpr double CENTRE = 50;
    for (uint32_t id = first; id <= last; ++id)
    {
        const double angle = 2 * M_PI * (id - first) / (last + 1 - first);
        out << "<node id=\"" << id << "\" sysId=\"0\" locX=\""
            << std::lround(CENTRE + radius * std::sin(angle)) << "\" locY=\""
            << std::lround(CENTRE - radius * std::cos(angle)) << "\" />\n"
            << "<nu p=\"s\" t=\"0\" id=\"" << id << "\" w=\"3\" h=\"3\" />\n"
            << "<nu p=\"d\" t=\"0\" id=\"" << id << "\" descr=\"" << topology.HostName(id)
            << "\" />\n"
            << "<nu p=\"c\" t=\"0\" id=\"" << id << "\" " << colour << " />\n";
    }
}

/** @return the servers that a fault is at, or whose links it is at */
std::set<uint32_t>
ServersOf(const faults::FaultRecord& fault)
{
    std::set<uint32_t> servers;
    if (fault.node != 0)
    {
        servers.insert(fault.node);
        return servers;
    }
    for (const faults::Cut& link : fault.links)
    {
        servers.insert({link.from, link.to});
    }
    return servers;
}

} // namespace

NetworkAnimation::NetworkAnimation(const std::string& path,
                                   const ConsensusTopology& topology,
                                   Ptr<FaultInjector> injector)
    : m_file(path),
      m_servers(topology.Servers().GetN())
{
    if (HostNetworkOf(topology.Host(1))->UsesIpv6())
    {
        throw std::invalid_argument("option --netanim: expected hosts with IPv4, or ns-3's own "
                                    "AnimationInterface in its place");
    }
    const uint32_t servers = topology.Servers().GetN();
    const uint32_t hosts = topology.HostCount();
    m_file.Stream() << "<anim ver=\"netanim-3.108\" filetype=\"animation\" >\n";
    PlaceHosts(m_file.Stream(), topology, 1, servers, 40, FOLLOWER);
    PlaceHosts(m_file.Stream(), topology, servers + 1, hosts, hosts - servers > 1 ? 15 : 0, CLIENT);
    for (uint32_t host = 1; host <= hosts; ++host)
    {
        const Ptr<Ipv4L3Protocol> ip = topology.Host(host)->GetObject<Ipv4L3Protocol>();
        ip->TraceConnectWithoutContext("SendOutgoing", MakeBoundCallback(&OnSent, this, host));
        ip->TraceConnectWithoutContext("LocalDeliver", MakeBoundCallback(&OnDelivered, this, host));
    }
    injector->TraceConnectWithoutContext("FaultStart",
                                         MakeCallback(&NetworkAnimation::OnFaultStart, this));
    injector->TraceConnectWithoutContext("FaultEnd",
                                         MakeCallback(&NetworkAnimation::OnFaultEnd, this));
}

void
NetworkAnimation::WatchServer(Ptr<ConsensusServer> server)
{
    server->TraceConnectWithoutContext("Standing",
                                       MakeCallback(&NetworkAnimation::OnStanding, this));
    server->TraceConnectWithoutContext("Life", MakeCallback(&NetworkAnimation::OnLife, this));
}

void
NetworkAnimation::Commit()
{
    m_file.Stream() << "</anim>\n";
    m_file.Commit();
}

NetworkAnimation::Key
NetworkAnimation::KeyOf(const Ipv4Header& header)
{
    return {header.GetSource().Get(),
            header.GetDestination().Get(),
            header.GetProtocol(),
            header.GetIdentification()};
}

void
NetworkAnimation::OnSent(NetworkAnimation* self,
                         uint32_t host,
                         const Ipv4Header& header,
                         Ptr<const Packet> /* packet */,
                         uint32_t /* interface */)
{
    if (Simulator::Now() >= WarmUpEnd())
    {
        self->m_underWay[KeyOf(header)] = {host, Simulator::Now()};
    }
}

void
NetworkAnimation::OnDelivered(NetworkAnimation* self,
                              uint32_t host,
                              const Ipv4Header& header,
                              Ptr<const Packet> /* packet */,
                              uint32_t /* interface */)
{
    const auto sent = self->m_underWay.find(KeyOf(header));
    if (sent == self->m_underWay.end())
    {
        return; // a second copy
    }
    const std::string from = FormatFileTime(sent->second.time);
    const std::string to = FormatFileTime(Simulator::Now());
    self->m_file.Stream() << "<p fId=\"" << sent->second.host << "\" fbTx=\"" << from
                          << "\" lbTx=\"" << from << "\" tId=\"" << host << "\" fbRx=\"" << to
                          << "\" lbRx=\"" << to << "\" />\n";
    self->m_underWay.erase(sent);
}

void
NetworkAnimation::OnStanding(uint32_t server, const ConsensusStanding& standing)
{
    m_servers[server - 1].role = standing.role;
    m_servers[server - 1].coordinates = standing.coordinator;
    Show(server);
}

void
NetworkAnimation::OnLife(uint32_t server, bool up)
{
    m_servers[server - 1].up = up;
    m_servers[server - 1].role = up ? "" : "down";
    m_servers[server - 1].coordinates = false;
    Show(server);
}

void
NetworkAnimation::OnFaultStart(const faults::FaultRecord& fault)
{
    for (const uint32_t server : ServersOf(fault))
    {
        m_servers[server - 1].faults.insert(faults::FaultKindName(fault.kind));
        Show(server);
    }
}

void
NetworkAnimation::OnFaultEnd(const faults::FaultRecord& fault)
{
    for (const uint32_t server : ServersOf(fault))
    {
        std::multiset<std::string>& lasting = m_servers[server - 1].faults;
        const auto ended = lasting.find(faults::FaultKindName(fault.kind));
        if (ended != lasting.end())
        {
            lasting.erase(ended);
        }
        Show(server);
    }
}

void
NetworkAnimation::Show(uint32_t id)
{
    Server& server = m_servers[id - 1];
    std::string text =
        "server-" + std::to_string(id) + (server.role.empty() ? "" : " ") + server.role;
    for (const std::string& fault : server.faults)
    {
        text += ", " + fault;
    }
    const std::string colour = !server.faults.empty() ? FAULTY
                               : !server.up           ? DOWN
                               : server.coordinates   ? COORDINATOR
                                                      : FOLLOWER;
    if (server.shown == text + colour)
    {
        return;
    }
    server.shown = text + colour;
    const std::string when = "\" t=\"" + FormatFileTime(Max(Simulator::Now(), WarmUpEnd())) +
                             "\" id=\"" + std::to_string(id) + "\" ";
    m_file.Stream() << "<nu p=\"d" << when << "descr=\"" << text << "\" />\n"
                    << "<nu p=\"c" << when << colour << " />\n";
}

} // namespace ns3
