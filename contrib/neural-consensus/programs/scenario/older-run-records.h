#ifndef OLDER_RUN_RECORDS_H
#define OLDER_RUN_RECORDS_H

#include "model/environment/net/host-id.h"
#include "programs/files/run-recorder.h"
#include "programs/scenario/figures/run-qos.h"
#include "programs/scenario/printing/summary-forms.h"

#include "ns3/failure-detector-bank.h"
#include "ns3/swim-application.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

/**
 * @file
 * Recorder and summary of a run as older programs call them.
 */
namespace ns3
{

/** RunRecorder, with a function for each sort of detector. */
class ConsensusRunRecorder : public RunRecorder
{
  public:
    /** @param files which to write; throws where one cannot be written */
    explicit ConsensusRunRecorder(const Files& files)
        : RunRecorder(files, Time(0))
    {
    }

    void WatchBank(Ptr<FailureDetectorBank> bank)
    {
        for (detection::SuspicionSource* detector : bank->GetSources())
        {
            WatchOn(bank->GetObject<Node>(), *detector);
        }
    }

    void WatchSwim(Ptr<SwimApplication> member)
    {
        WatchDetector(HostIdOf(member->GetNode()), *member, member);
    }

    void WatchNeural(Ptr<NeuralFailureDetector> detector)
    {
        WatchOn(detector->GetObserver()->GetObject<Node>(), *detector);
        WatchVerdicts(detector);
    }

  private:
    void WatchOn(Ptr<Node> node, detection::SuspicionSource& detector)
    {
        WatchDetector(HostIdOf(node), detector, FindApplication<HeartbeatMonitor>(node));
    }
};

/** RunSummary, which brings the quality of service along. */
class ConsensusRunSummary : private RunQos, public RunSummary
{
  public:
    /**
     * @param recorder of the finished run; has to outlive this
     * @param log what was broken, likewise
     * @param pairs (observer, target) under watch
     * @param detectors labels of those that ran, in the order asked for
     * @param span of the run
     */
    ConsensusRunSummary(ConsensusRunRecorder& recorder,
                        const faults::FaultLog& log,
                        std::vector<ObserverPair> pairs,
                        const std::vector<std::string>& detectors,
                        const RunSpan& span)
        : RunQos(recorder.GetRecord(), log, std::move(pairs), detectors, span),
          RunSummary(recorder.GetRecord(), log, *this, Classifiers(detectors))
    {
        RunSetting setting;
        setting.protocol.title = "Raft";
        SetSetting(setting);
    }

    using RunSummary::GetDetectors;

    void Print(std::ostream& out) const
    {
        PrintVerbose(out, *this);
    }

  private:
    static std::vector<std::string> Classifiers(const std::vector<std::string>& detectors)
    {
        const bool ran = std::count(detectors.begin(), detectors.end(), "neural") > 0;
        return ran ? std::vector<std::string>{"neural"} : std::vector<std::string>{};
    }
};

} // namespace ns3

#endif /* OLDER_RUN_RECORDS_H */
