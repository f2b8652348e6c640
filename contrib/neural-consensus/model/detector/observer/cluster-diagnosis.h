// SPDX-License-Identifier: MIT
#ifndef CLUSTER_DIAGNOSIS_H
#define CLUSTER_DIAGNOSIS_H

#include "ns3/event-id.h"
#include "ns3/incident.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/suspicion-source.h"
#include "ns3/traced-callback.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class HeartbeatMonitor;
class NeuralFailureDetector;
class Node;

namespace neural
{
class Contacts;
class IncidentMerge;
struct SignOfLife;
} // namespace neural

/** An incident has been opened, changed or closed. */
struct IncidentEvent
{
    Time time;            //!< of the simulator
    std::string detector; //!< the label of the detector whose reports are merged
    neural::IncidentChange change{neural::IncidentChange::OPENED}; //!< what has happened
    neural::Incident incident;                                     //!< as it is known at this time
};

/** How near a server or a link is to an incident of slowness or of a lie. */
struct ScoreEvent
{
    Time time;            //!< of the simulator
    std::string detector; //!< as in IncidentEvent
    uint32_t server{0};   //!< or the lower end of the link
    uint32_t peer{0};     //!< the link's other end; 0 for a server
    bool isOfLie{false};  //!< otherwise it is of slowness
    neural::FailureCause cause{neural::FailureCause::NONE}; //!< of a server's slowness
    double score{0};                                        //!< from 0 to 1
    double threshold{0};                                    //!< above which an incident opens
};

/**
 * Merges the reports of all observers into incidents such as "3 crashed" or "2 slow: disk", while
 * the simulation runs. Each detector has incidents of its own, which are revised every 100 ms.
 *
 * This is the view of a monitoring system that reaches all servers, even across a partition. It
 * sends no packet and changes nothing, and no server acts on it.
 *
 * It ends when all heartbeat monitors have been stopped, and leaves open what was open then.
 *
 * ClusterDiagnosisHelper installs it on the first server, where the path
 * `/NodeList/0/$ns3::ClusterDiagnosis/Incident` finds it. Without that helper, a run that prints
 * incidents tells them there.
 *
 * Attributes: StartTime. Traces: Incident, Score.
 */
class ClusterDiagnosis : public Object
{
  public:
    static TypeId GetTypeId();

    ClusterDiagnosis();
    ~ClusterDiagnosis() override;

    /** @return that of the first server, which gets one without a Setup() if it has none */
    static Ptr<ClusterDiagnosis> Of(Ptr<Node> first);

    /** @return whether Setup() was called */
    bool IsSetUp() const;

    /** Tells of an event of another diagnosis, unless this one has its own. */
    void Relay(const IncidentEvent& event) const;
    /** @copydoc Relay(const IncidentEvent&) const */
    void Relay(const ScoreEvent& event) const;

    /** @param monitors of the servers of one cluster */
    void Setup(const std::vector<Ptr<HeartbeatMonitor>>& monitors);

    /**
     * Adds the detector of one server. One without classes reports a peer as missing while it
     * suspects that peer. Detectors with the same label are merged.
     * @param observer the id of the server
     * @param detector has to live as long as the server's node
     */
    void AddDetector(uint32_t observer, detection::SuspicionSource& detector);

    /**
     * @param detector a label; if empty, that of the first detector
     * @return the incidents that are open now, by their numbers
     * @throws std::invalid_argument if no detector has this label
     */
    std::vector<neural::Incident> GetOpenIncidents(const std::string& detector = "") const;

    /** @param event what has happened to an incident */
    typedef void (*IncidentCallback)(const IncidentEvent& event);

    /** @param event a score of at least 0.02, which comes every 200 ms */
    typedef void (*ScoreCallback)(const ScoreEvent& event);

  protected:
    void DoDispose() override;

  private:
    neural::IncidentMerge& MergeOf(const std::string& detector);
    void ListenToVerdicts(NeuralFailureDetector& detector, neural::IncidentMerge& merge);
    void OnSignOfLife(const neural::SignOfLife& sign);
    void ScheduleStep();
    void Step();
    void TellScores(const std::string& detector, const neural::IncidentMerge& merge) const;

    Time m_startTime; //!< attribute StartTime
    std::vector<Ptr<HeartbeatMonitor>> m_monitors;
    std::unique_ptr<neural::Contacts> m_contacts;
    //! With the label of each detector, in the order in which they were added
    std::vector<std::pair<std::string, std::unique_ptr<neural::IncidentMerge>>> m_merges;
    std::optional<Time> m_firstSign; //!< of life, of any server
    Time m_lastSign;
    std::optional<EventId> m_nextStep;
    TracedCallback<const IncidentEvent&> m_incidentTrace; //!< Incident
    TracedCallback<const ScoreEvent&> m_scoreTrace;       //!< Score
};

} // namespace ns3

#endif /* CLUSTER_DIAGNOSIS_H */
