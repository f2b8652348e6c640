#include "programs/truth/fault-labeller.h"

#include <gtest/gtest.h>

using namespace ns3::faults;
using ns3::Nanos;
using namespace std::chrono_literals;

namespace
{

/** Five servers, heartbeats each 100 ms; server 1 looks at server 2. */
class LabelSight : public testing::Test
{
  protected:
    LabelSight()
    {
        m_options.servers = 5;
        m_options.pathLatency = 10ms;
    }

    /** @return who could tell: c, w and v for the profiles, 2 for the rules of version 2 */
    std::string Who(Nanos t, uint32_t observer = 1, uint32_t target = 2) const
    {
        const FaultLabel label = FaultLabeller(m_log, m_options).At(t, observer, target);
        return std::string(label.identifiableCore ? "c" : "") + (label.identifiable ? "w" : "") +
               (label.identifiableVitals ? "v" : "") + (label.identifiableV2 ? "2" : "");
    }

    void CutWay(uint32_t from, uint32_t to, Nanos start, Nanos end)
    {
        m_log.cuts.push_back({{start, end}, {from, to}});
    }

    void Weaken(uint32_t node, std::string subtype, Nanos delay, double loss)
    {
        SymptomSpan span;
        span.span = {10s, 20s};
        span.node = node;
        span.subtype = std::move(subtype);
        span.delay = delay;
        span.loss = loss;
        m_log.symptoms.push_back(span);
    }

    FaultLog m_log;
    LabelOptions m_options;
};

} // namespace

TEST_F(LabelSight, ACutTakesWitnessesUnlessHeartbeatsGetThrough)
{
    CutWay(1, 2, 10s, 15s);
    EXPECT_EQ(Who(12s), "cwv2") << "heartbeats without answers";
    CutWay(2, 1, 10s, 15s);
    EXPECT_EQ(Who(12s), "wv2") << "by itself as silent as the dead";
}

TEST_F(LabelSight, ACutOfTwoHeartbeatsIsNothingButLoss)
{
    CutWay(1, 2, 10s, 10s + 299ms);
    CutWay(2, 1, 10s, 10s + 299ms);
    EXPECT_EQ(Who(10s + 290ms), "2");
}

TEST_F(LabelSight, SeveralThatFallSilentAtOnceHaveNotCrashed)
{
    for (const uint32_t far : {2, 3})
    {
        for (const uint32_t near : {1, 4, 5})
        {
            CutWay(far, near, 10s, 15s);
            CutWay(near, far, 10s, 15s);
        }
    }
    EXPECT_EQ(Who(12s), "wv") << "nobody hears both sides, but 3 went, too";
    EXPECT_EQ(Who(12s, 2, 1), "wv");
    m_log.downs.push_back({{5s, 15s}, 3, true, std::nullopt});
    EXPECT_EQ(Who(12s), "") << "3 was silent before";
    EXPECT_EQ(Who(12s, 1, 3), "") << "a dead server behind a cut";
}

TEST_F(LabelSight, SilenceIsACrashIfThereIsNobodyToAsk)
{
    m_log.downs.push_back({{10s, 15s}, 2, true, std::nullopt});
    EXPECT_EQ(Who(12s), "cwv2");
}

TEST_F(LabelSight, AWeakObserverKnowsItByItsOtherPeersAlone)
{
    Weaken(1, "cpu", 50ms, 0);
    EXPECT_EQ(Who(12s), "wv2") << "the peer is healthy";
    EXPECT_EQ(Who(12s, 3, 2), "cwv2");
    EXPECT_EQ(Who(21s), "wv2") << "the last window still shows it";
    EXPECT_EQ(Who(23s), "cwv2");
}

TEST_F(LabelSight, ASlowDiskShowsInEntriesThatWaitOrInWriteTimes)
{
    Weaken(2, "disk", 20ms, 0);
    EXPECT_EQ(Who(10s + 500ms), "2") << "nothing was written, and no reading taken";
    EXPECT_EQ(Who(12s), "v2");
    m_log.undurable.push_back({{12s, 12s + 100ms}, 2});
    EXPECT_EQ(Who(13s), "v2");
    m_log.undurable.push_back({{12s + 200ms, 12s + 300ms}, 2});
    EXPECT_EQ(Who(13s), "wv2") << "two heartbeats' worth";
    EXPECT_EQ(Who(15s), "v2") << "which are past";
}

TEST_F(LabelSight, LossTakesThreeMessagesToBeMoreThanThatOfTheNetwork)
{
    Weaken(2, "omission", 0ns, 0.1);
    EXPECT_EQ(Who(11s), "2") << "two are expected";
    EXPECT_EQ(Who(11s + 500ms), "cwv2");
}

TEST_F(LabelSight, NobodyIsAskedForSilenceThatIsMeant)
{
    for (int i = 0; i < 10; ++i)
    {
        m_log.deviations.push_back(
            {10s + i * 100ms, 2, 1, FaultKind::BYZANTINE_SELECTIVE, true, 0});
    }
    EXPECT_EQ(Who(11s), "2") << "a link that loses as much looks the same";
}

TEST_F(LabelSight, ATwinTakesSomebodyWhoHearsTheOther)
{
    m_log.deviations.push_back({10s, 2, 1, FaultKind::BYZANTINE_TWIN, false, 50});
    EXPECT_EQ(Who(11s), "wv2");
    m_log.deviations.push_back({12s, 2, 1, FaultKind::BYZANTINE_LYING, false, 50});
    EXPECT_EQ(Who(13s), "cwv2") << "a lie beyond the noise shows by itself";
}
