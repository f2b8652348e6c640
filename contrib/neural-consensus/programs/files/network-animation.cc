// SPDX-License-Identifier: MIT
#include "network-animation.h"

#include "model/codec/format.h"
#include "model/environment/host/warm-up-end.h"
#include "model/environment/net/host-id.h"
#include "network-layout.h"
#include "row-writer.h"

#include "ns3/ipv4-l3-protocol.h"
#include "ns3/simulator.h"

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
constexpr const char* INFRASTRUCTURE = R"(r="68" g="68" b="68")";

/** Time between two positions of a node that moves, as in ns-3's AnimationInterface. */
constexpr double POSITION_INTERVAL_SECONDS = 0.25;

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
    m_file.Stream() << "<anim ver=\"netanim-3.108\" filetype=\"animation\" >\n";
    Draw(topology);
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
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
NetworkAnimation::Draw(const ConsensusTopology& topology)
{
    const NetworkLayout layout = LayOutNetwork(topology);
    std::ostream& out = m_file.Stream();
    for (std::size_t id = 0; id < layout.symbols.size(); ++id)
    {
        const NetworkLayout::Symbol& symbol = layout.symbols[id];
        const bool isHost = id < topology.HostCount();
        const std::string size = FormatFileNumber(layout.extent / (isHost ? 25 : 40));
        const std::string update = Format("\" t=\"0\" id=\"{}\" ", id);
        out << "<node id=\"" << id << "\" sysId=\"0\" locX=\""
            << FormatFileNumber(symbol.position.x) << "\" locY=\""
            << FormatFileNumber(symbol.position.y) << "\" />\n"
            << "<nu p=\"s" << update << "w=\"" << size << "\" h=\"" << size << "\" />\n"
            << "<nu p=\"d" << update << "descr=\"" << symbol.label << "\" />\n"
            << "<nu p=\"c" << update
            << (id < m_servers.size() ? FOLLOWER
                : isHost              ? CLIENT
                                      : INFRASTRUCTURE)
            << " />\n";
        if (const auto mobility = symbol.node ? symbol.node->GetObject<MobilityModel>() : nullptr)
        {
            OnCourseChange(id, *mobility);
            mobility->TraceConnectWithoutContext("CourseChange",
                                                 Callback<void, Ptr<const MobilityModel>>(
                                                     [this, id](Ptr<const MobilityModel> changed) {
                                                         OnCourseChange(id, *changed);
                                                     }));
        }
    }
    for (const auto& [from, to] : layout.links)
    {
        out << "<link fromId=\"" << from << "\" toId=\"" << to << "\" fd=\"\" td=\"\" ld=\"\" />\n";
    }
}

/** Positions are not polled: that changes how models round them, and so may change the run. */
void
NetworkAnimation::OnCourseChange(std::size_t symbol, const MobilityModel& mobility)
{
    const Course next{Simulator::Now(), mobility.GetPosition(), mobility.GetVelocity()};
    if (const auto known = m_courses.find(symbol); known != m_courses.end())
    {
        ShowCourse(symbol, known->second);
    }
    m_courses[symbol] = next;
}

/** Writes the positions on a course from its start, or from the end of the warm-up, until now. */
void
NetworkAnimation::ShowCourse(std::size_t symbol, const Course& course)
{
    for (Time at = Max(course.since, WarmUpEnd()); at < Simulator::Now();
         at += Seconds(POSITION_INTERVAL_SECONDS))
    {
        const double seconds = (at - course.since).GetSeconds();
        m_file.Stream() << "<nu p=\"p\" t=\"" << FormatFileTime(at) << "\" id=\"" << symbol
                        << "\" x=\""
                        << FormatFileNumber(course.position.x + course.velocity.x * seconds)
                        << "\" y=\""
                        << FormatFileNumber(course.position.y + course.velocity.y * seconds)
                        << "\" />\n";
        if (course.velocity.GetLength() == 0)
        {
            return;
        }
    }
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
    for (const auto& [symbol, course] : m_courses)
    {
        ShowCourse(symbol, course);
    }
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
    self->m_file.Stream() << "<p fId=\"" << sent->second.host - 1 << "\" fbTx=\"" << from
                          << "\" lbTx=\"" << from << "\" tId=\"" << host - 1 << "\" fbRx=\"" << to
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
    std::string text = Format("server-{}{}{}", id, server.role.empty() ? "" : " ", server.role);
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
                             "\" id=\"" + std::to_string(id - 1) + "\" ";
    m_file.Stream() << "<nu p=\"d" << when << "descr=\"" << text << "\" />\n"
                    << "<nu p=\"c" << when << colour << " />\n";
}

} // namespace ns3
