#include "fault-injector-helper.h"

#include "model/codec/format.h"
#include "model/environment/net/network-paths.h"
#include "model/faults/byzantine/byzantine-registry.h"
#include "model/faults/byzantine/protocol-lies.h"
#include "model/faults/fault-kind.h"

#include "ns3/fault-plan.h"
#include "ns3/node-list.h"
#include "ns3/object-vector.h"
#include "ns3/protocol-application.h"
#include "ns3/tendermint-application.h"

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

/**
 * Keeps injectors alive, on each of their servers. They are not aggregated themselves, since a node
 * may have several, and disposing of one must leave the node alone.
 */
class NodeFaults : public Object
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::NodeFaults")
                                .SetParent<Object>()
                                .SetGroupName("NeuralConsensus")
                                .AddAttribute("InjectorList",
                                              "The fault injectors whose first server is this node",
                                              TypeId::ATTR_GET,
                                              ObjectVectorValue(),
                                              MakeObjectVectorAccessor(&NodeFaults::listed),
                                              MakeObjectVectorChecker<FaultInjector>());
        return tid;
    }

    std::vector<FaultInjectorHelper::Installed> injectors;
    std::vector<Ptr<FaultInjector>> listed; //!< on one node each, so that a wildcard connects once

  private:
    void DoDispose() override
    {
        injectors.clear();
        listed.clear();
        Object::DoDispose();
    }
};

NS_OBJECT_ENSURE_REGISTERED(NodeFaults);

/** @return the same as ExpectedInsteadOf(), as far as the lies of users' protocols go */
std::string
ExpectedInsteadOfLie(faults::FaultKind kind, const NodeContainer& servers)
{
    using faults::FaultKind;
    const auto server = servers.GetN() > 0 ? ConsensusServer::Of(servers.Get(0)) : nullptr;
    const auto plugin = DynamicCast<ProtocolApplication>(server);
    if (!plugin)
    {
        return faults::IsProtocolLie(kind) ? "a protocol that has named this lie" : "";
    }
    const bool isBuiltIn = static_cast<std::size_t>(kind) < faults::FAULT_KIND_COUNT;
    const bool fitsAnyBytes =
        kind == FaultKind::BYZANTINE_SELECTIVE || kind == FaultKind::BYZANTINE_STALE_REPLAY;
    const bool isRefused =
        faults::IsProtocolLie(kind) || (faults::IsByzantine(kind) && isBuiltIn && !fitsAnyBytes);
    if (!isRefused || faults::NamesLie(server, kind))
    {
        return "";
    }
    std::string expected;
    for (const std::string& lie : plugin->GetProperties().lies)
    {
        expected += "byzantine-" + lie + ", ";
    }
    return expected +
           "byzantine-selective or byzantine-stale-replay, since this lie does not know the "
           "messages of " +
           plugin->GetProtocolName();
}

/** @return what was expected in place of such a fault, empty if the servers can have it */
std::string
ExpectedInsteadOf(faults::FaultKind kind, const NodeContainer& servers)
{
    using faults::FaultKind;
    if (faults::IsByzantine(kind) && !faults::FitsTendermint(kind) && servers.GetN() > 0 &&
        FindApplication<TendermintApplication>(servers.Get(0)))
    {
        return "a byzantine kind that Tendermint has: byzantine-lying, -selective, -equivocating, "
               "-twin or -vote-withholding";
    }
    if (std::string expected = ExpectedInsteadOfLie(kind, servers); !expected.empty())
    {
        return expected;
    }
    const bool isOfPaths = kind == FaultKind::PARTITION || kind == FaultKind::FLAPPING ||
                           kind == FaultKind::SLOW_LINK || kind == FaultKind::OMISSION ||
                           kind == FaultKind::DEGRADE;
    if (isOfPaths && std::any_of(servers.Begin(), servers.End(), &RoutesByDsr))
    {
        return "a crash, a blackout, or routing by AODV or OLSR, since DSR hides from IP where a "
               "packet goes";
    }
    return "";
}

} // namespace

FaultInjectorHelper::FaultInjectorHelper()
{
    m_factory.SetTypeId(FaultInjector::GetTypeId());
}

void
FaultInjectorHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
}

bool
FaultInjectorHelper::Fits(faults::FaultKind kind, const NodeContainer& servers)
{
    return ExpectedInsteadOf(kind, servers).empty();
}

Ptr<FaultInjector>
FaultInjectorHelper::Install(const NodeContainer& servers,
                             faults::FaultPlan plan,
                             int64_t stream) const
{
    for (const faults::FaultSpec& fault : plan)
    {
        if (const std::string expected = ExpectedInsteadOf(fault.kind, servers); !expected.empty())
        {
            throw std::invalid_argument("fault \"" + faults::FormatFault(fault) + "\": expected " +
                                        expected);
        }
    }
    if (const Ptr<FaultInjector> present = InjectorOf(servers))
    {
        present->AddPlan(plan, stream < 0 ? stream : stream + 2, m_factory.Create<FaultInjector>());
        return present;
    }
    if (servers.GetN() == 0)
    {
        throw std::invalid_argument("faults for no servers: expected at least one");
    }
    Ptr<FaultInjector> injector = m_factory.Create<FaultInjector>();
    injector->SetServers(servers);
    injector->SetPlan(std::move(plan));
    if (stream >= 0)
    {
        injector->AssignStreams(stream);
    }
    injector->Start();
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        if (!(*node)->GetObject<NodeFaults>())
        {
            (*node)->AggregateObject(CreateObject<NodeFaults>());
        }
        (*node)->GetObject<NodeFaults>()->injectors.emplace_back(servers, injector);
    }
    servers.Get(0)->GetObject<NodeFaults>()->listed.push_back(injector);
    return injector;
}

Ptr<FaultInjector>
FaultInjectorHelper::InstallFault(const NodeContainer& servers, const std::string& fault) const
{
    return Install(servers, {faults::ParseFault(fault, servers.GetN())});
}

Ptr<FaultInjector>
FaultInjectorHelper::InjectorOf(const NodeContainer& servers)
{
    const auto kept = servers.GetN() > 0 ? servers.Get(0)->GetObject<NodeFaults>() : nullptr;
    for (std::size_t i = 0; kept && i < kept->injectors.size(); ++i)
    {
        const auto& [nodes, injector] = kept->injectors[i];
        if (std::equal(nodes.Begin(), nodes.End(), servers.Begin(), servers.End()))
        {
            return injector;
        }
    }
    return nullptr;
}

std::vector<FaultInjectorHelper::Installed>
FaultInjectorHelper::InjectorsOfRelays()
{
    std::vector<Installed> found;
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        const auto kept = (*node)->GetObject<NodeFaults>();
        for (std::size_t i = 0; kept && i < kept->injectors.size(); ++i)
        {
            const NodeContainer& nodes = kept->injectors[i].first;
            if (nodes.Get(0) == *node &&
                std::none_of(nodes.Begin(), nodes.End(), &ConsensusServer::Of))
            {
                found.push_back(kept->injectors[i]);
            }
        }
    }
    return found;
}

void
FaultInjectorHelper::RequireOneLog(const NodeContainer& servers)
{
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        const auto kept = (*node)->GetObject<NodeFaults>();
        if (kept && kept->injectors.size() > (InjectorOf(servers) ? 1 : 0))
        {
            throw std::invalid_argument(
                Format("node {} has faults that the labels would miss: expected "
                       "FaultInjectorHelper to get just the cluster's servers, in their order",
                       (*node)->GetId()));
        }
    }
}

} // namespace ns3
