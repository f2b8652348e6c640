#ifndef NEURAL_FAILURE_DETECTOR_H
#define NEURAL_FAILURE_DETECTOR_H

#include "neural-inference-service.h"

#include "ns3/event-id.h"
#include "ns3/holds.h"
#include "ns3/neural-types.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/peer-arrival.h"
#include "ns3/ptr.h"
#include "ns3/resolved-detector.h"
#include "ns3/suspicion-source.h"
#include "ns3/traced-callback.h"
#include "ns3/traced-value.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class NeuralObserver;
class NodeCpu;

namespace forecast
{
class ObserverRecord;
}

namespace neural
{
class ClassReporter;
class ClusterNetwork;
class Unfamiliarity;
} // namespace neural

/** What the neural detector says of a peer at a tick. */
struct NeuralVerdict
{
    Time time;                                                        //!< of the tick judged
    uint32_t observer{0};                                             //!< who judges
    uint32_t target{0};                                               //!< whom
    neural::FailureClass failureClass{neural::FailureClass::HEALTHY}; //!< the class that is named
    double confidence{0};                                             //!< its probability
    neural::Scores scores;                                            //!< all the network says
    neural::FailureClass tickClass{neural::FailureClass::HEALTHY};    //!< by this tick alone
    neural::FailureCause cause{neural::FailureCause::NONE};           //!< of slow and pre-failure
    neural::ReportReason reason{neural::ReportReason::NONE};          //!< why the class is reported
    bool isProvenLiar{false}; //!< whether the peer has ever provably lied, whatever its class
};

/**
 * The neural failure detector of one node: a class per watched peer and tick, and a suspicion that
 * is revised when something happens rather than when a tick comes.
 *
 * The class that a verdict names is not that of one tick: it takes evidence that healthy peers give
 * at the rate of FalseAlarms at most, and lasts until nothing speaks for it any more
 * (neural::ClassReporter). The proof of a lie is a lasting flag beside the class.
 *
 * The row of every tick is scored (by the NeuralInferenceService all nodes share) and becomes a
 * Verdict, InferenceDelay later.
 *
 * neural::ResolveDetector() says what raises the suspicions. The forecast predicts how late the
 * next heartbeat of a healthy peer may be, and forecast::SuspicionCore decides from it for the
 * false-positive target Mistakes (ForecastRule). Beyond the profile core, it adds up the evidence
 * of several observers. Otherwise the classifier decides at SuspicionThreshold (ClassifierRule).
 *
 * While the host's CPU is paused the detector changes its mind about nobody. A process that is down
 * neither judges nor suspects; after a restart all peers are trusted and the model begins anew.
 *
 * The host's processor spends InferenceCost on each row. Without Classes there are no verdicts, and
 * rows are scored only where suspicions depend on them.
 *
 * Attributes: Classes, AnomalyScores, FalseAlarms, Forecast, Mistakes, SuspicionThreshold,
 * SuspectClasses, HardTimeout, OverdueFactor, OverdueDeviations, OverdueRepeat, InferenceCost,
 * ShareForecast, Service.
 * Traces: Verdict, Suspicion, Deadline, Anomaly, Unfamiliar, SuspectedPeers.
 */
