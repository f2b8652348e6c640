// SPDX-License-Identifier: MIT
#ifndef INCIDENT_MERGE_H
#define INCIDENT_MERGE_H

#include "cut-incidents.h"
#include "held-incidents.h"
#include "incident-explainer.h"
#include "learned-odds.h"
#include "lie-incidents.h"
#include "outage-incidents.h"
#include "pooled-odds.h"
#include "slowness-incidents.h"
#include "vote-incidents.h"

namespace ns3::neural
{

/**
 * Merges what all observers of one detector know into the incidents of their cluster, step by step
 * (doc/reference/diagnosis.md).
 */
class IncidentMerge
{
  public:
    /** @param contacts of the observers; have to live as long as this */
    explicit IncidentMerge(const Contacts& contacts);

    /** Call it before the first step. The first call with any hold counts. */
    void SetHolds(const Holds& holds);

    /** Moves the threshold of slowness and of a cluster network's lies. */
    void SetWrongReports(double wrongReports);

    /**
     * Has a cluster network judge slowness and lies, in place of the observers' reports. Call it
     * before the first step. The first call counts.
     * @return where the caller keeps the observers' rows up to date
     */
    LearnedOdds& UseNetwork(const ClusterNetwork& network, Nanos tick);

    /** @return where the caller keeps the detector's reports up to date */
    Reports& GetReports();

    /** @return where the caller keeps up to date what the observers see */
    IncidentExplainer& GetExplainer();

    /** @return those of the last step */
    const ClusterOdds& GetOdds() const;
    const OddsThreshold& GetThreshold() const;

    /**
     * To be called every DIAGNOSIS_STEP, but not necessarily after seconds without any sign of
     * life.
     * @param run from the beginning of the diagnosis up to now
     * @return what has happened to the incidents
     */
    std::vector<IncidentBook::Event> Step(TimeSpan run);

    std::vector<Incident> OpenIncidents() const;

  private:
    const Contacts& m_contacts;
    Reports m_reports;
    IncidentBook m_book;
    std::optional<HeldIncidents> m_held; //!< tells the incidents of the book, if there is any hold
    OutageIncidents m_outages;
    CutIncidents m_cuts;
    std::optional<LearnedOdds> m_learned;
    PooledOdds m_pooled;                //!< without a cluster network
    const ClusterOdds* m_odds{nullptr}; //!< of one of these two
    OddsThreshold m_threshold;
    SlownessIncidents m_slowness;
    std::vector<LieIncidents> m_lies;
    VoteIncidents m_votes;
    IncidentExplainer m_explainer;
};

} // namespace ns3::neural

#endif /* INCIDENT_MERGE_H */
