#ifndef NEURAL_OBSERVER_H
#define NEURAL_OBSERVER_H

#include "ns3/event-id.h"
#include "ns3/neural-features.h"
#include "ns3/neural-types.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/peer-arrival.h"
#include "ns3/ptr.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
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
} // namespace neural

class DoubtSection;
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
 * Attributes: TickInterval, HeartbeatInterval, Horizon, BaseHorizon.
 * Traces: Observation, Arrival, Liveness.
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

    /** @param profile of the rows from now on, unless they have a larger one; CORE at first */
    void Extend(neural::Profile profile);
    neural::Profile GetProfile() const;

    /**
     * Computes features from now on. They take half of the time of a run, so until this call an
     * observer has no ticks: it only passes arrivals on, and tells its peers what it hears.
     */
    void StartFeatures();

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

    /** This node's server holds a proof that a peer has broken a rule, such as double-vote. */
    void OnProof(uint32_t peer, const std::string& rule);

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

    /** @return what a watched peer has last told of its resources; null if nothing */
    const detection::VitalSigns* GetVitals(uint32_t target) const;

    /** @return the first rule that a watched peer has provably broken; empty without a proof */
    const std::string& GetBrokenRule(uint32_t target) const;

    /** @return whether a fixed rule calls a peer's disk slow; only in the profile VITALS */
    bool HasDiskAlarm(uint32_t target) const;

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
     * @param row its features, in the order of neural::FeatureNames(GetProfile())
     */
    typedef void (*ObservationCallback)(Time time,
                                        uint32_t observer,
                                        uint32_t target,
                                        const std::vector<float>& row);

    /** A message from a watched peer is part of the features now. */
    typedef void (*ArrivalCallback)(const detection::PeerArrival& arrival);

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
        std::string brokenRule{};          //!< by the first proof against it
    };

    struct Knowledge;

    neural::FeatureSettings Settings() const;
    void StartTicks();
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
    neural::Profile m_profile{neural::Profile::CORE}; //!< of the rows
    uint32_t m_observer{0};                           //!< this node
    Ptr<NodeClock> m_clock;                           //!< its clock
    std::vector<uint32_t> m_watched;                  //!< peers, by id
    std::vector<Target> m_targets;                    //!< in the same order
    std::unique_ptr<neural::PeerPanel> m_panel;       //!< beyond the profile CORE
    std::function<detection::PeerStatus()> m_status;  //!< own status, may be empty
    std::function<double()> m_lateness;               //!< of own software, may be empty
    bool m_hasFeatures{false};                        //!< whether it computes any
    bool m_up{false};                                 //!< whether it observes
    std::vector<float> m_look;                        //!< the last answer of Look()
    std::vector<neural::FeatureRow> m_core;           //!< of the present tick, by target
    Time m_skipUntil;                                 //!< without rows
    EventId m_tick;                                   //!< the next one
    std::vector<Ptr<Object>> m_adopted;               //!< detectors that judge by these rows
    std::shared_ptr<DoubtSection> m_doubts;           //!< may be null
    TracedCallback<Time, uint32_t, uint32_t, const std::vector<float>&>
        m_observationTrace;                                       //!< Observation
    TracedCallback<const detection::PeerArrival&> m_arrivalTrace; //!< Arrival
    TracedCallback<bool> m_livenessTrace;                         //!< Liveness
};

} // namespace ns3

#endif /* NEURAL_OBSERVER_H */
