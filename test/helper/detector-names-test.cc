// SPDX-License-Identifier: MIT
// NeuralFailureDetectorHelper::Install() takes the texts of the option --detector.
#include "adopted-fixture.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/shipped-file.h"
#include "support/temporary-folder.h"

#include <filesystem>
#include <set>
#include <sstream>

namespace nctest
{

namespace
{

class DetectorNames : public AdoptedTest
{
  protected:
    /** @return the label, model and attributes of each neural detector of a node */
    static std::string Describe(Ptr<Node> node)
    {
        std::ostringstream text;
        for (const auto& detector : NeuralFailureDetectorHelper::DetectorsOf(node))
        {
            text << detector->Label() << ' ' << detector->Describe().model;
            for (const char* name : {"Classes",
                                     "FalseAlarms",
                                     "Forecast",
                                     "Mistakes",
                                     "SuspicionThreshold",
                                     "HardTimeout"})
            {
                StringValue value;
                detector->GetAttribute(name, value);
                text << ' ' << name << '=' << value.Get();
            }
            text << '\n';
        }
        return text.str();
    }

    static std::string OfHelper(const std::string& text)
    {
        const NodeContainer servers = BuildTopology({}).Servers();
        RaftHelper().InstallServers(servers);
        NeuralFailureDetectorHelper().Install(servers, text);
        std::string description = Describe(servers.Get(0));
        Simulator::Destroy();
        return description;
    }

    static std::string OfOption(const std::string& text)
    {
        std::string arguments[] = {"my-program", "--quiet", "--duration=1ms", "--detector=" + text};
        char* words[] = {arguments[0].data(),
                         arguments[1].data(),
                         arguments[2].data(),
                         arguments[3].data()};
        std::string description;
        ConsensusScenarioMain(4, words, [&description](const ApplicationContainer& servers) {
            description = Describe(servers.Get(0)->GetNode());
        });
        return description;
    }
};

TEST_F(DetectorNames, GiveTheDetectorsOfTheOption)
{
    std::vector<std::string> texts{"neural",
                                   "neural:classes=0",
                                   "neural:mistakes=1,false-alarms=2,timeout=700ms",
                                   "neural:model=models/core.ncm,threshold=0.7",
                                   "neural:forecast=models/core.ncm",
                                   "alert-rules:missed=5",
                                   "neural,neural:mistakes=1,classes=0,alert-rules"};
    if (RefusalOf([] { neural::LoadBackend(); }).empty())
    {
        texts.insert(texts.end(),
                     {"lstm", "lstm:mistakes=1", "lstm:threshold=0.6", "lstm:threshold=0"});
    }
    for (const std::string& text : texts)
    {
        const std::string expected = OfOption(text);
        EXPECT_NE(expected, "") << text;
        EXPECT_EQ(OfHelper(text), expected) << text;
    }
    EXPECT_NE(OfHelper("neural:mistakes=7").find("Mistakes=7"), std::string::npos);
}

TEST_F(DetectorNames, WithABadKeyAreRefusedInOneLine)
{
    const std::pair<const char*, const char*> cases[] = {
        {"neural:clases=0", "no key 'clases'"},
        {"neural:classes=2", "classes=0 or classes=1"},
        {"neural:classifier=no", "classifier=0 or classifier=1"},
        {"neural:classifier=0,threshold=0.5", "expected only one of them"},
        {"neural:timeout=soon", "a timeout"},
        {"neural:model=alert-rules", "the detector alert-rules in its place"},
        {"neural:false-positives=3,threshold=0.5", "expected only one of them"},
        {"neural,phi-gausian", "unknown detector 'phi-gausian'"},
    };
    for (const auto& [text, cause] : cases)
    {
        const std::string refusal = RefusalOf([text = text] { OfHelper(text); });
        EXPECT_NE(refusal.find(cause), std::string::npos) << refusal;
        Simulator::Destroy();
    }
}

TEST_F(DetectorNames, OfAllKindsWatchAllServersAlsoFromOnlySomeOfThem)
{
    for (const uint32_t equipped : {5, 2, 1})
    {
        SCOPED_TRACE(equipped);
        const NodeContainer servers = BuildTopology({}).Servers();
        RaftHelper().InstallServers(servers);
        NodeContainer some;
        for (uint32_t i = 0; i < equipped; ++i)
        {
            some.Add(servers.Get(i));
        }
        const auto neural = NeuralFailureDetectorHelper().Install(some, "neural,phi-gaussian");
        NeuralFailureDetectorHelper().Install(some, "fixed-timeout,swim");
        FaultInjectorHelper().InstallFault(servers, "host-crash@10s:node=5");
        RunUntil(Seconds(25));

        ASSERT_EQ(neural.size(), equipped);
        EXPECT_EQ(neural[0]->Describe().model, neural::ShippedFile("models/vitals.ncm"));
        EXPECT_EQ(neural[0]->OpinionOf(5).failureClass, neural::FailureClass::CRASHED);
        auto detectors = servers.Get(0)->GetObject<FailureDetectorBank>()->GetSources();
        detectors.push_back(PeekPointer(neural[0]));
        detectors.push_back(PeekPointer(FindApplication<SwimApplication>(servers.Get(0))));
        std::set<std::string> right;
        for (const detection::SuspicionSource* detector : detectors)
        {
            if (detector->OpinionOf(5).suspected && !detector->OpinionOf(4).suspected)
            {
                right.insert(detector->Label());
            }
        }
        EXPECT_EQ(right,
                  (std::set<std::string>{"fixed-timeout", "neural", "phi-gaussian", "swim"}));
        EXPECT_EQ(NeuralFailureDetectorHelper::DetectorsOf(servers.Get(4)).size(), equipped / 5);
        Simulator::Destroy();
    }
}

TEST_F(DetectorNames, GiveWayToAFileOfThatName)
{
    const TemporaryFolder folder;
    const auto before = std::filesystem::current_path();
    std::filesystem::current_path(folder.path);
    for (const std::string name : {"neural", "neural:2", "a,b=c.ncm"})
    {
        std::filesystem::copy_file(neural::ShippedFile("models/core.ncm"), name);
        EXPECT_EQ(OfHelper(name).rfind("neural " + name + " ", 0), 0U) << name;
    }
    std::filesystem::current_path(before);
}

} // namespace

} // namespace nctest
