// SPDX-License-Identifier: MIT
#include "doubt-section.h"
#include "model/detector/neural/forecast-factory.h"
#include "model/environment/host/nanos.h"
#include "neural-suspicion-rule.h"

#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <list>
#include <utility>

namespace ns3
{

/**
 * Gives a forecast::SuspicionCore its messages and timers, and carries out what it decides.
 *
 * With ShareForecast, detectors of a node that would send the same doubts share one rule. So
 * several classifiers can watch one run, whose traffic is that of a single detector.
 */
class NeuralFailureDetector::ForecastRule : public Rule, public DoubtSection::Member
{
  public:
    /** Without `doubts`, the detector decides alone. */
    ForecastRule(NeuralFailureDetector& detector,
                 forecast::SuspicionCore core,
                 std::shared_ptr<DoubtSection> doubts)
        : m_detector(detector),
          m_sharers(std::make_shared<Sharers>(1, &detector)),
          m_clock(detector.m_observer->GetClock()),
          m_core(std::move(core)),
          m_doubts(std::move(doubts)),
          m_timers(detector.m_targets.size())
    {
        if (m_doubts)
        {
            m_doubts->Join(*this);
        }
    }

    ~ForecastRule() override
    {
        if (m_doubts)
        {
            m_doubts->Leave(*this);
        }
    }

    /** @return whether both detectors ask to share, and `other` would decide as this rule does */
    bool Fits(const NeuralFailureDetector& other) const
    {
        return m_detector.m_shareForecast && other.m_shareForecast && m_made == Simulator::Now() &&
               other.m_forecast == m_detector.m_forecast &&
               other.m_mistakes == m_detector.m_mistakes &&
               other.m_hardTimeout == m_detector.m_hardTimeout;
    }

    /** @return the rule of `other`, which gets the decisions of this one */
    std::unique_ptr<Rule> ShareWith(NeuralFailureDetector& other)
    {
        other.m_paths = m_detector.m_paths;
        return std::make_unique<Share>(other, m_sharers);
    }

    void SetUp(bool up) override
    {
        for (std::size_t index = 0; index < m_timers.size(); ++index)
        {
            m_timers[index].event.Cancel();
            m_timers[index] = {};
            if (up)
            {
                CarryOut(index, m_core.Watch(HostOf(index), m_clock->Monotonic()));
            }
        }
    }

    void OnArrival(std::size_t index, const detection::PeerArrival& arrival) override
    {
        if (arrival.kind == detection::PeerArrival::Kind::REPLY)
        {
            m_core.OnReply(arrival);
            return;
        }
        if (m_timers[index].due == Simulator::Now())
        {
            DecideAfterReading(index); // a deadline at this very moment comes first, as in a replay
        }
        CarryOut(index, m_core.OnHeartbeat(arrival));
        for (const NeuralFailureDetector* detector : *m_sharers)
        {
            detector->m_deadlineTrace(arrival.peer, m_core.DeadlineOf(arrival.peer).reason);
        }
    }

  private:
    using Sharers = std::list<NeuralFailureDetector*>;

    /** Keeps a detector among the sharers of another rule, and does no work of its own. */
    class Share : public Rule
    {
      public:
        Share(NeuralFailureDetector& detector, std::shared_ptr<Sharers> sharers)
            : m_sharers(std::move(sharers)),
              m_entry(m_sharers->insert(m_sharers->end(), &detector))
        {
        }

        ~Share() override
        {
            m_sharers->erase(m_entry);
        }

        void SetUp(bool) override
        {
        }

        void OnArrival(std::size_t, const detection::PeerArrival&) override
        {
        }

      private:
        std::shared_ptr<Sharers> m_sharers;
        Sharers::iterator m_entry;
    };

    /** Deadlines mostly move back. So a timer stays and waits on, which saves cancelling it. */
    struct Timer
    {
        EventId event;
        Time fires{Time::Max()};
        Time due{Time::Max()}; //!< of the next decision
        bool isQueued{false};  //!< whether a decision waits for the processor
    };

    std::vector<forecast::Doubt> GetDoubts() const override
    {
        return m_core.GetDoubts();
    }

