// SPDX-License-Identifier: MIT
#ifndef CLUSTER_TRUTH_H
#define CLUSTER_TRUTH_H

#include "congestion.h"
#include "programs/truth/fault-labeller.h"
#include "true-fact.h"

namespace ns3::judge
{

/** The true state of a cluster at each moment of a run. It knows nothing of any detector. */
class ClusterTruth
{
  public:
    /**
     * @param labels of the run, with its log; have to live as long as this
     * @param silences that no fault has caused
     * @param watched paths from each peer to its observers
     * @param profile of the observers, which decides what is identifiable
     * @param run the time that is judged
     * @param removed when servers were out of the cluster
     * @param congestion with the natural slowness of paths
     */
    ClusterTruth(const faults::FaultLabeller& labels,
                 const NaturalSilences& silences,
                 std::set<Path> watched,
                 neural::Profile profile,
                 TimeSpan run,
                 const RemovedTimes& removed = {},
                 const std::vector<Congestion>& congestion = {});
    ClusterTruth(const ClusterTruth&) = delete;
    ClusterTruth& operator=(const ClusterTruth&) = delete;

    uint32_t Servers() const;
    bool IsWatched(Path path) const;

    /** @return when a condition held, by whichever fault or silence */
    const TimeSet& When(Condition condition) const;
    /** @return when an end of the path was down, paused or removed, within a window */
    TimeSet WhenStopped(Path path, TimeSpan window) const;

    /** @return by their start */
    const std::vector<TrueFact>& Facts() const;
    /** @return those that overlap the window, by their start */
    std::vector<const TrueFact*> FactsIn(TimeSpan window) const;

    /** @return whether it is a fault, and no natural silence or partition that the network has made
     */
    bool IsInjected(const TrueFact& fact) const;
    /** @return whether a diagnosis of the fact is incomplete without this part of it */
    bool IsEssential(const TrueFact& fact, Condition part) const;
    /** @return whether the labels call the fact identifiable for any observer at any tick */
    bool IsIdentifiable(const TrueFact& fact) const;
    /** @return whether it only takes messages away, as other faults do, and so is never faint */
    bool LooksLikeAnother(const TrueFact& fact) const;
    /** @return whether all servers had this trouble at once, so that none stood out */
    bool IsSharedByAll(const TrueFact& fact) const;

  private:
    TimeSet WhenMostPathsAreSlow(uint32_t server, TimeSpan run) const;
    bool IsIdentifiableAt(Nanos time, Path path, const neural::Incident& incident) const;

    const faults::FaultLabeller& m_labels;
    std::set<Path> m_watched;
    neural::Profile m_profile;
    std::vector<TrueFact> m_facts;
    faults::SpanIndex<TrueFact> m_index;
    std::map<Condition, TimeSet> m_state;
};

} // namespace ns3::judge

#endif /* CLUSTER_TRUTH_H */
