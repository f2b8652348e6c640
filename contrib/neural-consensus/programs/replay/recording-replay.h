#ifndef RECORDING_REPLAY_H
#define RECORDING_REPLAY_H

#include "gossip-replay.h"
#include "heartbeat-survey.h"
#include "pair-replay.h"

#include "ns3/failure-detector.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/** What to replay, and how. */
struct ReplaySetup
{
    std::vector<detection::DetectorSpec> detectors;                   //!< each with one value a key
    detection::CrashPhase crashPhase{detection::CrashPhase::UNIFORM}; //!< of T_D
    uint64_t warmUp{0};                                               //!< heartbeats of each pair
    uint64_t crashEvery{1}; //!< heartbeats from one assumed crash to the next
    std::vector<Nanos> at;  //!< when to look at levels, in order
    //! Makes one more detector for each pair, which only listens; may be empty
    std::function<std::unique_ptr<detection::FailureDetector>(const HeartbeatSurvey::Pair&)>
        listener;
    //! Makes detectors that depend on the pair, and returns null for all others; may be empty
    std::function<std::unique_ptr<detection::FailureDetector>(const detection::DetectorSpec&,
                                                              const HeartbeatSurvey::Pair&)>
        ofPair;
};

/**
 * Replays a recording of heartbeats to detectors, all pairs at once, in the order of arrival.
 * Memory does not grow with the file: heartbeats wait only until nothing further down can have
 * arrived before them. Only detectors that gossip need all rows in the order of sending, and hold a
 * file in memory that is not. Times that go in and out include the gaps between sessions.
 */
class RecordingReplay
{
  public:
    /** One pair, and what became of it. */
    struct Pair
    {
        uint32_t observer{0};                          //!< 0 where the file does not say
        uint32_t target{0};                            //!< likewise
        std::unique_ptr<detection::PairReplay> replay; //!< with the detectors that decide alone
    };

    /** What a detector thinks. */
    struct Opinion
    {
        double level{0};       //!< on the detector's own scale; votes where it gossips
        bool suspected{false}; //!< whether it suspects
    };

    /**
     * A detector changed its mind.
     * @param pair about whom
     * @param detector index in the setup
     */
    using SuspicionListener = std::function<
        void(const Pair& pair, std::size_t detector, Nanos time, bool suspected, double level)>;

    /** All that arrived up to `time` was handled, and detectors were asked then. */
    using LookListener = std::function<void(Nanos time)>;

    /**
     * @param survey of the recording
     * @param setup what to replay
     * @throws std::invalid_argument where a detector cannot be
     * @throws std::runtime_error where detectors gossip and the recording names no servers
     */
    RecordingReplay(const HeartbeatSurvey& survey, ReplaySetup setup);

    /** @param listener hears every change of mind */
    void OnSuspicion(SuspicionListener listener);

    /** @param listener is called at every time of ReplaySetup::at */
    void OnLook(LookListener listener);

    /**
     * Replays the file, once.
     * @param progress may be null
     */
    void Run(const ReadingProgress& progress);

    /** @return the pairs by observer and target, complete after Run() */
    const std::vector<Pair>& Pairs() const;

    /** @return quality of service of a detector of the setup, complete after Run() */
    const detection::QosStatistics& Qos(const Pair& pair, std::size_t detector) const;

    /** @return what a detector of the setup thinks at a time of ReplaySetup::at, while it is told
     */
    Opinion Look(const Pair& pair, std::size_t detector, Nanos time) const;

  private:
    /** Where a detector of the setup is replayed. */
    struct Place
    {
        bool gossips{false}; //!< with all others that do, or with each pair
        std::size_t index{0};
    };

    /** A heartbeat that arrives. */
    struct Arrival
    {
        Nanos arrived{};
        uint64_t row{0};       //!< in the file, which orders those at one time
        std::size_t pair{0};   //!< index in m_pairs
        uint64_t heartbeat{0}; //!< as PairReplay knows it
        uint64_t sequence{0};
        Nanos sent{};
        std::optional<detection::HeapReading> heap;
    };

    /** Whether an arrival is handled after another one. */
    static bool IsLater(const Arrival& a, const Arrival& b);

    void AddPair(const HeartbeatSurvey::Pair& known,
                 std::vector<detection::ObserverMemory>& memories);
    void AddGossip(const HeartbeatSurvey& survey);
    const Pair& PairOf(uint32_t observer, uint32_t target) const;
    void Tell(const Pair& pair,
              std::size_t detector,
              Nanos time,
              bool suspected,
              double level) const;
    void ForEachHeartbeat(const codec::Recording::Visitor& visit,
                          const ReadingProgress& progress) const;
    void Release(Nanos until);
    void Handle(const Arrival& arrival);
    void LookBefore(Nanos time);

    std::shared_ptr<const codec::Recording> m_recording;
    ReplaySetup m_setup;
    Nanos m_disorder;                  //!< of the heartbeats as they are taken
    bool m_sorts{false};               //!< whether they are sorted first
    std::vector<Pair> m_pairs;         //!< by observer and target
    std::vector<std::size_t> m_places; //!< in m_pairs, by the order in which they appear
    std::vector<Arrival> m_waiting;    //!< heap, the earliest first
    std::vector<Place> m_kinds;        //!< by detector of the setup
    std::unique_ptr<detection::GossipReplay> m_gossip; //!< null where nobody gossips
    std::size_t m_looks{0};                            //!< times of m_setup.at that are done
    SuspicionListener m_suspicionListener;
    LookListener m_lookListener;
};

} // namespace ns3

#endif /* RECORDING_REPLAY_H */
