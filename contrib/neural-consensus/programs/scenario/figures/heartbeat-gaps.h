// SPDX-License-Identifier: MIT
#ifndef HEARTBEAT_GAPS_H
#define HEARTBEAT_GAPS_H

#include "programs/judge/natural-silences.h"
#include "programs/scenario/setup/cluster-observation.h"

namespace ns3
{

/** Records for the truth when nothing arrived on a watched link, for as long as a silence lasts. */
class HeartbeatGaps
{
  public:
    /** Begins to listen. It has to stay in place until the run has ended. */
    explicit HeartbeatGaps(const ClusterObservation& observation);

    /** Ends the record. */
    std::map<neural::Path, judge::TimeSet> Finish();

    /** @return the gaps that are shorter than a silence, but at least three tenths as long */
    const std::map<neural::Path, judge::TimeSet>& BriefGaps() const;

  private:
    /** What one observer has last received from one peer. */
    struct Received
    {
        Nanos anything{};
        Nanos reply{};
    };

    void Listen(Ptr<HeartbeatMonitor> monitor);
    void EndGaps(neural::Path path, Received& last, bool isReply);

    const std::vector<ObserverPair>& m_watched;
    Nanos m_shortest;
    std::map<neural::Path, Received> m_received; //!< of the observers that have started
    std::map<neural::Path, judge::TimeSet> m_gaps;
    std::map<neural::Path, judge::TimeSet> m_briefGaps;
};

} // namespace ns3

#endif /* HEARTBEAT_GAPS_H */
