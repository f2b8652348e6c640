// Which detectors run, how files call them, and which of them drives elections.
#include "programs/scenario/setup/scenario-options.h"

#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{

namespace
{

ScenarioOptions
Parse(std::vector<std::string> arguments)
{
    arguments.insert(arguments.begin(), "consensus-scenario");
    std::vector<char*> argv;
    for (std::string& argument : arguments)
    {
        argv.push_back(argument.data());
    }
    return ParseScenarioOptions(static_cast<int>(argv.size()), argv.data());
}

/** Lets server 1 go first. */
class FirstFirst : public raft::HealthPolicy
{
  public:
    using HealthPolicy::HealthPolicy;

    double PlaceInRange(const raft::RaftCore& core, double random) const override;
};

double
FirstFirst::PlaceInRange(const raft::RaftCore& /* core */, double /* random */) const
{
    return 0;
}

} // namespace

TEST(ElectionOptions, ServersStandByAPolicyThatTheProgramRegistered)
{
    raft::RegisterElectionPolicy<FirstFirst>("first-first");
    const auto policy = Parse({"--act-on=swim:delay=first-first,replace=slow"}).actOn->policy;
    ASSERT_NE(dynamic_cast<const FirstFirst*>(policy.get()), nullptr);
    EXPECT_NE(policy->WhyReplace(raft::Health::SLOW), nullptr);
    EXPECT_EQ(policy->WhyReplace(raft::Health::CRASHED), nullptr);
    EXPECT_NE(Parse({"--help"}).helpText.find("first-first"), std::string::npos);
    EXPECT_THROW(raft::RegisterElectionPolicy<FirstFirst>("rank"), std::invalid_argument);
}

TEST(DetectorOptions, ElectionsAreDrivenByADetectorThatRunsOrByOneMore)
{
    struct Case
    {
        std::vector<std::string> arguments;
        std::vector<std::string> labels; //!< of all that run
        std::size_t driving;             //!< index of the one that drives elections
    };

    const std::string strict = "phi-gaussian:threshold=12";
    const std::vector<Case> cases{
        {{"--act-on=swim"}, {"swim"}, 0},
        {{"--detector=swim", "--act-on=swim:delay=rank"}, {"swim"}, 0},
        {{"--detector=swim", "--act-on=bertier"}, {"swim", "bertier"}, 1},
        {{"--detector=" + strict, "--act-on=" + strict}, {"phi-gaussian"}, 0},
        // The one that files call so.
        {{"--detector=" + strict, "--act-on=phi-gaussian"}, {"phi-gaussian"}, 0},
        {{"--detector=phi-gaussian," + strict, "--act-on=phi-gaussian"},
         {"phi-gaussian", strict},
         0},
        {{"--detector=phi-gaussian", "--act-on=" + strict}, {"phi-gaussian", strict}, 1},
        {{"--detector=neural:threshold=0.9", "--act-on=neural"}, {"neural"}, 0},
    };
    for (const Case& each : cases)
    {
        const std::string line = testing::PrintToString(each.arguments);
        const ScenarioOptions options = Parse(each.arguments);
        std::vector<std::string> labels;
        for (const DetectorRequest& detector : options.detectors)
        {
            labels.push_back(detector.label);
        }
        EXPECT_EQ(labels, each.labels) << line;
        ASSERT_TRUE(options.actOn) << line;
        EXPECT_EQ(options.actOn->detector, options.detectors.at(each.driving).text) << line;
    }
}

} // namespace ns3
