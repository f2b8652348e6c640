// SPDX-License-Identifier: MIT
#ifndef ADOPTED_FIXTURE_H
#define ADOPTED_FIXTURE_H

#include "support/simulation-test.h"
#include "user-networks.h"

#include "ns3/double.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace nctest
{

using namespace ns3;
using detection::PeerArrival;

/** A simulation on a user's network, and the heartbeats and answers that have arrived in it. */
class AdoptedTest : public SimulationTest
{
  protected:
    struct Seen
    {
        double at; //!< seconds
        PeerArrival message;
    };

    /** Installs heartbeats, and records them by the servers' places in the container. */
    void Listen(const NodeContainer& servers)
    {
        HeartbeatMonitorHelper::InstallIfMissing(servers);
        HeartbeatMonitorHelper::AssignStreams(servers, 2000);
        for (uint32_t i = 0; i < servers.GetN(); ++i)
        {
            const Ptr<Node> node = servers.Get(i);
            HeartbeatMonitorHelper::MonitorOf(node)->TraceConnectWithoutContext(
                "Arrival",
                Callback<void, const PeerArrival&>([this, id = node->GetId()](
                                                       const PeerArrival& message) {
                    m_seen[{message.peer, id}].push_back({Simulator::Now().GetSeconds(), message});
                }));
        }
    }

    /** @return the messages of one kind that went from one node to another between two times */
    std::vector<Seen> Arrived(Ptr<Node> from,
                              Ptr<Node> to,
                              double start,
                              double end,
                              PeerArrival::Kind kind = PeerArrival::Kind::HEARTBEAT)
    {
        const std::vector<Seen>& all =
            m_seen[{from->GetObject<HostNetwork>()->GetHostId(), to->GetId()}];
        std::vector<Seen> some;
        std::copy_if(all.begin(), all.end(), std::back_inserter(some), [&](const Seen& seen) {
            return seen.at >= start && seen.at < end && seen.message.kind == kind;
        });
        return some;
    }

    /** @return the share of the heartbeats that were due between two times, and have arrived */
    double Heard(Ptr<Node> from, Ptr<Node> to, double start, double end)
    {
        const Time interval = HeartbeatMonitorHelper::MonitorOf(from)->GetInterval();
        return Arrived(from, to, start, end).size() * interval.GetSeconds() / (end - start);
    }

    /** Counts the answered operations of clients, by their ids. */
    void CountAnswers(const ApplicationContainer& clients)
    {
        for (uint32_t i = 0; i < clients.GetN(); ++i)
        {
            clients.Get(i)->TraceConnectWithoutContext(
                "Operation",
                Callback<void, const ClientOperation&>([this](const ClientOperation& operation) {
                    m_answers[operation.client] += operation.known ? 1 : 0;
                }));
        }
    }

    /** @return the line with which something is refused, empty if it is not */
    template <typename Action>
    static std::string RefusalOf(Action action)
    {
        try
        {
            action();
        }
        catch (const std::exception& error)
        {
            return error.what();
        }
        return "";
    }

    static NodeContainer Some(const NodeContainer& nodes, std::initializer_list<uint32_t> places)
    {
        NodeContainer some;
        for (const uint32_t place : places)
        {
            some.Add(nodes.Get(place));
        }
        return some;
    }

    std::map<uint32_t, int> m_answers;

  private:
    std::map<std::pair<uint32_t, uint32_t>, std::vector<Seen>> m_seen; //!< by host and node
};

/** The same for each kind of network. */
class NetworkTest : public AdoptedTest, public testing::WithParamInterface<std::string>
{
};

inline std::string
NameOfNetwork(const testing::TestParamInfo<std::string>& info)
{
    return TestNameOf(info.param);
}

} // namespace nctest

#endif /* ADOPTED_FIXTURE_H */
