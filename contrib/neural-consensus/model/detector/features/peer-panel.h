#ifndef PEER_PANEL_H
#define PEER_PANEL_H

#include "disk-alarm.h"
#include "pair-past.h"
#include "panel-columns.h"
#include "peer-claims.h"
#include "peer-symptoms.h"
#include "peer-vitals.h"
#include "ranking.h"
#include "recent-events.h"
#include "testimonies.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace ns3::neural
{

/**
 * What an observer knows of its peers beside each pair's messages of the last second: how the pair
 * has been for minutes (PairPast, PeerSymptoms), what others tell of a peer (Testimonies), and what
 * it tells of itself (PeerClaims, PeerVitals). Each of these fills its own columns
 * (panel-columns.h); the panel fills those that compare peers with each other.
 *
 * Of three witnesses and more the second best and the second worst count, so that the size of the
 * cluster doesn't matter and a single liar steers nothing; of two the better and the worse, of
 * which a liar steers one.
 *
 * In a cluster of over nine servers, each peer has only six witnesses. So memory and time for a
 * peer do not grow with the cluster.
 *
 * Pure: time comes with the calls, on the observer's clock.
 */
class PeerPanel
{
  public:
    /**
     * @param settings as the FeatureExtractor's
     * @param self this observer
     * @param watched the peers, sorted; a peer's index is its place here
     */
    PeerPanel(const FeatureSettings& settings, uint32_t self, const std::vector<uint32_t>& watched);

    /** Forgets everything but the baselines of symptoms; the observation begins now. */
    void Start();

    /** Takes a message from a watched peer, in order of arrival. */
    void OnArrival(std::size_t index, const detection::PeerArrival& arrival);

    /** Takes what a peer that need not be watched told with a heartbeat. */
    void OnReports(const detection::PeerArrival& heartbeat,
                   const detection::WitnessReports& reports);

    /** Takes what a watched peer told of itself. */
    void OnVitals(std::size_t index, const detection::VitalSigns& signs);

    /** Takes what this host tells its peers of itself. */
    void OnOwnVitals(const detection::VitalSigns& signs);

    /** @return what a watched peer has last told of itself; null if nothing */
    const detection::VitalSigns* VitalsOf(std::size_t index) const;

    /** @return whether the DiskAlarm is raised for a peer */
    bool HasDiskAlarm(std::size_t index) const;

    /** This server holds a proof against a peer from now on. */
    void OnProof(std::size_t index);

    /**
     * @param to who shall be told
     * @param now observer's clock
     * @param own status of this server, as the same heartbeat tells it
     * @param reports what to tell of `to` and of the peers that this server is a witness of;
     *        `waiting` stays as it is
     */
    void Tell(uint32_t to,
              Nanos now,
              const detection::PeerStatus& own,
              detection::WitnessReports& reports) const;

    /**
     * A tick: lets each peer's row become part of its past. Then Finish(), once.
     * @param index of the peer
     * @param now observer's clock
     * @param core the features of FeatureExtractor
     */
    void Add(std::size_t index, Nanos now, const FeatureRow& core);
    void Finish();

    /**
     * @param index of the peer
     * @param now observer's clock
     * @param core features of this moment
     * @param lateness of the observer's own timers in the last second, s
     * @param profile WITNESS or VITALS
     * @param row takes the columns of the profile behind those of CORE, which stay as they are
     */
    void Fill(std::size_t index,
              Nanos now,
              const FeatureRow& core,
              double lateness,
              Profile profile,
              float* row) const;

  private:
    static constexpr std::chrono::minutes SILENCE_MEMORY{10};

    /** One watched peer. */
    struct Peer
    {
        Peer(uint32_t host, const FeatureSettings& settings);

        uint32_t host;
        std::optional<Nanos> lastArrival;
        std::optional<Nanos> lastAnswer;
        SlidingMaximum longest{SILENCE_MEMORY}; //!< silence, s
        bool guilty{false};
        PairPast past;
        PeerClaims claims;
        Testimonies testimonies;
        PeerVitals vitals;
        RecentEvents events;
    };

    /** The longest silence that another observer met. */
    struct ReportedSilence
    {
        Nanos at{};
        float seconds{0};
    };

    /** What all peers have in common at a tick, and so is rather the observer's own trouble. */
    struct Common
    {
        LowRanking latency;
        LowRanking drop;
        LowRanking silence;
        LowRanking unanswered;
        LowRanking heartbeatGaps;
        LowRanking answerGaps;
        LowRanking usualAnswerGaps;
        LowRanking responseSpread;
        PeerSymptoms::Rankings symptoms;
    };

    /** @return the place of a peer, their number where it is not watched */
    std::size_t IndexOf(uint32_t host) const;
    detection::WitnessReport ReportOn(std::size_t index,
                                      std::size_t receiver,
                                      Nanos now,
                                      const detection::PeerStatus& own) const;
    void TakeHeartbeat(std::size_t index, const detection::PeerArrival& heartbeat);
    void FillSymptoms(std::size_t index, Nanos now, float* row) const;
    void FillSilences(const Peer& peer, Nanos now, float ownSilence, float* row) const;
    float SilentTogether(const Peer& peer, Nanos now) const;

    FeatureSettings m_settings;
    uint32_t m_self;
    std::vector<uint32_t> m_watched;      //!< ids of m_peers, close together for searching
    std::vector<std::size_t> m_witnessed; //!< indices of the peers that this server tells of
    std::vector<Peer> m_peers;
    std::vector<PeerSymptoms> m_symptoms; //!< by peer
    Nanos m_tickAt{};
    DiskAlarm m_disks;
    Testimonies m_aboutMe;                          //!< what peers say of this observer
    SlidingMaximum m_longest{SILENCE_MEMORY};       //!< silence of any peer, s
    std::map<uint32_t, ReportedSilence> m_reported; //!< by the observer that met it
    Common m_common;                                //!< of the last tick
    Common m_nextCommon;                            //!< of the present one
    std::vector<DiskLag> m_lags;                    //!< PeerClaims::HighLag() of the present tick
    DiskLag m_usualLag;                             //!< their median at the last tick
};

} // namespace ns3::neural

#endif /* PEER_PANEL_H */
