#include "swim-helper.h"

#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"

#include "ns3/consensus-server.h"

#include <vector>

namespace ns3
{

SwimHelper::SwimHelper()
{
    m_factory.SetTypeId(SwimApplication::GetTypeId());
}

void
SwimHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
}

ApplicationContainer
SwimHelper::Install(const NodeContainer& servers) const
{
    AdoptHosts(servers);
    ApplicationContainer members;
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        std::vector<uint32_t> others;
        for (auto other = servers.Begin(); other != servers.End(); ++other)
        {
            if (*other != *node)
            {
                others.push_back(HostIdOf(*other));
            }
        }
        Ptr<SwimApplication> member = m_factory.Create<SwimApplication>();
        member->SetMembers(HostIdOf(*node), std::move(others));
        StopWithServer(*node, member);
        (*node)->AddApplication(member);
        members.Add(member);
    }
    return members;
}

int64_t
SwimHelper::AssignStreams(const ApplicationContainer& members, int64_t stream)
{
    int64_t used = 0;
    for (auto member = members.Begin(); member != members.End(); ++member)
    {
        used += DynamicCast<SwimApplication>(*member)->AssignStreams(stream + used);
    }
    return used;
}

} // namespace ns3
