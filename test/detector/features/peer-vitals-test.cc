#include "peer-panel-fixture.h"

#include <cmath>
#include <gtest/gtest.h>

using namespace ns3::neural;
using namespace std::chrono_literals;
using ns3::detection::VitalSigns;
using ns3::neural::test::Nanos;
using ns3::neural::test::PeerPanelTest;

TEST_F(PeerPanelTest, ComparesVitalsWithWhatIsUsualForTheHost)
{
    m_panel.OnVitals(0, VitalSigns{1e-4, 0, 0, 0, {0.5, 1, 1, 0.8}});
    m_panel.Add(0, 100ms, {});
    m_panel.Finish();
    EXPECT_NEAR(At(2, 100ms, WRITE_TIME), 0, 0.1) << "as usual, whatever that is";
    EXPECT_NEAR(At(2, 100ms, MEMORY_LEFT), 1, 0.1);
    m_panel.OnVitals(0, VitalSigns{31e-4, 0, 0, 0, {0.2, 1, 1, 0.2}});
    EXPECT_NEAR(At(2, 200ms, WRITE_TIME), 4, 0.1) << "octaves above";
    EXPECT_NEAR(At(2, 200ms, MEMORY_LEFT), 0.4, 0.04) << "of what is usual";
    EXPECT_NEAR(At(2, 200ms, MEMORY_LEFT_CHANGE), -0.6, 0.06);
    EXPECT_NEAR(At(2, 200ms, LINK_LEFT), 1, 0.1);
    EXPECT_NEAR(At(2, 200ms, DISK_LEFT), 0.25, 0.03);
}

TEST_F(PeerPanelTest, ScoresAHostMetricByItsOwnHealthySpread)
{
    FeatureRow heard{};
    heard[MESSAGE_RATE] = 1;
    const auto tick = [&](Nanos now, double calmLeft, double noisyLeft) {
        m_panel.OnVitals(0, VitalSigns{1e-3, 0, 0, 0, {calmLeft, 1, 1, 1}});
        m_panel.OnVitals(1, VitalSigns{1e-3, 0, 0, 0, {noisyLeft, 1, 1, 1}});
        m_panel.OnVitals(2, VitalSigns{1e-3, 0, 0, 0, {0.6, 1, 1, 1}});
        for (const std::size_t index : {0, 1, 2})
        {
            m_panel.Add(index, now, heard);
        }
        m_panel.Finish();
    };
    for (int i = 1; i <= 1200; ++i)
    {
        tick(i * 100ms, 0.6, i % 2 ? 0.4 : 0.8);
    }
    tick(120100ms, 0.4, 0.4);
    EXPECT_NEAR(At(2, 121s, MEMORY_USED), At(3, 121s, MEMORY_USED), 0.01);
    EXPECT_NEAR(std::sinh(At(2, 121s, MEMORY_SCORE)), 20, 1) << "deviations, on the calm host";
    EXPECT_NEAR(std::sinh(At(3, 121s, MEMORY_SCORE)), 1, 0.1) << "and on the noisy one";
    EXPECT_EQ(At(2, 121s, WRITE_TIME_SCORE), 0);
}

TEST_F(PeerPanelTest, ASlowDiskDoesNotMakeACalmHostLookNoisy)
{
    // The writes of peer 2 vary by 0.3 octaves, and take 50 times as long from 15 s on. Those of
    // peer 3 vary by 1.5 octaves, its memory by 3 %, and its quota by 7 %.
    for (int second = 1; second <= 30; ++second)
    {
        const int odd = second % 2;
        const double write = second > 15 ? 0.5 : 0.01;
        m_panel.OnVitals(0, VitalSigns{write * std::exp2(0.3 * odd), 0, 0, 0, {0.5, 0.5, 1, 1}});
        m_panel.OnVitals(1,
                         VitalSigns{0.01 * std::exp2(1.5 * odd),
                                    0,
                                    0,
                                    0,
                                    {0.5 + 0.03 * odd, 0.5 + 0.07 * odd, 1, 1}});
        m_panel.Add(0, second * 1s, {});
        m_panel.Add(1, second * 1s, {});
        m_panel.Finish();
    }
    EXPECT_NEAR(At(2, 30s, WRITE_TIME_NOISE), 2, 0.15);
    EXPECT_NEAR(At(3, 30s, WRITE_TIME_NOISE), 4, 0.15);
    EXPECT_NEAR(At(2, 30s, MEMORY_NOISE), 0, 0.15);
    EXPECT_NEAR(At(3, 30s, MEMORY_NOISE), 2, 0.15);
    EXPECT_NEAR(At(3, 30s, QUOTA_NOISE), 3, 0.15);
}
