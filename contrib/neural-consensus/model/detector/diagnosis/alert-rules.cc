// SPDX-License-Identifier: MIT
#include "alert-rules.h"

#include "class-reporter.h"
#include "model/detector/classical/detector-parameter-reader.h"
#include "model/detector/features/panel-columns.h"

#include "ns3/neural-features.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

using std::chrono::milliseconds;

/** In ticks, what Prometheus calls `for` and `keep_firing_for`. */
struct AlertTiming
{
    std::size_t hold{0};
    std::size_t keep{0};
};

/** Fires once a condition has held for the hold time, and until it has failed for the keep time. */
class AlertState
{
  public:
    void Take(bool holds, AlertTiming timing)
    {
        m_ticksHeld = holds ? m_ticksHeld + 1 : 0;
        m_ticksFailed = holds ? 0 : m_ticksFailed + 1;
        m_fires = m_fires ? m_ticksFailed <= timing.keep : m_ticksHeld > timing.hold;
    }

    bool Fires() const
    {
        return m_fires;
    }

    /** @return whether it fires, and its condition holds now */
    bool IsActive() const
    {
        return m_fires && m_ticksHeld > 0;
    }

  private:
    std::size_t m_ticksHeld{0};
    std::size_t m_ticksFailed{0};
    bool m_fires{false};
};

/** Its condition is that a feature is above the threshold. */
struct Alert
{
    FailureCause cause;
    std::size_t feature;
    double threshold;
    AlertTiming timing{};
};

/** The first one that fires names the cause, so a resource comes before the delays it makes. */
constexpr std::array<Alert, 12> ALERTS{{
    {FailureCause::MEMORY, MEMORY_USED, 0.25},
    {FailureCause::DISK, DISK_USED, 0.25},
    {FailureCause::LINK, LINK_USED, 0.25},
    {FailureCause::LINK, FRAME_ERRORS, 7.5},
    {FailureCause::PROCESSOR, QUOTA_USED, 0.7},
    {FailureCause::PROCESSOR, TIMER_LATENESS_EXCESS, 3},
    {FailureCause::PROCESSOR, QUEUE_LENGTH_EXCESS, 2},
    {FailureCause::DISK, WRITE_TIME_EXCESS, 3},
    {FailureCause::DISK, UNDURABLE_TIME, 3},
    {FailureCause::LINK, DELAY_BEYOND_OTHERS, 3},
    {FailureCause::LINK, LOSS_EXCESS, 0.12},
    {FailureCause::LINK, UNANSWERED_EXCESS, 0.3},
}};

/** The keys that the study alert_rules has chosen. */
struct TunedAlert
{
    double factor; //!< of the thresholds
    milliseconds hold;
    milliseconds keep;
};

const std::map<FailureCause, TunedAlert> TUNED_ALERTS{
    {FailureCause::PROCESSOR, {0.85, milliseconds(4200), milliseconds(1200)}},
    {FailureCause::MEMORY, {1.2, milliseconds(0), milliseconds(0)}},
    {FailureCause::DISK, {1.2, milliseconds(0), milliseconds(0)}},
    {FailureCause::LINK, {2.4, milliseconds(1200), milliseconds(0)}},
};
constexpr TunedAlert TUNED_LIE{1, milliseconds(4200), milliseconds(4200)};
constexpr int TUNED_MISSED = 19;

/** A proof lasts for ever, so the alert also asks for a sign of a lie in the last 2 s. */
bool
IsLyingWithProof(const float* row)
{
    constexpr float TWO_SECONDS_AGO = 0.8F;
    return row[GUILTY] >= 1 && *std::max_element(row + RECENT_CONTRADICTION,
                                                 row + RECENT_LOG_AHEAD + 1) > TWO_SECONDS_AGO;
}

class AlertRules : public PeerScorer
{
  public:
    AlertRules(const detection::DetectorParameters& keys, std::chrono::nanoseconds tick)
        : PeerScorer({}),
          m_tick(tick)
    {
        detection::DetectorParameterReader reader(ALERT_RULES, keys);
        m_missed = reader.Count("missed", TUNED_MISSED, 2, 20);
        for (Alert& alert : m_alerts)
        {
            const TunedAlert& tuned = TUNED_ALERTS.at(alert.cause);
            const std::string& name = FailureCauseName(alert.cause);
            alert.threshold *= reader.PositiveNumber(name, tuned.factor);
            alert.timing = ReadTiming(reader, name, tuned);
        }
        m_lieTiming = ReadTiming(reader, "lie", TUNED_LIE);
        reader.Finish();
        m_config.profile = Profile::VITALS;
        m_config.window = 1;
        m_config.hasCauses = true;
        // An alert is reported exactly while it fires.
        m_calibration.reportRules.fill({1, 0.1, 1, 1});
    }

