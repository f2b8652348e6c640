// SPDX-License-Identifier: MIT
#ifndef CLUSTER_ESTIMATE_H
#define CLUSTER_ESTIMATE_H

#include "bottleneck-watch.h"
#include "change-record.h"
#include "model/detector/forecast/forecaster.h"
#include "own-diagnosis.h"
#include "server-record.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3::leadership
{

/** The loss under one server as leader in the next seconds, by cause. */
struct Loss
{
    double slowness{0};  //!< by the time of a request, and by reports of `slow`
    double silences{0};  //!< by the forecast, failures, and reports of `pre-failure`
    double crashRisk{0}; //!< by the diagnosis of a failing resource

    double Total() const
    {
        return slowness + silences + crashRisk;
    }
};

/** What a server measures of itself. */
struct OwnReadings
{
    detection::PeerStatus status;
    Nanos write{};   //!< time of a write on its disk
    Nanos wait{};    //!< of requests for its processor
    Nanos clients{}; //!< as in Fitness
    std::optional<detection::HeapReading> heap{};
    uint16_t freshClients{0}; //!< as in Fitness
    uint16_t heardClients{0}; //!< likewise
    uint16_t knownClients{0}; //!< that it has heard in the last minutes
};

/**
 * One server's estimate of what clients would lose under each server as leader, and of what a
 * change of the leader costs.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class ClusterEstimate
{
  public:
    /**
     * @param settings of the cluster
     * @param forecaster null to expect no silences
     * @param paths of the peers, as the detector of that forecast has them; null for new ones
     */
    ClusterEstimate(const Settings& settings,
                    std::shared_ptr<forecast::Forecaster> forecaster,
                    std::shared_ptr<forecast::ObserverRecord> paths = nullptr);

    /** The server's process starts, for the first time or after a crash. */
    void Start(Nanos now);

    /**
     * @param message of a peer, with the time at which it reached the host
     * @return as ServerRecord::Add()
     */
    Nanos OnMessage(const detection::PeerArrival& message);

    /**
     * Takes a timer that fires once a period, and is late if the own host pauses.
     * @return as ServerRecord::Add()
     */
    Nanos OnTimer(Nanos now, const OwnReadings& readings);

    /** The cluster has a server that this one does not watch, and so has no record of. */
    void NoteUnwatchedPeer();

    const Settings& GetSettings() const;

    /** @return the record of the own host; its fitness is what peers are told */
    const ServerRecord& Own() const;
    ServerRecord& Own();

    /** @return the record of a peer, which is empty at first */
    ServerRecord& Peer(uint32_t id);
    const std::map<uint32_t, ServerRecord>& Peers() const;

    /** @return the loss if this server leads */
    Loss OwnLoss(Nanos now) const;

    /** @return the loss if a peer leads, without the forecast, which is dear to compute */
    Loss LeastLossUnder(const ServerRecord& peer, Nanos now) const;

    /** @return the loss by a server's next silences, if it leads */
    double SilenceLoss(const ServerRecord& server, Nanos now) const;

    /** @return the part of a server's loss that reports and the time of a commit cause */
    Loss LastingLoss(const ServerRecord& server, Nanos now) const;

    /** @return the share of the clients that a server does not hear, though others do */
    double UnheardShare(const ServerRecord& server) const;

    /** @return whether a peer would be a clearly worse leader than the median one */
    bool StandsOut(const ServerRecord& peer, Nanos now) const;

    /**
     * @return whether a peer leads, and its disk has hung for so long that it should have
     *         transferred leadership. It cannot if it sends entries only after it has written them.
     */
    bool IsStuckLeader(const ServerRecord& peer, Nanos now) const;

    /**
     * @return whether a peer is a new leader, and most requests are late as they were not under an
     * earlier leader that is still fit. An overloaded leader cannot undo that move by itself.
     */
    bool IsFailedLeader(const ServerRecord& peer, Nanos now) const;

    const BottleneckWatch& GetBottleneck() const;

    /** @return whether one loss is so far below another that a change of the leader is worth it */
    bool IsClearGain(const Loss& from, const Loss& to) const;

    /** @return whether a peer has left for a diagnosis, which no longer speaks against it */
    bool MayReturnTo(const ServerRecord& peer, Nanos now) const;

    /** @return whether a smaller gain is worth the return to a leader that has recovered */
    bool IsWorthReturn(const Loss& from, const Loss& to) const;

    /** @return how long waiting for a late heartbeat of a peer is expected to pay */
    std::optional<Nanos> PatienceWith(const ServerRecord& peer) const;

    /** @return a round trip to the farthest peer, with a write */
    Nanos Round() const;

    Nanos TransferCost() const;

    Nanos ElectionCost() const;

    /** @return as ChangeRecord::IsOnTrial() */
    bool IsOnTrial(Nanos now) const;

    /** @return whether Settings::changeInterval, and any back-off, have passed since a change */
    bool MayChange(Nanos now, Urgency urgency = Urgency::DOWNTIME) const;

  private:
    static constexpr uint32_t OWN = 0; //!< no peer has this id

    Nanos Add(uint32_t id, ServerRecord& server, const detection::PeerArrival& message);
    const ServerRecord& LatestLeader() const;
    void CountClients(Nanos now, uint16_t known);
    void ReviewChange(Nanos now);
    std::vector<const ServerRecord*> VotingPeers() const;
    std::vector<const ServerRecord*> AnsweringPeers(Nanos now) const;
    Nanos CommitTime(Nanos now, Nanos write, bool countsLeader) const;
    detection::FailureClass ReportOfMajority(Nanos now) const;
    bool Answers(const ServerRecord& peer, Nanos now) const;
    bool IsTroubleCommon(Nanos now) const;
    double CrashRisk(const ServerRecord& server, Nanos now) const;
    double GainByChance() const;

    Settings m_settings;
    std::shared_ptr<forecast::Forecaster> m_forecaster;
    std::shared_ptr<forecast::ObserverRecord> m_paths; //!< of the peers, or null
    ServerRecord m_own;
    OwnDiagnosis m_diagnosis;
    std::map<uint32_t, ServerRecord> m_peers;
    BottleneckWatch m_bottleneck;
    ChangeRecord m_changes;
    bool m_watchesAll{true};          //!< all servers of the cluster are in m_peers
    uint64_t m_timers{0};             //!< so far; numbers the own heartbeats
    std::optional<uint32_t> m_leader; //!< the latest one that was seen
    uint64_t m_term{0};               //!< of that leader
    Nanos m_termSince{};
    uint16_t m_clients{0}; //!< that a leader should hear
};

} // namespace ns3::leadership

#endif /* CLUSTER_ESTIMATE_H */
