// SPDX-License-Identifier: MIT
// flowmon.xml and the text traces count the packets that did not arrive, whatever has dropped them.
#include "adopted-fixture.h"
#include "programs/files/network-captures.h"
#include "programs/scenario/setup/error-models.h"
#include "support/temporary-folder.h"

#include "ns3/config.h"
#include "ns3/udp-socket-factory.h"

#include <set>
#include <sstream>

namespace nctest
{

namespace
{

constexpr const char* TENTH_OF_PACKETS =
    "ns3::RateErrorModel[ErrorRate=0.1|ErrorUnit=ERROR_UNIT_PACKET]";

/** Host 1 sends numbered datagrams to host 2, from 2 s to 5 s. */
class LostPackets : public AdoptedTest
{
  protected:
    static constexpr uint32_t SENT = 300;

    struct Counts
    {
        std::size_t missing{0};
        std::size_t lostInFlowMonitor{0};
        std::size_t dropLines{0};
    };

    Counts Send(const ConsensusTopology& topology, uint32_t bytes = 100)
    {
        constexpr uint16_t PORT = 7777;
        const TemporaryFolder folder;
        NetworkCaptures captures(folder.path);
        captures.EnableAscii(topology);
        captures.EnableFlowMonitor(topology);
        const auto network = topology.Host(1)->GetObject<HostNetwork>();
        const auto sender = Socket::CreateSocket(topology.Host(1), UdpSocketFactory::GetTypeId());
        const auto receiver = Socket::CreateSocket(topology.Host(2), UdpSocketFactory::GetTypeId());
        receiver->Bind(network->AnyAddress(PORT));
        std::set<uint32_t> arrived;
        receiver->SetRecvCallback(Callback<void, Ptr<Socket>>([&arrived](Ptr<Socket> socket) {
            uint32_t number = 0;
            socket->Recv()->CopyData(reinterpret_cast<uint8_t*>(&number), sizeof(number));
            arrived.insert(number);
        }));
        for (uint32_t number = 0; number < SENT; ++number)
        {
            At(Seconds(2) + MilliSeconds(10 * number), [=] {
                const std::vector<uint32_t> content(bytes / sizeof(number), number);
                sender->SendTo(
                    Create<Packet>(reinterpret_cast<const uint8_t*>(content.data()), bytes),
                    0,
                    network->SocketAddressOf(2, PORT));
            });
        }
        RunUntil(m_end);
        captures.WriteFlowMonitor();

        Counts counts{SENT - arrived.size()};
        for (const auto& [id, flow] : captures.GetFlowMonitor()->GetFlowStats())
        {
            counts.lostInFlowMonitor += flow.lostPackets;
        }
        Simulator::Destroy();
        for (const auto& [name, text] : ReadFolder(folder / "ascii"))
        {
            std::istringstream lines(text);
            for (std::string line; std::getline(lines, line);)
            {
                counts.dropLines +=
                    line.rfind("d ", 0) == 0 && line.find(" > 7777") != std::string::npos ? 1 : 0;
            }
        }
        return counts;
    }

    static void ExpectAgreement(const Counts& counts)
    {
        EXPECT_GT(counts.missing, 10U);
        EXPECT_EQ(counts.lostInFlowMonitor, counts.missing);
        EXPECT_EQ(counts.dropLines, counts.missing);
    }

    static TopologyOptions Built(const std::string& name)
    {
        TopologyOptions options;
        options.name = name;
        options.servers = 3;
        if (name == "wifi" || name == "leaf-spine")
        {
            options.backgroundLoad = 0;
        }
        return options;
    }

    static ConsensusTopology Adopted(const std::string& kind)
    {
        return ConsensusTopology::Adopt(BuildUserNetwork(kind, 3));
    }

