// SPDX-License-Identifier: MIT
#ifndef CHANGE_RECORD_H
#define CHANGE_RECORD_H

#include "track-record.h"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace ns3::leadership
{

/** Why a leader should go. The more urgent the reason, the fewer futile changes delay it. */
enum class Urgency : uint8_t
{
    SLOWNESS, //!< it is slow, or a few clients do not reach it
    DOWNTIME, //!< it pauses, hangs, or loses requests that another one would not
    CRASH     //!< the majority's report is `pre-failure`
};

/**
 * Whether the last changes of the leader have helped the clients. A change is *futile* if the new
 * leader, in its first seconds, loses more requests than a failover without acting, or is slow like
 * the ones before. Trouble that outlasts several leaders, such as load, is not theirs, so the least
 * time between two changes then grows. Each server keeps this record from what it sees itself.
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

    /**
     * Called once a period, and before OnChange().
     * @param now the time
     * @param leader the record of the present leader
     * @param isSlow whether that leader has a reason to go of Urgency::SLOWNESS
     */
    void Review(Nanos now, const TrackRecord& leader, bool isSlow);

    /** @return whether the leader has followed another one in the last seconds */
    bool IsOnTrial(Nanos now) const;

    /** @return whether the servers may replace a leader that they do not suspect */
    bool MayChange(Nanos now, Urgency urgency) const;

  private:
    /** Counts the changes that were futile in one way, less those that have ended well since. */
    struct BackOff
    {
        std::size_t mostFutile;
        std::size_t futile{0};
        bool isJudged{true}; //!< whether the last change counts already

        void Judge(bool isFutile, bool isTrialOver);
        Nanos Wait() const;
    };

    Nanos m_leastInterval;
    std::optional<Nanos> m_changedAt;
    std::optional<Nanos> m_slowAt; //!< when a leader was last slow
    bool m_wasSlow{false};         //!< the leader before it when it left, or others of late
    BackOff m_losses;
    BackOff m_slowness;
};

} // namespace ns3::leadership

#endif /* CHANGE_RECORD_H */
