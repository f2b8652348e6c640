// SPDX-License-Identifier: MIT
#include "protocol-helper.h"

#include "acting-detector.h"
#include "model/consensus/plugin/agreement-check.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"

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

std::vector<std::pair<std::string, ProtocolFactory>>&
RegisteredProtocols()
{
    static std::vector<std::pair<std::string, ProtocolFactory>> protocols;
    return protocols;
}

/** @return an empty function if no protocol has the name */
ProtocolFactory
FactoryOfProtocol(const std::string& name)
{
    for (const auto& [known, make] : RegisteredProtocols())
    {
        if (known == name)
        {
            return make;
        }
    }
    return {};
}

} // namespace

void
RegisterProtocol(const std::string& name, ProtocolFactory make)
{
    NS_ABORT_MSG_IF(!make, "protocol " << name << " is registered without a factory");
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    if (name.empty() || !std::all_of(name.begin(), name.end(), isPlain))
    {
        throw std::invalid_argument("protocol \"" + name +
                                    "\": expected a name of letters, digits, '-' and '_'");
    }
    if (FactoryOfProtocol(name) || name == "raft" || name == "tendermint" || name == "none")
    {
        throw std::invalid_argument("protocol \"" + name + "\" exists: expected another name");
    }
    RegisteredProtocols().emplace_back(name, std::move(make));
}

std::vector<std::string>
RegisteredProtocolNames()
{
    std::vector<std::string> names;
    for (const auto& [name, make] : RegisteredProtocols())
    {
        names.push_back(name);
    }
    return names;
}

ProtocolHelper::ProtocolHelper(const std::string& protocol)
    : m_protocol(protocol),
      m_make(FactoryOfProtocol(protocol)),
      m_factory(ProtocolApplication::GetTypeId().GetName())
{
    if (!m_make)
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
    const auto agreement = std::make_shared<AgreementCheck>();
    ApplicationContainer servers;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const auto server = m_factory.Create<ProtocolApplication>();
        server->SetAttribute("ServerId", UintegerValue(ids[i]));
        server->Join({m_protocol, m_make, ids, agreement});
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