    void SetPeerCount(std::size_t peers) override
    {
        m_peers.resize(peers);
    }

    void Forget(uint32_t peer) override
    {
        m_peers.at(peer) = {};
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            Peer& peer = m_peers.at(peers[i]);
            const float* row = rows + i * VITALS_FEATURES;
            peer.sinceOutage = IsUnanswered(row) ? milliseconds(0) : peer.sinceOutage + m_tick;
            peer.lie.Take(IsLyingWithProof(row), m_lieTiming);
            peer.scores = {};
            peer.scores.cause = FiringCause(peer, row);
            peer.scores.probability.at(static_cast<std::size_t>(ClassOf(peer, row))) = 1;
        }
    }

    void Score(const std::vector<uint32_t>& peers, Wanted /* wanted */, Scores* scores) override
    {
        for (const uint32_t peer : peers)
        {
            *scores++ = m_peers.at(peer).scores;
        }
    }

  private:
    static constexpr std::chrono::seconds AFTERMATH{5};

    struct Peer
    {
        std::array<AlertState, ALERTS.size()> alerts{};
        AlertState lie;
        std::chrono::nanoseconds sinceOutage{AFTERMATH};
        Scores scores;
    };

    /** Times are rounded up to ticks, since Prometheus looks at a rule only so often. */
    AlertTiming ReadTiming(detection::DetectorParameterReader& reader,
                           const std::string& alert,
                           const TunedAlert& tuned) const
    {
        const auto ticksOf = [&](const std::string& key, milliseconds usual) -> std::size_t {
            const std::chrono::nanoseconds time = reader.Duration(alert + key, usual, false);
            return time / m_tick + (time % m_tick > std::chrono::nanoseconds{} ? 1 : 0);
        };
        return {ticksOf("-hold", tuned.hold), ticksOf("-keep-firing", tuned.keep)};
    }

    /** An alert that is only kept firing gives way to one whose condition holds. */
    FailureCause FiringCause(Peer& peer, const float* row) const
    {
        FailureCause active = FailureCause::NONE;
        FailureCause kept = FailureCause::NONE;
        for (std::size_t i = 0; i < m_alerts.size(); ++i)
        {
            const Alert& alert = m_alerts[i];
            AlertState& state = peer.alerts[i];
            state.Take(!IsInhibited(alert, peer, row) && row[alert.feature] > alert.threshold,
                       alert.timing);
            FailureCause& first = state.IsActive() ? active : kept;
            if (first == FailureCause::NONE && state.Fires())
            {
                first = alert.cause;
            }
        }
        return active != FailureCause::NONE ? active : kept;
    }

    /** The readings of a silent peer are stale, and the losses of an outage count for a while. */
    bool IsInhibited(const Alert& alert, const Peer& peer, const float* row) const
    {
        const bool countsLosses =
            alert.feature == LOSS_EXCESS || alert.feature == UNANSWERED_EXCESS;
        return IsSilent(row) || (countsLosses && peer.sinceOutage < AFTERMATH);
    }

    /** Replies need both directions, and so get twice the time. */
    bool IsUnanswered(const float* row) const
    {
        return row[ANSWER_SILENCE] >= std::log2(1 + 2 * m_missed);
    }

    bool IsSilent(const float* row) const
    {
        return row[MISSED_HEARTBEATS] >= m_missed;
    }

    FailureClass ClassOf(const Peer& peer, const float* row) const
    {
        if (IsSilent(row))
        {
            const bool isCut = row[WITNESS_SHARE] > 0 || row[SILENT_TOGETHER] > 0;
            return isCut ? FailureClass::PARTITIONED : FailureClass::CRASHED;
        }
        if (peer.lie.Fires())
        {
            return FailureClass::BYZANTINE;
        }
        if (IsUnanswered(row))
        {
            return FailureClass::PARTITIONED;
        }
        if (peer.scores.cause == FailureCause::NONE)
        {
            return FailureClass::HEALTHY;
        }
        return IsRunningOut({row, row + VITALS_FEATURES}) ? FailureClass::PRE_FAILURE
                                                          : FailureClass::SLOW;
    }

    std::chrono::nanoseconds m_tick;
    float m_missed{0}; //!< heartbeats in a row, after which a peer is silent
    AlertTiming m_lieTiming;
    std::array<Alert, ALERTS.size()> m_alerts{ALERTS};
    std::vector<Peer> m_peers;
};

} // namespace

std::unique_ptr<PeerScorer>
MakeAlertRules(const detection::DetectorParameters& keys, std::chrono::nanoseconds tick)
{
    return std::make_unique<AlertRules>(keys, tick);
}

} // namespace ns3::neural
