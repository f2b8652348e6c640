// SPDX-License-Identifier: MIT
#ifndef CHANGE_RECORD_H
#define CHANGE_RECORD_H

#include "track-record.h"

#include <optional>

namespace ns3::leadership
{

/**
 * Whether the last changes of the leader have helped. A change is *futile* if clients lose more
 * under the new leader, in its first seconds, than a failover without acting costs. Trouble that
 * outlasts several leaders is not theirs, so the least time between two changes then grows.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class ChangeRecord
{
  public:
    /** @param leastInterval between two changes, however well they end */
    explicit ChangeRecord(Nanos leastInterval);

    /** Another server leads from now on, for whatever reason. */
    void OnChange(Nanos now);

    /** Called once a period, with the record of the present leader. */
    void Review(Nanos now, const TrackRecord& leader);

    /** @return whether the leader has followed another one in the last seconds */
    bool IsOnTrial(Nanos now) const;

    /** @return whether the servers may replace a leader that they do not suspect */
    bool MayChange(Nanos now) const;

  private:
    Nanos m_leastInterval;
    std::optional<Nanos> m_changedAt;
    bool m_isJudged{true}; //!< whether the last change counts in m_futile already
    int m_futile{0};       //!< changes, less those that have ended well since
};

} // namespace ns3::leadership

#endif /* CHANGE_RECORD_H */
