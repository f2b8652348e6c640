// What users see of the neural failure detector: its attributes and trace sources.

#include "neural-failure-detector.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/pointer.h"
#include "ns3/string.h"

#include <sstream>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(NeuralFailureDetector);

TypeId
NeuralFailureDetector::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::NeuralFailureDetector")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<NeuralFailureDetector>()
            .AddAttribute("Classes",
                          "Whether the detector also classifies peers. Without classes, it "
                          "simulates much faster. Set it before Install()",
                          BooleanValue(neural::DetectorSettings().classes),
                          MakeBooleanAccessor(&NeuralFailureDetector::m_classes),
                          MakeBooleanChecker())
            .AddAttribute("AnomalyScores",
                          "Whether verdicts have an anomaly score even if nothing is connected to "
                          "Anomaly. It takes half of the time of an LSTM autoencoder",
                          BooleanValue(true),
                          MakeBooleanAccessor(&NeuralFailureDetector::m_anomalyScores),
                          MakeBooleanChecker())
            .AddAttribute("FalseAlarms",
                          "Target for wrong reports: how often per hour this node may report a "
                          "fault of a healthy peer",
                          DoubleValue(neural::DetectorSettings().wrongReports),
                          MakeDoubleAccessor(&NeuralFailureDetector::m_falseAlarms),
                          MakeDoubleChecker<double>(1e-6, 1e6))
            .AddAttribute("Forecast",
                          "Model file or TorchScript module whose forecast sets the deadlines; if "
                          "empty, the model's own. Set it before Install()",
                          StringValue(""),
                          MakeStringAccessor(&NeuralFailureDetector::m_forecast),
                          MakeStringChecker())
            .AddAttribute("ShareForecast",
                          "Whether to share doubts and suspicions with the node's other detectors "
                          "that have this attribute and the same Forecast, Mistakes and "
                          "HardTimeout. Together they send the traffic of one detector",
                          BooleanValue(true),
                          MakeBooleanAccessor(&NeuralFailureDetector::m_shareForecast),
                          MakeBooleanChecker())
            .AddAttribute("Mistakes",
                          "Target for the false positives per hour and peer, which lets the "
                          "forecast raise suspicions. 0 means 3 if the forecast does so anyway. "
                          "Set it before Install()",
                          DoubleValue(0),
                          MakeDoubleAccessor(&NeuralFailureDetector::m_mistakes),
                          MakeDoubleChecker<double>(0, 1e6))
            .AddAttribute(
                "SuspicionThreshold",
                "Summed probability of the SuspectClasses at which a peer is suspected, which lets "
                "the classifier raise suspicions. 0 means 0.5 if the classifier does so anyway. "
                "Set it before Install()",
                DoubleValue(0),
                MakeDoubleAccessor(&NeuralFailureDetector::m_threshold),
                MakeDoubleChecker<double>(0, 1))
            .AddAttribute("SuspectClasses",
                          "Names of the classes that count as suspicion, separated by commas",
                          StringValue("crashed,partitioned"),
                          MakeStringAccessor(&NeuralFailureDetector::SetSuspectClasses,
                                             &NeuralFailureDetector::GetSuspectClasses),
                          MakeStringChecker())
            .AddAttribute("HardTimeout",
                          "Silence after which a peer is suspected in any case. 0 means no limit "
                          "if the forecast raises suspicions, and otherwise 2 s",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_hardTimeout),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("OverdueFactor",
                          "A heartbeat is overdue this many mean intervals, plus "
                          "OverdueDeviations, after the last one",
                          DoubleValue(1.5),
                          MakeDoubleAccessor(&NeuralFailureDetector::m_overdueFactor),
                          MakeDoubleChecker<double>(1, 1000))
            .AddAttribute(
                "OverdueDeviations",
                "Standard deviations of the interval that are added before a heartbeat is overdue",
                DoubleValue(4),
                MakeDoubleAccessor(&NeuralFailureDetector::m_overdueDeviations),
                MakeDoubleChecker<double>(0, 1000))
            .AddAttribute("OverdueRepeat",
                          "Time between two classifications of a peer whose heartbeat is overdue",
                          TimeValue(MilliSeconds(25)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_overdueRepeat),
                          MakeTimeChecker(MicroSeconds(100)))
            .AddAttribute("InferenceCost",
                          "Time that the host's processor spends on each row that is scored",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_inferenceCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("Service",
                          "The inference service, which the detectors of one Install() share",
                          TypeId::ATTR_GET,
                          PointerValue(),
                          MakePointerAccessor(&NeuralFailureDetector::m_service),
                          MakePointerChecker<NeuralInferenceService>())
            .AddTraceSource("SuspectedPeers",
                            "The number of peers that are suspected; 0 while the process is down",
                            MakeTraceSourceAccessor(&NeuralFailureDetector::m_suspectedPeers),
                            "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("Unfamiliar",
                            "The model has long reported most peers as faulty, so the cluster is "
                            "unlike its training data",
                            MakeTraceSourceAccessor(&NeuralFailureDetector::m_unfamiliarTrace),
                            "ns3::NeuralFailureDetector::UnfamiliarCallback")
            .AddTraceSource(
                "Anomaly",
                "The anomaly score of a peer rose over the model's threshold, or fell back",
                MakeTraceSourceAccessor(&NeuralFailureDetector::m_anomalyTrace),
                "ns3::NeuralFailureDetector::AnomalyCallback")
            .AddTraceSource("Deadline",
                            "The deadline of a peer's next heartbeat was set, for a reason",
                            MakeTraceSourceAccessor(&NeuralFailureDetector::m_deadlineTrace),
                            "ns3::NeuralFailureDetector::DeadlineCallback")
            .AddTraceSource("Verdict",
                            "The classifier has scored a peer",
                            MakeTraceSourceAccessor(&NeuralFailureDetector::m_verdictTrace),
                            "ns3::NeuralFailureDetector::VerdictCallback")
            .AddTraceSource("Suspicion",
                            "A peer is suspected or trusted again",
                            MakeTraceSourceAccessor(&NeuralFailureDetector::m_suspicionTrace),
                            "ns3::NeuralFailureDetector::SuspicionCallback");
    return tid;
}

void
NeuralFailureDetector::SetSuspectClasses(std::string classes)
{
    std::array<bool, neural::CLASS_COUNT> suspect{};
    std::istringstream names(classes);
    std::string name;
    while (std::getline(names, name, ','))
    {
        suspect[static_cast<std::size_t>(neural::ParseFailureClass(name))] = true;
    }
    m_suspect = suspect;
}

std::string
NeuralFailureDetector::GetSuspectClasses() const
{
    std::string names;
    for (std::size_t i = 0; i < neural::CLASS_COUNT; ++i)
    {
        if (m_suspect[i])
        {
            names += (names.empty() ? "" : ",") + neural::FailureClassNames()[i];
        }
    }
    return names;
}

} // namespace ns3
