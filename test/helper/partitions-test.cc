// SPDX-License-Identifier: MIT
// Partitions that no fault has injected are found in the network's state, and agree with packets.
#include "adopted-fixture.h"
#include "model/faults/partition-watch.h"

#include "ns3/ipv4.h"
#include "ns3/mobility-model.h"
#include "ns3/node-list.h"

namespace nctest
{

namespace
{

class Partitions : public NetworkTest
{
  protected:
    void Watch(const std::string& kind)
    {
        m_hosts = BuildUserNetwork(kind, 3);
        Listen(m_hosts);
        m_watch->Start(m_hosts, Seconds(5));
    }

    void Move(double at, uint32_t host, double metres)
    {
        At(Seconds(at), [=, this] {
            const auto mobility = m_hosts.Get(host - 1)->GetObject<MobilityModel>();
            mobility->SetPosition(mobility->GetPosition() + Vector(0, metres, 0));
        });
    }

    /** @return the directions without a path at a time, as faults.csv has them */
    std::string CutAt(double seconds) const
    {
        faults::FaultLog log;
        m_watch->AddTo(log);
        std::vector<faults::Cut> cuts;
        for (const faults::CutSpan& each : log.cuts)
        {
            if (each.span.Contains(std::chrono::milliseconds(std::lround(1000 * seconds))))
            {
                cuts.push_back(each.cut);
            }
        }
        std::sort(cuts.begin(), cuts.end());
        return faults::FormatCuts(cuts);
    }

    NodeContainer m_hosts;
    Ptr<PartitionWatch> m_watch = CreateObject<PartitionWatch>();
};

using OutOfRange = Partitions;

INSTANTIATE_TEST_SUITE_P(
    Adopted,
    OutOfRange,
    testing::Values("adhoc", "aodv", "olsr", "dot11s", "wifi", "lowpan", "lte"),
    NameOfNetwork);

TEST_P(OutOfRange, AHostIsPartitionedWhileItIsAway)
{
    Watch(GetParam());
    Move(8, 3, 1e6);
    RunUntil(Seconds(14));

    EXPECT_EQ(CutAt(7), "");
    EXPECT_EQ(CutAt(12), "1-3/2-3");
    EXPECT_EQ(Heard(m_hosts.Get(2), m_hosts.Get(0), 9, 14), 0);
}

using BehindRelay = Partitions;

INSTANTIATE_TEST_SUITE_P(Adopted, BehindRelay, testing::ValuesIn(UserLines()), NameOfNetwork);

TEST_P(BehindRelay, HostsArePartitionedWhileItIsDownAndTheRelayIsNot)
{
    Watch(GetParam());
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@10s+2.5s:node=2,exact=1");
    RunUntil(Seconds(20));

    EXPECT_EQ(CutAt(9.9), "");
    EXPECT_EQ(CutAt(10.1), "1-3");
    EXPECT_EQ(CutAt(12.4), "1-3");
    EXPECT_EQ(CutAt(19.5), "");
}

TEST_F(Partitions, AnAbsenceOfUnderASecondIsNone)
{
    Watch("adhoc");
    Move(8.05, 3, 100);
    Move(8.85, 3, -100);
    Move(12.05, 3, 100);
    Move(13.25, 3, -100);
    RunUntil(Seconds(15));

    faults::FaultLog log;
    m_watch->AddTo(log);
    std::ostringstream file;
    faults::WriteFaults(file, log);
    EXPECT_EQ(file.str(),
              "start_s,end_s,kind,target,detail,class,cause\n"
              "12.100000000,13.300000000,partition,1-3/2-3,cause=no-path,partitioned,\n");
}

TEST_F(Partitions, TheRangeIsThatOfTheRadios)
{
    Watch("adhoc");
    Move(6, 3, 50); // 50.4 m from host 1
    Move(9, 3, 2);
    RunUntil(Seconds(12));

    EXPECT_EQ(CutAt(7), "");
    EXPECT_GT(Heard(m_hosts.Get(2), m_hosts.Get(0), 6, 9), 0.9);
    EXPECT_EQ(CutAt(10), "1-3/2-3");
    EXPECT_EQ(Heard(m_hosts.Get(2), m_hosts.Get(0), 9.1, 12), 0);
}

TEST_F(Partitions, AHostInBetweenIsNoPathWithoutRouting)
{
    Watch("adhoc-line");
    RunUntil(Seconds(8));
    EXPECT_EQ(CutAt(6), "1-3");
}

TEST_F(Partitions, WithDsrAHostInBetweenIsAPath)
{
    Watch("dsr-line");
    Move(10, 2, 1000);
    RunUntil(Seconds(12));
    EXPECT_GT(Heard(m_hosts.Get(2), m_hosts.Get(0), 6, 10), 0.5);
    EXPECT_EQ(CutAt(7), "");
    EXPECT_EQ(CutAt(11), "1-2/1-3/2-3");
}

TEST_F(Partitions, RoutersWithOnlyLinkLocalAddressesAreFollowed)
{
    Watch("ripng");
    FaultInjectorHelper().InstallFault(NodeList::GetNode(NodeList::GetNNodes() - 1),
                                       "host-crash@30s:node=1");
    RunUntil(Seconds(33));
    EXPECT_GT(Heard(m_hosts.Get(2), m_hosts.Get(0), 25, 30), 0.9);
    EXPECT_EQ(CutAt(28), "");
    EXPECT_EQ(CutAt(32), "1-3/2-3");
}

TEST_F(Partitions, AnInterfaceThatIsDownIsOne)
{
    Watch("star");
    At(Seconds(6), [this] { m_hosts.Get(0)->GetObject<Ipv4>()->SetDown(1); });
    RunUntil(Seconds(9));
    EXPECT_EQ(CutAt(5.5), "");
    EXPECT_EQ(CutAt(7), "1-2/1-3");
}

TEST_F(Partitions, ANeighbourThatArpHasGivenUpIsOne)
{
    Watch("csma");
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@0s+8s:node=3,exact=1");
    RunUntil(Seconds(20));
    EXPECT_EQ(CutAt(15), "1>3/2>3");
    EXPECT_EQ(Heard(m_hosts.Get(0), m_hosts.Get(2), 8, 20), 0);
}

TEST_F(Partitions, LostHeartbeatsAreNone)
{
    Watch("adhoc");
    FaultInjectorHelper().InstallFault(m_hosts, "omission@6s:node=3,loss=0.95");
    RunUntil(Seconds(12));
    EXPECT_EQ(CutAt(10), "");
    EXPECT_LT(Heard(m_hosts.Get(2), m_hosts.Get(0), 7, 12), 0.15);
}

} // namespace

} // namespace nctest
