// SPDX-License-Identifier: MIT
#include "real-cluster.h"

#include "model/codec/format.h"
#include "programs/real/cpu-quota.h"
#include "programs/real/private-namespaces.h"
#include "programs/real/real-client.h"
#include "programs/real/real-cpu.h"
#include "programs/real/real-disk.h"
#include "programs/real/real-server.h"

#include "ns3/fault-plan.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <stdexcept>

namespace ns3
{

namespace
{

bool
IsOfDisk(faults::FaultKind kind)
{
    return kind == faults::FaultKind::SLOW_DISK || kind == faults::FaultKind::DISK_STALL;
}

/** After three round trips without an answer a client asks another server. */
Time
PatienceOn(const ConsensusTopology& topology)
{
    return std::max(MilliSeconds(100), topology.PathLatency() * 6);
}

} // namespace

RealCluster::RealCluster(const ScenarioOptions& options, const ConsensusTopology& topology)
    : m_system(options.servers, topology.Servers().GetN()),
      m_network(topology)
{
    for (const faults::FaultSpec& fault : options.faults)
    {
        if (const std::string reason = Refuse(fault.kind); !reason.empty())
        {
            throw std::invalid_argument("fault \"" + faults::FormatFault(fault) + "\": " + reason);
        }
    }
    try
    {
        m_system.Run(m_network.Host(1), {"check", options.actOn ? "hand-over" : ""});
    }
    catch (const std::runtime_error& error)
    {
        throw std::invalid_argument("option --servers: " + options.servers + ": " + error.what());
    }
    InstallServers(options, topology);
    InstallRealClients(options, topology);
    if (options.actOn)
    {
        std::vector<Ptr<ConsensusServer>> servers;
        for (auto at = m_servers.Begin(); at != m_servers.End(); ++at)
        {
            servers.push_back(DynamicCast<ConsensusServer>(*at));
        }
        m_replacement = std::make_unique<LeaderReplacement>(servers, *options.actOn);
    }
    if (!options.quiet)
    {
        std::cerr << options.protocol << ": " << topology.Servers().GetN()
                  << " servers form a cluster" << std::endl;
    }
    m_system.Run(m_network.Host(topology.HostCount()), {"form"});
    Simulator::Schedule(topology.WarmUp(), &RealNetwork::Simulate, &m_network);
    m_servers.Start(topology.WarmUp());
    m_clients.Start(topology.WarmUp());
}

void
RealCluster::InstallServers(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    const bool hasDiskFaults =
        !RealDisk::Program().empty() &&
        (options.randomFaults || std::ranges::any_of(options.faults, [](const auto& fault) {
             return IsOfDisk(fault.kind);
         }));
    const std::string logs = (options.out.empty() ? PRIVATE_FOLDER : options.out) + "/servers";
    std::filesystem::remove_all(logs); // of an earlier run
    std::filesystem::create_directory(logs);
    for (uint32_t id = 1; id <= topology.Servers().GetN(); ++id)
    {
        const Ptr<Node> node = topology.Servers().Get(id - 1);
        node->AggregateObject(CreateObject<RealCpu>());
        if (hasDiskFaults)
        {
            const auto disk = CreateObject<RealDisk>();
            node->AggregateObject(disk);
            disk->Mount(m_network.Host(id), m_system.DiskOf(id));
        }
    }
    m_system.Run(m_network.Host(1), {"prepare"});
    const bool readsVitals = options.profile
                                 ? options.profile == neural::Profile::VITALS
                                 : WantsDetector(options.detectors, DetectorKind::NEURAL);
    for (uint32_t id = 1; id <= topology.Servers().GetN(); ++id)
    {
        const Ptr<Node> node = topology.Servers().Get(id - 1);
        const auto server = CreateObject<RealServer>();
        node->AddApplication(server);
        server->Launch(
            {id, &m_system, &m_network.Host(id), Format("{}/{}.log", logs, id), readsVitals});
        m_servers.Add(server);
    }
}

void
RealCluster::InstallRealClients(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    const uint32_t clients = topology.Clients().GetN();
    for (uint32_t i = 0; i < clients; ++i)
    {
        const auto client = CreateObject<RealClient>();
        const uint32_t id = topology.Servers().GetN() + i + 1;
        client->Configure({id,
                           &m_system,
                           &m_network.Host(id),
                           options.requestRate / clients,
                           PatienceOn(topology),
                           RngSeedManager::GetRun() * 256 + id});
        topology.Clients().Get(i)->AddApplication(client);
        m_clients.Add(client);
    }
}

void
RealCluster::ActOn(uint32_t server, detection::SuspicionSource& detector)
{
    m_replacement->Listen(server, detector);
}

void
RealCluster::FinishClients()
{
    for (auto at = m_clients.Begin(); at != m_clients.End(); ++at)
    {
        DynamicCast<RealClient>(*at)->Finish();
    }
}

std::string
RealCluster::Refuse(faults::FaultKind kind) const
{
    if (IsOfDisk(kind))
    {
        return RealDisk::Program().empty() ? "real servers have slow disks only where the project "
                                             "was built with libfuse3, and this user may open "
                                             "/dev/fuse"
                                           : "";
    }
    switch (kind)
    {
    case faults::FaultKind::HOST_CRASH:
    case faults::FaultKind::PROCESS_CRASH:
    case faults::FaultKind::PAUSE:
    case faults::FaultKind::PARTITION:
    case faults::FaultKind::FLAPPING:
    case faults::FaultKind::BLACKOUT:
    case faults::FaultKind::SLOW_LINK:
    case faults::FaultKind::OMISSION:
    case faults::FaultKind::MINORITY_CRASH:
    case faults::FaultKind::CASCADE:
        return "";
    case faults::FaultKind::SLOW_CPU:
        return CpuQuota::IsGranted() ? ""
                                     : "real servers can be slowed only where this user may make "
                                       "control groups for processors";
    case faults::FaultKind::CLOCK_SKEW:
        return "real servers have the clock of this machine";
    case faults::FaultKind::DEGRADE:
        return "the resources of real servers run out by themselves alone";
    default:
        return "real servers don't lie on request";
    }
}

} // namespace ns3
