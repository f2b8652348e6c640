// SPDX-License-Identifier: MIT
#include "shared-ports.h"

#include "node-addresses.h"

#include "ns3/application.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/uinteger.h"

#include <iostream>
#include <utility>

namespace ns3
{

namespace
{

/** @return the kind of sockets and the port, by the attributes that are usual; port 0 for none */
std::pair<TypeId, uint64_t>
EndpointOf(const Application& application)
{
    TypeIdValue factory(UdpSocketFactory::GetTypeId());
    if (!application.GetAttributeFailSafe("Protocol", factory))
    {
        application.GetAttributeFailSafe("SocketFactory", factory);
    }
    AddressValue local;
    if (application.GetAttributeFailSafe("Local", local) &&
        (InetSocketAddress::IsMatchingType(local.Get()) ||
         Inet6SocketAddress::IsMatchingType(local.Get())))
    {
        return {factory.Get(), PortOf(local.Get())};
    }
    UintegerValue port(0);
    application.GetAttributeFailSafe("Port", port);
    return {factory.Get(), port.Get()};
}

} // namespace

void
WarnOfSharedPorts(const Node& node)
{
    const auto isOwn = [&node](uint32_t i) {
        return node.GetApplication(i)->GetInstanceTypeId().GetGroupName() == "NeuralConsensus";
    };
    for (uint32_t own = 0; own < node.GetNApplications(); ++own)
    {
        for (uint32_t other = 0; isOwn(own) && other < node.GetNApplications(); ++other)
        {
            const auto endpoint = EndpointOf(*node.GetApplication(own));
            if (!isOwn(other) && endpoint.second != 0 &&
                endpoint == EndpointOf(*node.GetApplication(other)))
            {
                std::cerr << "warning: "
                          << node.GetApplication(other)->GetInstanceTypeId().GetName()
                          << " on node " << node.GetId() << " listens on port " << endpoint.second
                          << " and takes the cluster's packets: expected another port, or another "
                          << node.GetApplication(own)->GetInstanceTypeId().GetName() << "::Port"
                          << std::endl;
            }
        }
    }
}

} // namespace ns3