    void OnDoubt(uint32_t observer, const forecast::Doubt& doubt) override
    {
        if (m_detector.m_up && m_core.OnDoubt(observer, doubt, m_clock->Monotonic()))
        {
            DecideAfterReading(m_detector.IndexOf(doubt.peer));
        }
    }

    void OnProbeReply(uint32_t peer) override
    {
        m_core.OnProbeReply(peer);
    }

    void OnTimer(std::size_t index)
    {
        m_timers[index].fires = Time::Max();
        if (m_timers[index].due > Simulator::Now())
        {
            Arm(index);
        }
        else
        {
            Queue(index);
        }
    }

    /** Messages that wait for the processor may refute a suspicion, so they come first. */
    void DecideAfterReading(std::size_t index)
    {
        if (m_detector.m_cpu->GetBacklog() > 0)
        {
            Queue(index);
        }
        else
        {
            Decide(index);
        }
    }

    void Queue(std::size_t index)
    {
        if (std::exchange(m_timers[index].isQueued, true))
        {
            return;
        }
        const NeuralFailureDetector* detector = &m_detector; // outlives this rule
        m_detector.m_cpu->ExecuteLast([this, index, detector, life = detector->m_life] {
            if (life == detector->m_life)
            {
                m_timers[index].isQueued = false;
                Decide(index);
            }
        });
    }

    void Decide(std::size_t index)
    {
        CarryOut(index, m_core.Decide(HostOf(index), m_clock->Monotonic()));
    }

    void CarryOut(std::size_t index, const forecast::SuspicionCore::Update& update)
    {
        m_timers[index].due =
            update.next ? Simulator::Now() + m_clock->UntilMonotonic(*update.next) : Time::Max();
        Arm(index);
        if (update.sendProbe)
        {
            m_doubts->SendProbe(HostOf(index));
        }
        if (update.sendNews)
        {
            m_doubts->SendNews();
        }
        for (NeuralFailureDetector* detector : *m_sharers)
        {
            if (update.suspicion == detection::Reason::NONE)
            {
                detector->Trust(detector->m_targets[index]);
            }
            else
            {
                detector->Suspect(detector->m_targets[index], update.suspicion, 1);
            }
        }
    }

    void Arm(std::size_t index)
    {
        Timer& timer = m_timers[index];
        if (timer.due < timer.fires)
        {
            timer.event.Cancel();
            timer.fires = timer.due;
            timer.event = Simulator::Schedule(timer.due - Simulator::Now(),
                                              &ForecastRule::OnTimer,
                                              this,
                                              index);
        }
    }

    uint32_t HostOf(std::size_t index) const
    {
        return m_detector.m_targets[index].host;
    }

    NeuralFailureDetector& m_detector;
    std::shared_ptr<Sharers> m_sharers; //!< all detectors that get the decisions, m_detector first
    Time m_made{Simulator::Now()};
    Ptr<NodeClock> m_clock;
    forecast::SuspicionCore m_core;
    std::shared_ptr<DoubtSection> m_doubts;
    std::vector<Timer> m_timers; //!< by index
};

std::unique_ptr<NeuralFailureDetector::Rule>
NeuralFailureDetector::MakeForecastRule()
{
    forecast::SuspicionCore::Config config;
    config.period = ToNanos(m_observer->GetHeartbeatInterval());
    config.falsePositives = m_mistakes;
    if (!m_hardTimeout.IsZero())
    {
        config.timeout = ToNanos(m_hardTimeout);
    }
    const bool isAlone = m_resolved.profile == neural::Profile::CORE;
    const std::shared_ptr<DoubtSection> doubts = isAlone ? nullptr : m_observer->GetDoubtSection();
    if (doubts)
    {
        for (DoubtSection::Member* member : doubts->GetMembers())
        {
            if (auto* rule = dynamic_cast<ForecastRule*>(member); rule && rule->Fits(*this))
            {
                return rule->ShareWith(*this);
            }
        }
        config.self = m_observer->GetObserver();
        config.cluster = m_observer->GetWatched();
    }
    forecast::SuspicionCore core(config, neural::ForecasterOf(m_forecast), m_paths);
    return std::make_unique<ForecastRule>(*this, std::move(core), doubts);
}

} // namespace ns3