    Time m_end{Seconds(8)}; //!< of the run
    const std::vector<std::string> m_faults{"partition@3s+1s:node=1",
                                            "omission@3s+1s:node=1,loss=0.5",
                                            "host-crash@3s+1s:node=1",
                                            "host-crash@3s+1s:node=2"};
};

TEST_F(LostPackets, OfAnErrorModel)
{
    for (const char* name : {"lan", "csma", "mesh", "star", "leaf-spine"})
    {
        SCOPED_TRACE(name);
        const ConsensusTopology topology = BuildTopology(Built(name));
        InstallErrorModels(TENTH_OF_PACKETS, 1000);
        ExpectAgreement(Send(topology));
    }
}

TEST_F(LostPackets, OfTheOptionLoss)
{
    for (const char* name : {"lan", "csma", "wan", "wifi"})
    {
        SCOPED_TRACE(name);
        TopologyOptions options = Built(name);
        options.impairment.loss = 0.1;
        ExpectAgreement(Send(BuildTopology(options)));
    }
}

TEST_F(LostPackets, OfFaultsOnBuiltNetworks)
{
    for (const char* name : {"lan", "csma", "dumbbell", "wifi"})
    {
        for (const std::string& fault : m_faults)
        {
            SCOPED_TRACE(name + (": " + fault));
            const ConsensusTopology topology = BuildTopology(Built(name));
            FaultInjectorHelper().InstallFault(topology.Servers(), fault);
            ExpectAgreement(Send(topology));
        }
    }
}

TEST_F(LostPackets, OfFaultsOnNetworksOfTheUser)
{
    for (const char* kind : {"csma", "star", "ipv6", "lte"})
    {
        for (const std::string& fault : m_faults)
        {
            SCOPED_TRACE(kind + (": " + fault));
            const ConsensusTopology topology = Adopted(kind);
            FaultInjectorHelper().InstallFault(topology.Servers(), fault);
            ExpectAgreement(Send(topology));
        }
    }
}

TEST_F(LostPackets, AreNotThoseThatAFaultDelays)
{
    m_end = Seconds(20);
    for (const std::string name : {"lan", "csma", "star", "own csma", "own switch"})
    {
        SCOPED_TRACE(name);
        const bool isOwn = name.rfind("own ", 0) == 0;
        const ConsensusTopology topology =
            isOwn ? Adopted(name.substr(4)) : BuildTopology(Built(name));
        FaultInjectorHelper().InstallFault(topology.Servers(),
                                           "slow-link@3s:node=1,delay=30s,jitter=0s");
        const Counts counts = Send(topology);
        EXPECT_GT(counts.missing, 100U);
        EXPECT_EQ(counts.lostInFlowMonitor, counts.dropLines);
    }
}

TEST_F(LostPackets, AreNotThoseThatWaitForAThinOrLongLink)
{
    m_end = Seconds(20);
    for (const auto& [attribute, value] :
         {std::pair("DataRate", "2kbps"), std::pair("Delay", "30s")})
    {
        SCOPED_TRACE(attribute);
        const ConsensusTopology topology = Adopted("full-mesh");
        Config::SetFailSafe(std::string("/NodeList/*/DeviceList/*/") + attribute,
                            StringValue(value));
        Config::SetFailSafe(std::string("/ChannelList/*/") + attribute, StringValue(value));
        const Counts counts = Send(topology);
        EXPECT_GT(counts.missing, counts.dropLines + 50);
        EXPECT_EQ(counts.lostInFlowMonitor, counts.dropLines);
    }
}

TEST_F(LostPackets, AreThoseOverTenSecondsLateWhereDropsMayHaveNoTrace)
{
    m_end = Seconds(20);
    for (const char* kind : {"wifi", "ipv6", "lte"})
    {
        SCOPED_TRACE(kind);
        const ConsensusTopology topology = Adopted(kind);
        FaultInjectorHelper().InstallFault(topology.Servers(),
                                           "slow-link@3s:node=1,delay=30s,jitter=0s");
        const Counts counts = Send(topology);
        EXPECT_GT(counts.missing, 100U);
        EXPECT_EQ(counts.lostInFlowMonitor, counts.missing);
    }
}

TEST_F(LostPackets, CountOnceInTheFlowMonitorInSpiteOfFragmentsAndDuplicates)
{
    for (const auto& [bytes, duplicates] : {std::pair(6000U, 0.0), std::pair(100U, 0.5)})
    {
        TopologyOptions options = Built("star");
        options.impairment.duplicate = duplicates;
        const ConsensusTopology topology = BuildTopology(options);
        InstallErrorModels(TENTH_OF_PACKETS, 1000);
        const Counts counts = Send(topology, bytes);
        EXPECT_GT(counts.missing, 10U) << bytes;
        EXPECT_EQ(counts.lostInFlowMonitor, counts.missing) << bytes;
    }
}

} // namespace

} // namespace nctest
