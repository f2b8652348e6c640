// SPDX-License-Identifier: MIT
#include "protocol-helper.h"

#include "acting-detector.h"
#include "model/consensus/plugin/agreement-check.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"
#include "model/faults/byzantine/protocol-lies.h"

#include "ns3/protocol-application.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cctype>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

struct RegisteredProtocol
{
    std::string name;
    ProtocolFactory make;
    ProtocolProperties properties;
};

std::vector<RegisteredProtocol>&
RegisteredProtocols()
{
    static std::vector<RegisteredProtocol> protocols;
    return protocols;
}

/** @return null if no protocol has the name */
const RegisteredProtocol*
FindProtocol(const std::string& name)
{
    for (const RegisteredProtocol& protocol : RegisteredProtocols())
    {
        if (protocol.name == name)
        {
            return &protocol;
        }
    }
    return nullptr;
}

} // namespace

void
RegisterProtocol(const std::string& name, ProtocolFactory make)
{
    RegisterProtocol(name, std::move(make), {});
}

void
RegisterProtocol(const std::string& name, ProtocolFactory make, ProtocolProperties properties)
{
    NS_ABORT_MSG_IF(!make, "protocol " << name << " is registered without a factory");
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    if (name.empty() || !std::ranges::all_of(name, isPlain))
    {
        throw std::invalid_argument("protocol \"" + name +
                                    "\": expected a name of letters, digits, '-' and '_'");
    }
    if (FindProtocol(name) || name == "raft" || name == "tendermint" || name == "none")
    {
        throw std::invalid_argument("protocol \"" + name + "\" exists: expected another name");
    }
    for (const std::string& lie : properties.lies)
    {
        if (lie.empty() || lie.starts_with("byzantine-") || !std::ranges::all_of(lie, isPlain))
        {
            throw std::invalid_argument("lie \"" + lie +
                                        "\": expected a name of letters, digits, '-' and '_', "
                                        "without byzantine- before it");
        }
        if (lie == "selective" || lie == "stale-replay")
        {
            throw std::invalid_argument("lie \"" + lie +
                                        "\" works for any protocol: expected another name");
        }
        faults::AddProtocolLie(lie);
    }
    RegisteredProtocols().push_back({name, std::move(make), std::move(properties)});
}

std::vector<std::string>
RegisteredProtocolNames()
{
    std::vector<std::string> names;
    for (const RegisteredProtocol& protocol : RegisteredProtocols())
    {
        names.push_back(protocol.name);
    }
    return names;
}

ProtocolHelper::ProtocolHelper(const std::string& protocol)
    : m_protocol(protocol),
      m_factory(ProtocolApplication::GetTypeId().GetName())
{
    if (!FindProtocol(protocol))
    {
        throw std::invalid_argument("protocol \"" + protocol +
                                    "\": expected RegisterProtocol() before ProtocolHelper");
    }
}

void
ProtocolHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
}

ApplicationContainer
ProtocolHelper::Install(const NodeContainer& hosts) const
{
    AdoptHosts(hosts);
    std::vector<uint32_t> ids(hosts.GetN());
    std::transform(hosts.Begin(), hosts.End(), ids.begin(), &HostIdOf);
    const auto& [name, make, properties] = *FindProtocol(m_protocol);
    const ProtocolApplication::Cluster cluster{name,
                                               make,
                                               ids,
                                               std::make_shared<AgreementCheck>(),
                                               properties};
    ApplicationContainer servers;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const auto server = m_factory.Create<ProtocolApplication>();
        server->SetAttribute("ServerId", UintegerValue(ids[i]));
        server->Join(cluster);
        hosts.Get(i)->AddApplication(server);
        servers.Add(server);
    }
    return servers;
}

void
ProtocolHelper::ActOn(const NodeContainer& servers, const std::string& detector)
{
    const std::string caller = "ProtocolHelper::ActOn()";
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        const auto server = FindApplication<ProtocolApplication>(*node);
        if (!server)
        {
            throw std::invalid_argument(caller + " on node " + std::to_string((*node)->GetId()) +
                                        ": expected ProtocolHelper::Install() first");
        }
        Connect(*server, FindActingDetector(*node, detector, caller));
    }
}

void
ProtocolHelper::Connect(ProtocolApplication& server, detection::SuspicionSource& detector)
{
    server.SetDetectorLabel(detector.Label());
    const auto tell = [&server](uint32_t peer, const detection::Opinion& opinion) {
        const auto& reported = opinion.failureClass;
        server.TakeSuspicion(
            peer,
            {opinion.suspected, reported ? detection::FailureClassName(*reported) : ""});
    };
    detector.Listen(tell);
    // A detector may outlive the server's process, whose successor has then missed these changes.
    const auto repeatSuspicions = [&server, &detector, tell] {
        for (const uint32_t peer : server.GetServers())
        {
            if (peer != server.GetServerId() && detector.OpinionOf(peer).suspected)
            {
                tell(peer, detector.OpinionOf(peer));
            }
        }
    };
    server.TraceConnectWithoutContext(
        "Life",
        Callback<void, uint32_t, bool>([repeatSuspicions](uint32_t, bool isUp) {
            if (isUp)
            {
                Simulator::ScheduleNow(repeatSuspicions); // once all of the host has restarted
            }
        }));
}

} // namespace ns3
