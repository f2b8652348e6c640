// SPDX-License-Identifier: MIT
#include "model/detector/features/baseline.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

TEST(Baseline, HoldsDuringAFaultAndLearnsAnyOtherChange)
{
    struct Phase
    {
        int seconds;
        float value;
        bool standsOut;
    };

    struct Case
    {
        std::string what;
        std::vector<Phase> phases; //!< after five minutes at 10
        float level;
    };

    const std::vector<Case> cases{
        {"a short fault", {{20, 100, true}}, 10},
        {"a fault of an hour", {{3600, 100, true}}, 10},
        {"a short change of all peers", {{20, 100, false}}, 10},
        {"a lasting change of all peers", {{70, 100, false}}, 100},
        {"the other peers have learned it first", {{50, 100, false}, {20, 100, true}}, 100},
        {"the observer is slow during a fault", {{300, 100, true}, {40, 300, false}}, 10},
        {"a change after a fault", {{300, 100, true}, {70, 10, false}, {70, 50, false}}, 50},
        {"a lasting improvement", {{70, -50, false}}, -50},
    };
    for (const Case& c : cases)
    {
        ns3::neural::Baseline baseline(0.1F);
        std::vector<Phase> phases{{300, 10, false}};
        phases.insert(phases.end(), c.phases.begin(), c.phases.end());
        for (const Phase& phase : phases)
        {
            for (int tick = 0; tick < 10 * phase.seconds; ++tick)
            {
                const float noise = tick % 2 == 0 ? 1 : -1;
                baseline.Take(phase.value + noise, 0.1F, phase.standsOut);
            }
        }
        EXPECT_NEAR(baseline.Level(), c.level, 2) << c.what;
    }
}
