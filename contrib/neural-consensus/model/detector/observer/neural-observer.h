#ifndef NEURAL_OBSERVER_H
#define NEURAL_OBSERVER_H

#include "dual-trace.h"

#include "ns3/event-id.h"
#include "ns3/neural-features.h"
#include "ns3/neural-silence.h"
#include "ns3/neural-types.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/peer-arrival.h"
#include "ns3/ptr.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace ns3
{

namespace detection
{
struct VitalSigns;
struct WitnessReports;
} // namespace detection

namespace neural
{
class PeerPanel;
class SilenceWatch;
} // namespace neural

class DoubtSection;
class FailureDetectorBank;
class NodeClock;

/**
 * What one node sees of the peers it watches: one row of features per peer and tick.
 *
 * It is fed with what its node's heartbeat monitor sent and received. While the node's process is
 * up it ticks at all multiples of TickInterval in simulated time, so that all observers of a run
 * tick together. After a restart everything starts anew.
 *
 * A peer's status (detection::PeerStatus) is compared with the observer's own and the second best
 * of its other peers, so that one peer that claims too much does not make all others look stale.
 *
 * A row has the features of its profile (doc/design/neural-detector.md). Beyond CORE it also takes
 * what peers tell with their heartbeats: WitnessSection and VitalsSection bring it here.
 *
 * Beside the rows it follows how long peers give no sign of life (neural::SilenceWatch): to itself,
 * and beyond CORE to those who tell it of them.
 *
 * Attributes: TickInterval, HeartbeatInterval, Horizon, BaseHorizon.
 * Traces: Observation, Arrival, Liveness, Silence.
 */
class NeuralObserver : public Object
{
  public:
    static TypeId GetTypeId();

    NeuralObserver();
    ~NeuralObserver() override;

    /**
     * @param observer this node's id
     * @param clock its clock
     * @param watched the peers it watches
     */
    void Setup(uint32_t observer, Ptr<NodeClock> clock, std::vector<uint32_t> watched);

    /** @param profile of the rows, CORE if nothing is said; before Setup() */
    void SetProfile(neural::Profile profile);
    neural::Profile GetProfile() const;

    /**
     * Sees more from now on, for a model that needs it. Observation keeps the features that it has.
     * @param profile that has more than GetProfile()
     */
    void Extend(neural::Profile profile);

    /**
     * Says that the user has named a profile, so that helpers extend this observer no further.
     * @param profile at most GetProfile(); Observation has at least its features from now on
     */
    void FixProfile(neural::Profile profile);
    bool HasFixedProfile() const;

    /** @return whose features the trace source Observation has */
    neural::Profile GetTracedProfile() const;

    /**
     * Features take half of the time of a run. Without them an observer only passes arrivals on,
     * and tells its peers what it would tell them anyway: it has no ticks and no silences.
     * @param wanted whether it computes them, as it does by default; set before it starts
     */
    void SetFeatures(bool wanted);
    bool HasFeatures() const;

    /**
     * Saves the time of features and classifiers in a warm-up: no row comes before then. Ticks
     * begin five minutes earlier, which is how far features look back.
     */
    void SkipRowsUntil(Time time);

    /** @param source yields this node's own status; without one it knows only its peers' */
    void SetStatusSource(std::function<detection::PeerStatus()> source);

    /** @param source yields how late software on this node was in the last second at worst, s */
    void SetLatenessSource(std::function<double()> source);

    /** The observing process starts, or dies. Down at first. */
    void SetUp(bool up);

    /** @return whether it observes */
    bool IsUp() const;

    /** Takes a message from a peer; others than watched ones are ignored. */
    void OnArrival(const detection::PeerArrival& arrival);

    /** Takes note of an own heartbeat that leaves now. */
    void OnSent(uint32_t peer, uint64_t sequence);

    /** Takes what a peer, watched or not, told with a heartbeat of others and of its disk. */
    void OnReports(const detection::PeerArrival& heartbeat,
                   const detection::WitnessReports& reports);

    /** Takes what a peer, or this node itself, told of its resources. */
    void OnVitals(uint32_t peer, const detection::VitalSigns& signs);

    /** This node's server holds a proof against a peer. */
    void OnProof(uint32_t peer);

    /**
     * Only beyond the profile CORE.
     * @param to a peer
     * @param reports takes what to tell it of the watched ones
     */
    void TellPeer(uint32_t to, detection::WitnessReports& reports) const;

    uint32_t GetObserver() const;

    /** @return how far the server on this node is */
    detection::PeerStatus GetStatus() const;
    const std::vector<uint32_t>& GetWatched() const;
    Ptr<NodeClock> GetClock() const;
    /** @param doubts by which the neural detectors of this node talk to those of others */
    void SetDoubtSection(std::shared_ptr<DoubtSection> doubts);
    /** @return that section; null in the profile CORE */
    std::shared_ptr<DoubtSection> GetDoubtSection() const;
    /** @param votes a bank that this observer only keeps, and disposes of at the end */
    [[deprecated("neural detectors exchange doubts without a bank")]] void SetVotes(
        Ptr<FailureDetectorBank> votes);
    /** @return that bank; null unless the program has set one */
    [[deprecated("neural detectors exchange doubts without a bank")]] Ptr<FailureDetectorBank>
    GetVotes() const;
    /** Keeps a detector alive that judges by these rows, and disposes of it at the end. */
    void Adopt(Ptr<Object> detector);
    /** @return those detectors */
    const std::vector<Ptr<Object>>& GetAdopted() const;
    /** @return time between two rows of a peer */
    Time GetTickInterval() const;
    /** @return agreed heartbeat period */
    Time GetHeartbeatInterval() const;
    /** @return what is known of one watched peer; aborts if it isn't watched */
    const neural::FeatureExtractor& GetFeatures(uint32_t target) const;

    /** @return all features of a watched peer at the last tick, those of GetProfile() */
    const std::vector<float>& GetRow(uint32_t target) const;

    /** @return whether a peer has suddenly become slow; never in the profile CORE */
    bool IsSlow(uint32_t target) const;

    /** @return whether a fixed rule calls a peer's disk slow; only in the profile VITALS */
    bool HasDiskAlarm(uint32_t target) const;

    /** Whose signs of life count. */
    enum class SilenceScope : uint8_t
    {
        ALONE,   //!< messages of the peer itself
        TOGETHER //!< also what others tell; as ALONE in the profile CORE
    };

    using Hearing = SilenceScope; //!< its name in older programs

    /** Records what GetSilences() returns from now on. A callback on Silence does so, too. */
    void KeepSilences();

    /** @return how long each watched peer has given no sign of life, by its place in GetWatched()
     */
    const neural::SilenceWatch& GetSilences(SilenceScope scope) const;

    /**
     * @param target a watched peer
     * @return its features as of this very moment; valid until the next call
     */
    const std::vector<float>& Look(uint32_t target);

    /**
     * A tick.
     * @param time of the tick
     * @param observer this node
     * @param target the peer
     * @param row its features, in the order of neural::FeatureNames(GetTracedProfile())
     */
    typedef void (*ObservationCallback)(Time time,
                                        uint32_t observer,
                                        uint32_t target,
                                        const std::vector<float>& row);

    /** A message from a watched peer is part of the features now. */
    typedef void (*ArrivalCallback)(const detection::PeerArrival& arrival);

    /**
     * A silence of a watched peer has ended.
     * @param observer this node
     * @param target the peer
     * @param scope whose signs of life count
     * @param silence how long it was
     */
    typedef void (*SilenceCallback)(uint32_t observer,
                                    uint32_t target,
                                    SilenceScope scope,
                                    const neural::Silence& silence);

    /**
     * The observing process started or died.
     * @param up whether it runs now
     */
    typedef void (*LivenessCallback)(bool up);

  protected:
    void DoDispose() override;

  private:
    /** One watched peer. */
    struct Target
    {
        uint32_t host{0};                  //!< its id
        neural::FeatureExtractor features; //!< what is known of its messages
        std::vector<float> row;            //!< of the last tick
    };

    struct Knowledge;

    neural::FeatureSettings Settings() const;
    void AddPanel();
    bool NeedsSilences() const;
    void Hear(std::size_t index, SilenceScope scope, detection::Nanos alive);
    void ScheduleTick();
    void Tick();
    const Target* Find(uint32_t host) const;
    Target* Find(uint32_t host);
    std::size_t IndexOf(const Target& target) const;
    void Complete(std::size_t index, const neural::FeatureRow& core, std::vector<float>& row) const;
    Knowledge Gather() const;
    detection::PeerStatus KnownBeside(const Target& target, const Knowledge& knowledge) const;

    Time m_tickInterval;                              //!< attribute TickInterval
    Time m_heartbeatInterval;                         //!< attribute HeartbeatInterval
    Time m_horizon;                                   //!< attribute Horizon
    Time m_baseHorizon;                               //!< attribute BaseHorizon
    uint32_t m_windowLength{0};                       //!< attribute WindowLength, without effect
    neural::Profile m_profile{neural::Profile::CORE}; //!< of the rows
    neural::Profile m_traced{neural::Profile::CORE};  //!< of Observation; at most m_profile
    bool m_isProfileFixed{false};                     //!< by the user
    uint32_t m_observer{0};                           //!< this node
    Ptr<NodeClock> m_clock;                           //!< its clock
    std::vector<uint32_t> m_watched;                  //!< peers, by id
    std::vector<Target> m_targets;                    //!< in the same order
    std::unique_ptr<neural::PeerPanel> m_panel;       //!< beyond the profile CORE
    bool m_keepsSilences{false};
    //! By SilenceScope; of one alone in the profile CORE
    std::vector<neural::SilenceWatch> m_silences;
    std::function<detection::PeerStatus()> m_status; //!< own status, may be empty
    std::function<double()> m_lateness;              //!< of own software, may be empty
    bool m_hasFeatures{true};                        //!< whether it computes any
    bool m_up{false};                                //!< whether it observes
    std::vector<float> m_look;                       //!< the last answer of Look()
    std::vector<float> m_tracedRow;                  //!< reused
    std::vector<neural::FeatureRow> m_core;          //!< of the present tick, by target
    Time m_skipUntil;                                //!< without rows
    EventId m_tick;                                  //!< the next one
    std::vector<Ptr<Object>> m_adopted;              //!< detectors that judge by these rows
    std::shared_ptr<DoubtSection> m_doubts;          //!< may be null
    Ptr<Object> m_votes;                             //!< of SetVotes()
    //! Observation; also takes callbacks with the features of the profile CORE alone
    DualTrace<void(Time, uint32_t, uint32_t, const std::vector<float>&),
              void(Time, uint32_t, uint32_t, const neural::FeatureRow&)>
        m_observationTrace;
    TracedCallback<const detection::PeerArrival&> m_arrivalTrace; //!< Arrival
    TracedCallback<bool> m_livenessTrace;                         //!< Liveness
    TracedCallback<uint32_t, uint32_t, SilenceScope, const neural::Silence&>
        m_silenceTrace; //!< Silence
};

} // namespace ns3

#endif /* NEURAL_OBSERVER_H */