class NeuralFailureDetector : public Object,
                              public detection::SuspicionSource,
                              private NeuralInferenceClient
{
  public:
    static TypeId GetTypeId();

    NeuralFailureDetector();
    ~NeuralFailureDetector() override;

    /** @return those attributes that keys can override */
    neural::DetectorSettings GetSettings() const;

    /**
     * @param resolved what the detector is; its settings become the attributes
     * @param observer the node's observer, set up and not started
     * @param cpu the node's processor
     * @param service shared by the run
     */
    void Setup(const neural::ResolvedDetector& resolved,
               Ptr<NeuralObserver> observer,
               Ptr<NodeCpu> cpu,
               Ptr<NeuralInferenceService> service);

    /** @return what it was set up as, with the present attributes and its observer's profile */
    neural::ResolvedDetector Describe() const;

    /**
     * @return what its forecast knows of each path; the choice of a leader uses it, too. A detector
     *         that shares a forecast takes the other detector's record at its start.
     */
    std::shared_ptr<forecast::ObserverRecord> GetPaths() const;

    /** @return whether it scores rows of features: for Classes, or because they decide */
    bool NeedsFeatures() const;

    /**
     * To be called before a server acts on this detector.
     * @throws std::invalid_argument if its model sees the rows of other observers
     */
    void RequireLocalModel() const;

    /** @return by whose rows it judges */
    Ptr<NeuralObserver> GetObserver() const;

    /** @param classes names of classes that count as suspicion, separated by commas */
    void SetSuspectClasses(std::string classes);
    std::string GetSuspectClasses() const;

    /** @param label name in traces and files, where several models run side by side */
    void SetLabel(const std::string& label);

    /** The level is the silence over the tolerated one; where a classifier decides, a probability.
     */
    detection::Opinion OpinionOf(uint32_t target) const override;

    /** @return the last verdict; nothing before the first one of this life */
    std::optional<NeuralVerdict> GetVerdict(uint32_t target) const;

    /** @return the anomaly score that 1 % of healthy peers exceed; 0 where it was not measured */
    double GetAnomalyThreshold() const;

    /** @return the holds of its incidents: those of the model, unless keys override them */
    neural::Holds GetHolds() const;

    /** @return the network of its model that diagnoses the cluster; null if there is none */
    std::shared_ptr<const neural::ClusterNetwork> GetClusterNetwork() const;

    /**
     * The anomaly score of a peer has crossed GetAnomalyThreshold().
     * @param verdict with the score
     * @param isAbove whether the score has risen over the threshold, or fallen back
     */
    typedef void (*AnomalyCallback)(const NeuralVerdict& verdict, bool isAbove);

    /**
     * A heartbeat has arrived, and the deadline of the next one is set. Only with a forecast.
     * @param target the peer
     * @param reason what has set the deadline
     */
    typedef void (*DeadlineCallback)(uint32_t target, detection::Reason reason);

    /** A tick was judged; comes InferenceDelay after `verdict.time`. */
    typedef void (*VerdictCallback)(const NeuralVerdict& verdict);

    /**
     * A peer is suspected or trusted again.
     * @param time now
     * @param observer this node
     * @param target the peer
     * @param detector Label()
     * @param suspected what is thought of it from now on
     * @param level of suspicion, 0..1
     */
    typedef void (*SuspicionCallback)(Time time,
                                      uint32_t observer,
                                      uint32_t target,
                                      const std::string& detector,
                                      bool suspected,
                                      double level);

    /**
     * The classifier has begun to report most peers as slow or about to fail, all the time. So the
     * cluster is unlike those of its training.
     * @param observer this node
     */
    typedef void (*UnfamiliarCallback)(uint32_t observer);

  protected:
    void DoDispose() override;

  private:
    class Rule;           // neural-suspicion-rule.h
    class ClassifierRule; // likewise
    class ForecastRule;   // neural-forecast-rule.cc

    /** What is thought of one watched peer. */
    struct Target
    {
        uint32_t host{0};                     //!< its id
        bool suspected{false};                //!< by the rule
        detection::Reason reason{};           //!< for which that began
        double level{0};                      //!< last level of the network
        std::chrono::nanoseconds since{};     //!< own clock when `suspected` last changed
        uint64_t arrivals{0};                 //!< messages in this life
        bool proven{false};                   //!< to have lied, in any life
        std::optional<NeuralVerdict> verdict; //!< the last one
    };

    void OnLiveness(bool up);
    void OnObservation(Time time,
                       uint32_t observer,
                       uint32_t target,
                       const std::vector<float>& row);
    void OnArrival(const detection::PeerArrival& arrival);
    std::unique_ptr<Rule> MakeRule();
    std::unique_ptr<Rule> MakeForecastRule();
    void OnScores(const Request& request, const neural::Scores& scores) override;
    void Submit(const Target& target, bool provisional, const std::vector<float>& row);
    void Suspect(Target& target, detection::Reason reason, double level);
    void Trust(Target& target, double level = 0);
    void Decide(Target& target, bool suspected, double level);
    void CountSuspected();
    std::size_t IndexOf(uint32_t host) const;
    const Target* Find(uint32_t host) const;

    // neural-failure-detector-classes.cc
    void StartClasses();
    void ReportTick(std::size_t index, Time tick, const neural::Scores& scores);
    NeuralVerdict Decided(std::size_t index, NeuralVerdict verdict) const;
    void Report(Target& target, NeuralVerdict verdict);

    bool m_classes{true};                                   //!< attribute Classes
    bool m_anomalyScores{true};                             //!< attribute AnomalyScores
    double m_falseAlarms{1};                                //!< attribute FalseAlarms
    bool m_shareForecast{true};                             //!< attribute ShareForecast
    double m_mistakes{0};                                   //!< attribute Mistakes
    double m_threshold{0};                                  //!< attribute SuspicionThreshold
    std::array<bool, neural::CLASS_COUNT> m_suspect{};      //!< attribute SuspectClasses
    Time m_hardTimeout;                                     //!< attribute HardTimeout
    double m_overdueFactor{1.5};                            //!< attribute OverdueFactor
    double m_overdueDeviations{4};                          //!< attribute OverdueDeviations
    Time m_overdueRepeat;                                   //!< attribute OverdueRepeat
    Time m_inferenceCost;                                   //!< attribute InferenceCost
    Ptr<NeuralObserver> m_observer;                         //!< sees
    Ptr<NodeCpu> m_cpu;                                     //!< works
    Ptr<NeuralInferenceService> m_service;                  //!< scores
    std::vector<Target> m_targets;                          //!< by id
    std::vector<neural::ClassReporter> m_reporters;         //!< of each, in this life
    std::unique_ptr<neural::Unfamiliarity> m_unfamiliarity; //!< in this life
    std::shared_ptr<forecast::ObserverRecord> m_paths;
    std::string m_forecast;              //!< attribute Forecast
    neural::ResolvedDetector m_resolved; //!< as at Setup()
    std::unique_ptr<Rule> m_rule;        //!< decides on suspicions; made at the start
    uint32_t m_firstPeer{0};             //!< number of the first one, for m_service
    uint64_t m_life{0};                  //!< work of earlier lives is void
    bool m_up{false};                    //!< whether the process runs
    TracedCallback<const NeuralVerdict&> m_verdictTrace;         //!< Verdict
    TracedCallback<const NeuralVerdict&, bool> m_anomalyTrace;   //!< Anomaly
    TracedCallback<uint32_t, detection::Reason> m_deadlineTrace; //!< Deadline
    TracedCallback<uint32_t> m_unfamiliarTrace;                  //!< Unfamiliar
    TracedValue<uint32_t> m_suspectedPeers{0};                   //!< SuspectedPeers
    TracedCallback<Time, uint32_t, uint32_t, const std::string&, bool, double>
        m_suspicionTrace; //!< Suspicion
};

} // namespace ns3

#endif /* NEURAL_FAILURE_DETECTOR_H */
