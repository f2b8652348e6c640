// SPDX-License-Identifier: MIT
#ifndef SERVER_RECORD_H
#define SERVER_RECORD_H

#include "costs.h"
#include "fitness.h"
#include "model/forecast/observer-record.h"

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
     * @param foreseen as Foresight() of this silence; needed only if IsSilent()
     * @return the silence that it ends, or 0; also 0 after a restart of either side
     */
    Nanos Add(const detection::PeerArrival& message, double foreseen);

    /** Counts a crash of the host's process. Add() finds those of peers by itself. */
    void AddFailure(Nanos now);

    /** @return the last heartbeat in this life of the observer */
    const std::optional<detection::PeerArrival>& LastHeartbeat() const;

    /** @return when its last message came in this life of the observer */
    std::optional<Nanos> LastMessage() const;

    /** @return whether it was heard, and its next heartbeat is not late */
    bool IsAwake(Nanos now) const;

    /** @return whether a message that comes now ends a silence */
    bool IsSilent(Nanos now) const;

    /** @return whether a silence has ended in the last seconds */
    bool WasSilent(Nanos now) const;

    /** @return by how much its young heap has grown in a period of late */
    float HeapGrowth() const;

    /** @return the inputs of the forecast at the last heartbeat */
    forecast::Inputs Describe() const;

    /** @return the path, for a forecast; only after a heartbeat */
    const forecast::PathRecord& Path() const;

    /** @return the median of the last round trips, without pauses; nothing before the first */
    std::optional<Nanos> RoundTrip() const;

    /** @return the shortest round trip so far; 0 before the first */
    Nanos Distance() const;

    /**
     * Scores the forecast of a silence that ends now. A forecast that is right, and rules out
     * silences for a share of the time, gets this share. One that only guesses gets 0 or less.
     * @param now the time
     * @param chance that the forecast gave the silence
     * @return a score from -1 to 1
     */
    double Foresight(Nanos now, double chance) const;

    /**
     * @param expected Foresight() on all hosts, which counts like one further silence of this one
     * @return how far the forecast is trusted on this host, from 0 to 1; 0 before its first silence
     */
    double Foreseen(double expected) const;

    /**
     * @param now the time
     * @param foreseen share of its silences that the forecast accounts for
     * @param forgiven cost that may have been chance, and does not count
     * @return the loss of late by its failures and its other silences
     */
    double RecordedLoss(Nanos now, double foreseen, Nanos forgiven) const;

    /** @return the cost of all its silences and failures so far */
    Nanos Downtime() const;

    bool votes{true}; //!< false for a learner, or a server that was removed
    Fitness fitness;  //!< as it told last
    //! What the observer's detector reports of it
    detection::FailureClass report{detection::FailureClass::HEALTHY};

  private:
    /** Sums that fade with time. */
    struct Past
    {
        double failureCost{0}; //!< s
        double silenceCost{0}; //!< s
        double silences{0};
        double foreseen{0}; //!< sum of their Foresight()
    };

    bool AddHeartbeat(const detection::PeerArrival& heartbeat);
    void AddSilence(Nanos now, Nanos silence, double foreseen);
    void AddRoundTrip(Nanos now, Nanos roundTrip);
    Past PastAt(Nanos now) const;
    Nanos Watched(Nanos now) const;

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
    Nanos m_distance{};
    float m_heapGrowth{0};
    Past m_past;
    Nanos m_pastAt{};
    Nanos m_downtime{};
};

} // namespace ns3::leadership

#endif /* SERVER_RECORD_H */
