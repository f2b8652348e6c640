#include "tendermint-helper.h"

#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"

#include "ns3/abort.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/tendermint-application.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{

TendermintHelper::TendermintHelper()
{
    m_factory.SetTypeId(TendermintApplication::GetTypeId());
}

void
TendermintHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
}

void
TendermintHelper::SetPowers(std::vector<uint64_t> powers)
{
    m_powers = std::move(powers);
}

ApplicationContainer
TendermintHelper::Install(const NodeContainer& hosts) const
{
    NS_ABORT_MSG_IF(!m_powers.empty() && m_powers.size() != hosts.GetN(),
                    m_powers.size() << " powers for " << hosts.GetN() << " validators");
    AdoptHosts(hosts);
    std::vector<tendermint::Validator> validators;
    std::vector<uint32_t> ids;
    uint32_t last = 0;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        validators.push_back({HostIdOf(hosts.Get(i)), m_powers.empty() ? 1 : m_powers[i]});
        ids.push_back(validators.back().id);
        last = std::max(last, ids.back());
    }
    const evidence::Keys keys = evidence::Keys::Make(last);
    ApplicationContainer applications;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const uint32_t id = validators[i].id;
        Ptr<TendermintApplication> validator = m_factory.Create<TendermintApplication>();
        validator->SetAttribute("ServerId", UintegerValue(id));
        validator->SetValidators(validators);
        validator->SetCluster(ids);
        validator->SetIdentity(keys.signers[id - 1], keys.ring);
        hosts.Get(i)->AddApplication(validator);
        applications.Add(validator);
    }
    return applications;
}

int64_t
TendermintHelper::AssignStreams(const ApplicationContainer& validators, int64_t stream)
{
    int64_t next = stream;
    for (auto at = validators.Begin(); at != validators.End(); ++at)
    {
        Ptr<Node> node = (*at)->GetNode();
        next += DynamicCast<TendermintApplication>(*at)->AssignStreams(next);
        next += NodeCpu::Of(node)->AssignStreams(next);
        next += NodeDisk::Of(node)->AssignStreams(next);
    }
    return next - stream;
}

} // namespace ns3
