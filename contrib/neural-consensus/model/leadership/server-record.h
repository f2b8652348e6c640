// SPDX-License-Identifier: MIT
#ifndef SERVER_RECORD_H
#define SERVER_RECORD_H

#include "costs.h"
#include "fitness.h"
#include "model/detector/forecast/observer-record.h"
#include "track-record.h"

#include "ns3/heartbeat-order.h"

#include <array>
#include <cstddef>
#include <memory>
#include <optional>

namespace ns3::leadership
{

/**
 * What a server has seen of one host: of a peer's by its messages, or of its own by a timer. A
 * *silence* is the time without any message, less a period, so one lost heartbeat is none.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class ServerRecord
{
  public:
    /**
     * @param period of the heartbeats
     * @param paths takes them, and may be a detector's; null for a record of its own
     */
    explicit ServerRecord(Nanos period, std::shared_ptr<forecast::ObserverRecord> paths = nullptr);

    /** The observing process starts anew. What it has learned stays. */
    void Restart();

    /**
     * @param message a heartbeat or a reply, with the time at which it reached the host
     * @return the silence that it ends, or 0; also 0 after a restart of either side
     */
    Nanos Add(const detection::PeerArrival& message);

    /** Counts a crash of the host's process. Add() finds those of peers, and long silences. */
    void AddCrash(Nanos now);

    /** @return the last heartbeat in this life of the observer */
    const std::optional<detection::PeerArrival>& LastHeartbeat() const;

    /** @return when its last message came in this life of the observer */
    std::optional<Nanos> LastMessage() const;

    /** @return whether its last heartbeat claims that it leads */
    bool Leads() const;

    /** @return the term in its last heartbeat, or 0 */
    uint64_t Term() const;

    /** @return whether it was heard, and its next heartbeat is not late */
    bool IsAwake(Nanos now) const;

    /** @return the report, or `healthy` after a silence, which a classifier may mistake for it */
    detection::FailureClass ReportBesidePauses(Nanos now) const;

    /** @return the loss by the time that a request takes if it leads, as it has told last */
    double DelayLoss() const;

    /** @return by how much its young heap has grown in a period of late */
    float HeapGrowth() const;

    /** @return the path, for a forecast; only after a heartbeat */
    const forecast::PathRecord& Path() const;

    /** @return the median of the last round trips, without pauses; nothing before the first */
    std::optional<Nanos> RoundTrip() const;

    /** @return the shortest round trip so far; 0 before the first */
    Nanos Distance() const;

    /** Takes what it has told with a heartbeat. */
    void SetFitness(const Fitness& told);

    /** @return whether a diagnosis has ended its last term */
    bool HasLeftFailing() const;

    /** @return by how much its time of a commit usually changes from one heartbeat to the next */
    Nanos Jitter() const;

    /** @return how many silences it has had in a HORIZON of late; nothing before the first */
    std::optional<double> SilencesInHorizon(Nanos now) const;

    /** @return the loss by its failures of late */
    double FailureLoss(Nanos now) const;

    bool votes{true};    //!< false for a learner, or a server that was removed
    bool hasLied{false}; //!< the own server has a proof against it
    TrackRecord asLeader;
    Fitness fitness; //!< as it told last
    //! What the observer's detector reports of it
    detection::FailureClass report{detection::FailureClass::HEALTHY};

  private:
    /** Counts events, each of which counts e times less after `memory`. */
    struct FadingCount
    {
        Nanos memory;
        double count{0}; //!< as of `last`
        Nanos last{};

        double At(Nanos now) const;
        void Add(Nanos now);
    };

    bool AddHeartbeat(const detection::PeerArrival& heartbeat);
    void AddRoundTrip(Nanos now, Nanos roundTrip);

    Nanos m_period;
    std::shared_ptr<forecast::ObserverRecord> m_paths;
    uint32_t m_id{0}; //!< of its path there
    detection::HeartbeatOrder m_order;
    std::optional<detection::PeerArrival> m_heartbeat;
    std::optional<Nanos> m_first;   //!< when its first message came
    std::optional<Nanos> m_message; //!< and the last one
    Nanos m_silenceBegin{};         //!< the message before its last silence
    std::optional<Nanos> m_silenceEnd;
    std::array<Nanos, 9> m_roundTrips{}; //!< ring, by count modulo size
    std::size_t m_replies{0};
    Nanos m_distance{}; //!< at most each of m_roundTrips
    Nanos m_jitter{};
    int m_jitterSamples{0}; //!< up to the length of its fading mean
    bool m_didLead{false};  //!< when it told its last Fitness
    bool m_hasLeftFailing{false};
    float m_heapGrowth{0};
    FadingCount m_failures;
    FadingCount m_silences;
};

} // namespace ns3::leadership

#endif /* SERVER_RECORD_H */
