// SPDX-License-Identifier: MIT
#ifndef SUSPICION_CORE_H
#define SUSPICION_CORE_H

#include "evidence-threshold.h"
#include "false-positive-cost.h"
#include "forecaster.h"
#include "longest-wait.h"
#include "observer-record.h"
#include "round-trip-record.h"

#include "ns3/heartbeat-order.h"
#include "ns3/suspicion-reason.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3::forecast
{

/** An observer's statement that a heartbeat of a peer is overdue. */
struct Doubt
{
    uint32_t peer{0};
    //! At the silence, in whole nats (Outlook::LatenessAt()); 0 withdraws a doubt
    int surprise{0};
    Nanos lastSent{}; //!< the peer's clock in the last heartbeat that the observer received
};

/**
 * Decides when one observer suspects its peers. Pure: time comes with the calls, on the observer's
 * monotonic clock. After each heartbeat, the forecast gives the distribution of the next one's
 * lateness. A suspicion then begins in one of two ways, and lasts until a heartbeat refutes it.
 *
 * - **Alone:** the silence passes the deadline that meets the false-positive target on this path.
 *   No message of another observer moves this deadline.
 * - **Together:** observers tell each other their surprise at the silence, and the sum reaches a
 *   threshold that is learned from this peer's healthy silences.
 *
 * Another observer may lie. So its surprise counts only as far as a second source confirms it: a
 * third observer, this observer's own surprise, or a probe that the peer leaves unanswered. An
 * observer whose doubts prove wrong far more often than their surprise allows is not believed.
 */
class SuspicionCore
{
  public:
    struct Config
    {
        Nanos period{};               //!< of the heartbeats
        double falsePositives{0};     //!< the target, an hour for each peer
        std::optional<Nanos> timeout; //!< longest silence that is ever tolerated
        //! Of a false positive in periods, in place of the target. The forecast alone then decides.
        std::optional<double> fixedCost;
        uint32_t self{0};              //!< id of the observer
        std::vector<uint32_t> cluster; //!< its peers by id, if they exchange doubts; else empty
    };

    /** When the observer suspects a peer alone, and what has set that moment. */
    struct Deadline
    {
        Nanos since{}; //!< the last heartbeat, or the start
        Nanos at{};
        detection::Reason reason{detection::Reason::NONE};
    };

    /** What the observer has to do about a peer. */
    struct Update
    {
        detection::Reason suspicion{detection::Reason::NONE}; //!< NONE while it is trusted
        bool sendNews{false};                                 //!< GetDoubts(), to all peers
        bool sendProbe{false};                                //!< to this peer
        std::optional<Nanos> next;                            //!< when to call Decide()
    };

    /**
     * @param config with a period and a target above 0
     * @param forecaster not null
     * @param paths not null; the choice of a leader may read them, too
     */
    SuspicionCore(Config config,
                  std::shared_ptr<Forecaster> forecaster,
                  std::shared_ptr<ObserverRecord> paths = std::make_shared<ObserverRecord>());

    /** Begins to watch a peer, or does so anew after a restart. What was learned of it stays. */
    Update Watch(uint32_t id, Nanos now);

    /** Takes a heartbeat of a watched peer. This can end a suspicion, but begins none. */
    Update OnHeartbeat(const detection::PeerArrival& heartbeat);

    /** Takes a watched peer's reply to a heartbeat, which shows how soon it answers a probe. */
    void OnReply(const detection::PeerArrival& reply);

    /** A peer has answered a probe. */
    void OnProbeReply(uint32_t id);

    /** Takes a doubt of another observer. @return whether Decide() is due for its peer */
    bool OnDoubt(uint32_t observer, const Doubt& doubt, Nanos now);

    /** Judges a watched peer. The caller first passes on all messages that have arrived. */
    Update Decide(uint32_t id, Nanos now);

    /** @return what news and heartbeats have to tell the other observers */
    std::vector<Doubt> GetDoubts() const;

    /** @return that of a watched peer */
    const Deadline& DeadlineOf(uint32_t id) const;

    /** @return that of a peer which is watched from now on and has not been heard */
    Deadline FirstDeadline(Nanos now) const;

  private:
    /** The latest doubt of another observer. */
    struct Hearsay
    {
        uint32_t observer{0};
        Doubt doubt;
        Nanos expires{};
        int peak{0}; //!< of its surprise since the last heartbeat
    };

    /** The surprises at a silence, in nats. */
    struct Evidence
    {
        int strongest{0};         //!< of another observer, which may be a lie
        int rest{0};              //!< sum of the others that count, with this observer's own
        int runnerUp{0};          //!< the highest of those
        bool isOfMinority{false}; //!< the peer may have lost some links, and still reach a majority
    };

    /** What the observer knows of a peer's current silence. A restart of the observer clears it. */
    struct State
    {
        detection::HeartbeatOrder order;
        bool wasHeard{false};
        Deadline deadline;
        Nanos due{};     //!< of the next heartbeat
        Outlook outlook; //!< of its lateness
        Doubt own;
        Nanos nextSurprise{Nanos::max()}; //!< when own.surprise rises
        bool withdraws{false};            //!< whether the last heartbeat has ended a doubt
        std::vector<Hearsay> hearsay;
        std::optional<Nanos> probed;      //!< when the unanswered probe was sent
        Nanos reachedUntil{Nanos::min()}; //!< for how long its last reply shows that probes arrive
        bool mayProbe{true};              //!< once between two heartbeats
        int peak{0};                      //!< of the evidence, had no probe been answered
        detection::Reason suspicion{detection::Reason::NONE};
    };

    struct Peer
    {
        FalsePositiveCost cost;
        EvidenceThreshold threshold;
        RoundTripRecord roundTrips;
        LongestWait longestWait;
        bool isReported{false};         //!< whether this observer tells its doubts of the peer
        Nanos newsPaidAt{Nanos::min()}; //!< when the news so far will have fitted their rate
        std::map<uint32_t, Nanos> refutedUntil{}; //!< by observer: when its errors are forgotten
        State state{};
    };

    Deadline ChooseDeadline(const Peer& peer, const detection::PeerArrival& heartbeat) const;
    Deadline WithTimeout(Deadline deadline) const;
    bool RaiseSurprise(State& state, Nanos now) const;
    Nanos NextSurprise(const State& state) const;
    bool IsCurrent(const State& state, const Hearsay& hearsay, Nanos now) const;
    void NoteRefuted(Peer& peer, Nanos now) const;
    Evidence AddUp(Peer& peer, Nanos now) const;
    static std::optional<Nanos> ConvincesAt(const Peer& peer, const Evidence& evidence);
    static Update Conclude(Peer& peer, const Evidence& evidence, Nanos now);
    bool MaySendNews(Peer& peer, Nanos now) const;
    bool IsTogether() const;
    Nanos Span(double periods) const;

    Config m_config;
    std::shared_ptr<Forecaster> m_forecaster;
    std::shared_ptr<ObserverRecord> m_paths;
    int m_leastSurprise;              //!< that is worth telling
    std::vector<uint32_t> m_reported; //!< peers of which this observer tells its doubts
    std::size_t m_terms;              //!< the highest so many surprises are added up
    std::map<uint32_t, Peer> m_peers; //!< by id
};

} // namespace ns3::forecast

#endif /* SUSPICION_CORE_H */
