// SPDX-License-Identifier: MIT
#include "alert-rules.h"

#include "class-reporter.h"
#include "model/detection/detector-parameter-reader.h"
#include "model/features/panel-columns.h"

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

/** An alert fires when its feature has been above the threshold for the hold time. */
struct Alert
{
    FailureCause cause;
    std::size_t feature;
    double threshold;
    std::size_t holdTicks{0};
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

/** For each cause, the factor of its thresholds and its hold time, from the study alert_rules. */
const std::map<FailureCause, std::pair<double, milliseconds>> TUNED_ALERTS{
    {FailureCause::PROCESSOR, {1.2, milliseconds(4200)}},
    {FailureCause::MEMORY, {1.2, milliseconds(1200)}},
    {FailureCause::DISK, {1.2, milliseconds(0)}},
    {FailureCause::LINK, {2.4, milliseconds(1200)}},
};
constexpr milliseconds TUNED_LIE_HOLD{4200};
constexpr int TUNED_MISSED = 10;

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
        : m_tick(tick)
    {
        detection::DetectorParameterReader reader(ALERT_RULES, keys);
        m_missed = reader.Count("missed", TUNED_MISSED, 2, 20);
        for (Alert& alert : m_alerts)
        {
            const auto [factor, hold] = TUNED_ALERTS.at(alert.cause);
            const std::string& name = FailureCauseName(alert.cause);
            alert.threshold *= reader.PositiveNumber(name, factor);
            alert.holdTicks = reader.Duration(name + "-hold", hold, false) / tick;
        }
        m_lieHoldTicks = reader.Duration("lie-hold", TUNED_LIE_HOLD, false) / tick;
        reader.Finish();
        m_config.profile = Profile::VITALS;
        m_config.window = 1;
        m_config.hasCauses = true;
        // An alert is reported exactly while it fires.
        m_calibration.reportRules.emplace().fill({1, 0.1, 1, 1});
    }

    const ModelConfig& Config() const override
    {
        return m_config;
    }

    const Calibration& GetCalibration() const override
    {
        return m_calibration;
    }

    void SetPeerCount(std::size_t peers) override
    {
        m_peers.resize(peers);
    }

    void Forget(uint32_t peer) override
    {
        m_peers.at(peer) = {};
    }

    bool IsReady(uint32_t /* peer */) const override
    {
        return true;
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            Peer& peer = m_peers.at(peers[i]);
            const float* row = rows + i * VITALS_FEATURES;
            peer.sinceOutage = IsUnanswered(row) ? milliseconds(0) : peer.sinceOutage + m_tick;
            peer.ticksLying = IsLyingWithProof(row) ? peer.ticksLying + 1 : 0;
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

    bool CanPeek() const override
    {
        return false;
    }

    void Peek(const std::vector<uint32_t>&, const float*, Scores*) override
    {
        throw std::logic_error("alert rules are evaluated only at ticks");
    }

  private:
    static constexpr std::chrono::seconds AFTERMATH{5};

    struct Peer
    {
        std::array<std::size_t, ALERTS.size()> ticksAbove{};
        std::size_t ticksLying{0};
        std::chrono::nanoseconds sinceOutage{AFTERMATH};
        Scores scores;
    };

    FailureCause FiringCause(Peer& peer, const float* row) const
    {
        FailureCause cause = FailureCause::NONE;
        for (std::size_t i = 0; i < m_alerts.size(); ++i)
        {
            const bool isAbove = !IsInhibited(m_alerts[i], peer, row) &&
                                 row[m_alerts[i].feature] > m_alerts[i].threshold;
            peer.ticksAbove[i] = isAbove ? peer.ticksAbove[i] + 1 : 0;
            if (cause == FailureCause::NONE && peer.ticksAbove[i] > m_alerts[i].holdTicks)
            {
                cause = m_alerts[i].cause;
            }
        }
        return cause;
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
        if (peer.ticksLying > m_lieHoldTicks)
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
    ModelConfig m_config;
    Calibration m_calibration;
    float m_missed{0}; //!< heartbeats in a row, after which a peer is silent
    std::size_t m_lieHoldTicks{0};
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
