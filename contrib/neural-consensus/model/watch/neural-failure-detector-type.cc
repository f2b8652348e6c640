// What users see of the neural failure detector: its attributes and trace sources.

#include "neural-failure-detector.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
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
                          "Whether it classifies peers, too; suspicions alone are far faster "
                          "to simulate. Set it before Install()",
                          BooleanValue(true),
                          MakeBooleanAccessor(&NeuralFailureDetector::m_classes),
                          MakeBooleanChecker())
            .AddAttribute("AnomalyScores",
                          "Whether verdicts have an anomaly score even if nothing is connected to "
                          "Anomaly. It takes half of the time of an LSTM autoencoder",
                          BooleanValue(true),
                          MakeBooleanAccessor(&NeuralFailureDetector::m_anomalyScores),
                          MakeBooleanChecker())
            .AddAttribute(
                "FalseAlarms",
                "Promised rate, per hour of this node, of classes named for healthy peers",
                DoubleValue(1),
                MakeDoubleAccessor(&NeuralFailureDetector::m_falseAlarms),
                MakeDoubleChecker<double>(1e-6, 1e6))
            .AddAttribute("Forecast",
                          "Model file or module of TorchScript whose forecast decides on "
                          "suspicions. Empty: that of the model. Set it before Install()",
                          StringValue(""),
                          MakeStringAccessor(&NeuralFailureDetector::m_forecast),
                          MakeStringChecker())
            .AddAttribute(
                "SlownessAlarm",
                "Whether a rule by hand reports a peer as slow after its first late "
                "message. The helper sets it for older model files, and with SuspicionThreshold",
                BooleanValue(false),
                MakeBooleanAccessor(&NeuralFailureDetector::m_slownessAlarm),
                MakeBooleanChecker())
            .AddAttribute(
                "Mistakes",
                "Promised rate, per hour of a peer, of suspicions of healthy peers. 0: 3 with a "
                "forecast; without, none, and SuspicionThreshold alone counts",
                DoubleValue(0),
                MakeDoubleAccessor(&NeuralFailureDetector::m_mistakes),
                MakeDoubleChecker<double>(0, 1e6))
            .AddAttribute("SuspicionThreshold",
                          "Summed probability of SuspectClasses from which a peer is suspected. 0: "
                          "the forecast decides in its place; without one it is 0.5",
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
                          "Silence after which a peer is suspected whatever the network says. 0: "
                          "none with a forecast; without one it is 2 s",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_hardTimeout),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("OverdueFactor",
                          "A heartbeat is overdue this many mean intervals after the last one",
                          DoubleValue(1.5),
                          MakeDoubleAccessor(&NeuralFailureDetector::m_overdueFactor),
                          MakeDoubleChecker<double>(1, 1000))
            .AddAttribute("OverdueDeviations",
                          "and this many standard deviations of the interval",
                          DoubleValue(4),
                          MakeDoubleAccessor(&NeuralFailureDetector::m_overdueDeviations),
                          MakeDoubleChecker<double>(0, 1000))
            .AddAttribute("OverdueRepeat",
                          "Time between two looks at a peer whose heartbeat is overdue",
                          TimeValue(MilliSeconds(25)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_overdueRepeat),
                          MakeTimeChecker(MicroSeconds(100)))
            .AddAttribute("InferenceCost",
                          "Time that the host's processor spends on each row that is scored",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&NeuralFailureDetector::m_inferenceCost),
                          MakeTimeChecker(Time(0)))
            .AddTraceSource("Unfamiliar",
                            "Most peers have been reported as weak for long: the cluster is unlike "
                            "those of the training",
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
                            "A tick was judged",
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
