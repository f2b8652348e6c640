// SPDX-License-Identifier: MIT
#include "simulate-warm-up.h"

#include "model/environment/host/warm-up-end.h"
#include "resuming-synchronizer.h"
#include "run-progress.h"

#include "ns3/consensus-server.h"
#include "ns3/double.h"
#include "ns3/neural-observer.h"
#include "ns3/node-list.h"
#include "ns3/raft-client-application.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <iostream>
#include <map>
#include <memory>
#include <stdexcept>

namespace ns3
{

namespace
{

/** In which a client finds the leader and opens its session, and a classifier fills its memory. */
constexpr double CLIENT_LEAD_SECONDS = 5;
constexpr double CLASSIFIER_LEAD_SECONDS = 10;

/** Moves the StartTime or StopTime of an application, unless it is 0. @return whether it did */
bool
Postpone(Application& application, const char* attribute, Time by)
{
    TimeValue time;
    application.GetAttribute(attribute, time);
    if (!time.Get().IsZero())
    {
        application.SetAttribute(attribute, TimeValue(time.Get() + by));
    }
    return !time.Get().IsZero();
}

/** Lets a client find the leader before the end of an idle warm-up, by reading. */
void
LetClientRead(Ptr<RaftClientApplication> client, Time end)
{
    client->SetStartTime(Max(end - Seconds(CLIENT_LEAD_SECONDS), Time(0)));
    DoubleValue writes;
    client->GetAttribute("WriteRatio", writes);
    client->SetAttribute("WriteRatio", DoubleValue(0));
    Simulator::Schedule(end, [client, share = writes.Get()] {
        client->SetAttribute("WriteRatio", DoubleValue(share));
    });
}

void
PrepareClient(Ptr<RaftClientApplication> client, Time end, std::optional<Time> loadStart)
{
    Postpone(*client, "StopTime", end);
    if (!Postpone(*client, "StartTime", end))
    {
        loadStart ? client->SetStartTime(*loadStart) : LetClientRead(client, end);
    }
}

void
PrepareNode(Ptr<Node> node, Time end, std::optional<Time> loadStart)
{
    for (uint32_t i = 0; i < node->GetNApplications(); ++i)
    {
        const Ptr<Application> application = node->GetApplication(i);
        if (const auto client = DynamicCast<RaftClientApplication>(application))
        {
            PrepareClient(client, end, loadStart);
        }
        else if (DynamicCast<ConsensusServer>(application))
        {
            Postpone(*application, "StopTime", end);
        }
    }
    if (const auto observer = node->GetObject<NeuralObserver>())
    {
        observer->SkipRowsUntil(end - Seconds(CLASSIFIER_LEAD_SECONDS));
    }
}

/** @return whether an application of the user stops before `end`, or may finish by then */
bool
IsUsedUp(const Application& application, Time end)
{
    TimeValue start;
    TimeValue stop;
    UintegerValue amount(0);
    // The applications of LTE's core network lack even these attributes.
    application.GetAttributeFailSafe("StartTime", start);
    application.GetAttributeFailSafe("StopTime", stop);
    const bool isLimited = (application.GetAttributeFailSafe("MaxBytes", amount) ||
                            application.GetAttributeFailSafe("MaxPackets", amount)) &&
                           amount.Get() > 0;
    const bool stopsEarly = !stop.Get().IsZero() && stop.Get() <= end;
    return application.GetInstanceTypeId().GetGroupName() != "NeuralConsensus" &&
           start.Get() < end && (stopsEarly || isLimited);
}

void
WarnOfUsedUpTraffic(Time end)
{
    std::map<std::string, std::string> nodesByType;
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        for (uint32_t i = 0; i < (*node)->GetNApplications(); ++i)
        {
            if (const auto application = (*node)->GetApplication(i); IsUsedUp(*application, end))
            {
                std::string& nodes = nodesByType[application->GetInstanceTypeId().GetName()];
                nodes += (nodes.empty() ? "" : ", ") + std::to_string((*node)->GetId());
            }
        }
    }
    for (const auto& [type, nodes] : nodesByType)
    {
        std::cerr << "SimulateWarmUp(): " << type << " on node " << nodes
                  << " may end within the warm-up: add " << end.GetSeconds()
                  << " s to its start and stop, or install it after this call" << std::endl;
    }
}

} // namespace

void
SimulateWarmUp(Time length, bool quiet, std::optional<Time> loadStart)
{
    if (length.IsZero())
    {
        return;
    }
    if (length.IsStrictlyNegative() || !Simulator::Now().IsZero())
    {
        throw std::invalid_argument(
            "SimulateWarmUp(): expected a time above 0, once, and before Simulator::Run()");
    }
    SetWarmUpEnd(length);
    WarnOfUsedUpTraffic(length);
    ResumingSynchronizer::InstallIfRealTime();
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        PrepareNode(*node, length, loadStart);
    }
    const auto progress = quiet ? nullptr : std::make_unique<RunProgress>(length, "warm-up");
    Simulator::Stop(length);
    Simulator::Run();
    if (Simulator::Now() < length)
    {
        throw std::invalid_argument("SimulateWarmUp(): the simulation stopped during the warm-up: "
                                    "expected Simulator::Stop() after this call");
    }
}

} // namespace ns3
