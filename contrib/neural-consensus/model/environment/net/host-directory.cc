// SPDX-License-Identifier: MIT
#include "host-directory.h"

#include "ns3/abort.h"

#include <algorithm>

namespace ns3
{

HostDirectory::HostDirectory(bool usesIpv6)
    : m_usesIpv6(usesIpv6)
{
}

bool
HostDirectory::UsesIpv6() const
{
    return m_usesIpv6;
}

void
HostDirectory::Add(uint32_t id, Ptr<Node> node)
{
    m_hosts[id] = node;
    for (const NodeAddress& own : AddressesOf(node))
    {
        m_hostByAddress[own.address] = id;
    }
}

const std::map<uint32_t, Ptr<Node>>&
HostDirectory::Hosts() const
{
    return m_hosts;
}

uint32_t
HostDirectory::NextId() const
{
    return m_hosts.empty() ? 1 : m_hosts.rbegin()->first + 1;
}

uint32_t
HostDirectory::IdOf(Ptr<Node> node) const
{
    const auto found =
        std::ranges::find_if(m_hosts, [&](const auto& host) { return host.second == node; });
    return found == m_hosts.end() ? 0 : found->first;
}

uint32_t
HostDirectory::HostOf(const Address& ip)
{
    if (const auto known = m_hostByAddress.find(ip); known != m_hostByAddress.end())
    {
        return known->second;
    }
    // A host may have got the address since it was added. If not, it is remembered as a stranger's.
    for (const auto& [id, node] : m_hosts)
    {
        Add(id, node);
    }
    return m_hostByAddress[ip];
}

std::vector<HostDirectory::Choice>
HostDirectory::FindChoices(uint32_t from, uint32_t to) const
{
    NS_ABORT_MSG_IF(!m_hosts.contains(to), "Host " << from << " has no way to host " << to);
    const std::vector<NodeAddress> own = AddressesOf(m_hosts.at(from));
    std::vector<Choice> choices;
    for (const NodeAddress& far : AddressesOf(m_hosts.at(to)))
    {
        if (far.isLinkLocal || (far.ipv6 != nullptr) != m_usesIpv6)
        {
            continue;
        }
        const auto near = std::ranges::find_if(own, [&](const NodeAddress& each) {
            return each.subnet == far.subnet;
        });
        choices.push_back({far, near == own.end() ? std::nullopt : std::optional(*near)});
    }
    std::stable_partition(choices.begin(), choices.end(), [](const Choice& choice) {
        return choice.near.has_value();
    });
    return choices;
}

const Address&
HostDirectory::AddressOf(uint32_t from, uint32_t to)
{
    std::vector<Choice>& choices = m_choices[{from, to}];
    if (choices.empty())
    {
        choices = FindChoices(from, to);
    }
    for (const Choice& choice : choices)
    {
        if (choices.size() == 1 || (choice.far.IsUp() && (!choice.near || choice.near->IsUp())))
        {
            return choice.far.address;
        }
    }
    if (!choices.empty())
    {
        return choices.front().far.address;
    }
    // An IPv6 interface that is down has lost its addresses.
    const auto former = std::ranges::find_if(m_hostByAddress, [&](auto& at) {
        return at.second == to && Ipv6Address::IsMatchingType(at.first) == m_usesIpv6;
    });
    return former->first;
}

} // namespace ns3
