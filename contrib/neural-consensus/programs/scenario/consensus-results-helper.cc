// SPDX-License-Identifier: MIT
#include "consensus-results-helper.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/environment/host/warm-up-end.h"
#include "programs/files/run-files.h"
#include "programs/options/program.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "programs/scenario/setup/file-options.h"
#include "programs/scenario/setup/idle-server.h"
#include "programs/scenario/setup/protocol-registry.h"
#include "programs/scenario/setup/scenario-record.h"
#include "run-results.h"

#include "ns3/double.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/raft-client-application.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

/** @return the servers, or an IdleServer for each host if none has one */
ApplicationContainer
ProvideServers(const NodeContainer& hosts)
{
    const bool hasProtocol = std::any_of(hosts.Begin(), hosts.End(), &ConsensusServer::Of);
    ApplicationContainer servers;
    for (auto node = hosts.Begin(); node != hosts.End(); ++node)
    {
        if (!hasProtocol)
        {
            IdleServer::Install(*node)->FollowApplications();
        }
        const auto server = ConsensusServer::Of(*node);
        if (!server)
        {
            throw std::invalid_argument(Format(
                "node {} has no server: expected one on all of the topology's servers or on none",
                (*node)->GetId()));
        }
        servers.Add(server);
    }
    return servers;
}

/** @return the clients on the topology's hosts, but for those of other clusters */
ApplicationContainer
FindClients(const ConsensusTopology& topology)
{
    ApplicationContainer clients;
    for (uint32_t id = 1; id <= topology.HostCount(); ++id)
    {
        const Ptr<Node> node = topology.Host(id);
        for (uint32_t i = 0; i < node->GetNApplications(); ++i)
        {
            const auto client = DynamicCast<RaftClientApplication>(node->GetApplication(i));
            if (client && client->IsClientOf(topology.Host(1)))
            {
                clients.Add(client);
            }
        }
    }
    return clients;
}

/** Installs what the files need and the program has not installed. */
void
ProvideObservation(const ScenarioOptions& options, const NodeContainer& servers)
{
    if (options.Writes("observations.csv"))
    {
        NeuralFailureDetectorHelper().InstallObservers(servers);
    }
    if (FirstThatNeeds(RunFile::Needs::HEARTBEATS, options.files))
    {
        HeartbeatMonitorHelper::InstallIfMissing(servers);
    }
}

/** @return how this program was called, without the folder and the seed; only Linux tells that */
std::string
CommandOfProcess(const std::string& folder)
{
    std::ifstream words("/proc/self/cmdline");
    std::string word = "your-program";
    std::getline(words, word, '\0');
    std::string command = ShellWord(std::filesystem::path(word).filename());
    while (std::getline(words, word, '\0'))
    {
        const std::string value = word.substr(word.find('=') + 1);
        if (value != folder && !word.starts_with("--RngRun=") && !word.starts_with("--RngSeed="))
        {
            command += ' ' + ShellWord(word);
        }
    }
    return command;
}

/** Writes down those options of `consensus-scenario` that tools read in summary.json. */
void
RecordCluster(const ConsensusTopology& topology,
              const ApplicationContainer& clients,
              ScenarioOptions& options)
{
    double requestRate = 0;
    for (auto client = clients.Begin(); client != clients.End(); ++client)
    {
        DoubleValue rate;
        (*client)->GetAttribute("Rate", rate);
        requestRate += rate.Get();
    }
    options.command = CommandOfProcess(options.out);
    options.record = {{"clients", std::to_string(clients.GetN())},
                      {"nodes", std::to_string(topology.Servers().GetN())},
                      {"profile",
                       options.profile
                           ? neural::ProfileNames()[static_cast<std::size_t>(*options.profile)]
                           : "auto"},
                      {"protocol", options.protocol},
                      {"request-rate", FormatFileNumber(requestRate)},
                      {"topology", topology.Name()}};
    for (const DetectorRequest& detector : options.detectors)
    {
        options.record.emplace_back("detector", detector.text);
    }
}

/** Ends the run that Simulator::Destroy() is about to forget. */
void
WriteResults(std::shared_ptr<RunResults>& results, Time ready)
{
    try
    {
        const Time end = results->EndOfServers();
        if (end > Max(ready, WarmUpEnd())) // otherwise nothing has run
        {
            ScenarioOptions& options = results->Options();
            options.warmUp = WarmUpEnd();
            options.duration = end - options.warmUp;
            if (!options.warmUp.IsZero())
            {
                options.record.emplace_back("warm-up", FormatFileTime(options.warmUp) + "s");
            }
            options.record.emplace_back("duration", FormatFileTime(options.duration) + "s");
            results->Finish();
            results->Publish();
        }
        results.reset();
    }
    catch (const std::exception& error)
    {
        std::cerr << "ConsensusResultsHelper: " << CauseOf(error) << std::endl;
        results.reset();
        std::exit(EXIT_USER_ERROR);
    }
}

} // namespace

ConsensusResultsHelper::ConsensusResultsHelper(std::string folder)
    : m_folder(std::move(folder))
{
}

ConsensusResultsHelper&
ConsensusResultsHelper::Enable(const std::string& option)
{
    std::vector<std::string> known{"brief", "verbose", "quiet"};
    if (std::ranges::contains(known, option))
    {
        m_printing.insert(option);
        return *this;
    }
    for (const RunFile& file : RunFiles())
    {
        if (*file.option != '\0' && known.emplace_back(file.option) == option)
        {
            m_files.insert(file.name);
            return *this;
        }
    }
    throw std::invalid_argument("result \"" + option + "\": expected one of " + codec::Join(known));
}

void
ConsensusResultsHelper::Install(const ConsensusTopology& topology) const
{
    if (!WarmUpEnd().IsZero())
    {
        throw std::invalid_argument(
            "ConsensusResultsHelper has missed who leads: expected it before SimulateWarmUp()");
    }
    const ApplicationContainer servers = ProvideServers(topology.Servers());
    const ApplicationContainer clients = FindClients(topology);
    ScenarioOptions options;
    options.out = m_folder;
    options.files = m_files;
    options.brief = m_printing.contains("brief");
    options.verbose = m_printing.contains("verbose");
    options.quiet = m_printing.contains("quiet");
    options.topology.servers = servers.GetN();
    options.topology.clients = clients.GetN();
    DescribeServers(servers.Get(0), options);
    ProvideObservation(options, topology.Servers());
    const ClusterObservation observation(topology.Servers());
    if (observation.Profile() != neural::Profile::CORE)
    {
        options.profile = observation.Profile();
    }
    options.detectors = observation.Detectors();
    RecordCluster(topology, clients, options);
    ChooseFiles(options);
    auto results = std::make_shared<RunResults>(options);
    results->Watch(topology, ScenarioCluster::Take(results->Options(), servers, clients));
    Simulator::ScheduleDestroy(
        [results, ready = topology.WarmUp()]() mutable { WriteResults(results, ready); });
}

} // namespace ns3
