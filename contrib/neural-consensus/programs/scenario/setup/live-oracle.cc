#include "live-oracle.h"

#include "model/environment/host/nanos.h"
#include "programs/truth/fault-oracle.h"

#include "ns3/failure-class.h"
#include "ns3/nstime.h"
#include "ns3/simulator.h"

#include <map>
#include <string>

namespace ns3
{

using detection::FailureClass;

/** What one server hears. */
class LiveOracle::Voice : public detection::SuspicionSource
{
  public:
    Voice()
        : SuspicionSource("oracle")
    {
    }

    detection::Opinion OpinionOf(uint32_t peer) const override
    {
        const auto known = m_opinions.find(peer);
        return known == m_opinions.end() ? detection::Opinion{} : known->second;
    }

    void Say(uint32_t peer, FailureClass truth)
    {
        detection::Opinion& opinion = m_opinions[peer];
        const bool suspected = truth != FailureClass::HEALTHY;
        if (opinion.failureClass.value_or(FailureClass::HEALTHY) != truth)
        {
            opinion = {suspected, suspected ? 1.0 : 0.0, truth, {}};
            Announce(peer, opinion);
        }
    }

  private:
    std::map<uint32_t, detection::Opinion> m_opinions;
};

LiveOracle::LiveOracle(Ptr<const FaultInjector> injector, const faults::LabelOptions& options)
    : m_injector(injector),
      m_options(options)
{
    for (uint32_t i = 0; i < options.servers; ++i)
    {
        m_voices.push_back(std::make_unique<Voice>());
    }
    Simulator::ScheduleNow(&LiveOracle::Look, this);
}

LiveOracle::~LiveOracle() = default;

detection::SuspicionSource&
LiveOracle::At(uint32_t observer) const
{
    return *m_voices.at(observer - 1);
}

void
LiveOracle::Look()
{
    Simulator::Schedule(MilliSeconds(10), &LiveOracle::Look, this);
    for (const auto& [observer, peer, truth] : LookAround())
    {
        m_voices[observer - 1]->Say(peer, truth);
    }
}

std::vector<LiveOracle::Sight>
LiveOracle::LookAround()
{
    const Nanos now = ToNanos(Simulator::Now());
    const faults::FaultLabeller labels(
        m_recent.Update(m_injector->GetLog(), now - m_options.memory),
        m_options);
    const faults::FaultOracle oracle(labels);
    std::vector<Sight> sights;
    for (uint32_t observer = 1; observer <= m_options.servers; ++observer)
    {
        // Who stands still hears nothing, not even of itself.
        const bool hears = !labels.History().IsPaused(now, observer);
        for (uint32_t peer = 1; hears && peer <= m_options.servers; ++peer)
        {
            // Of itself a server hears what its neighbour would say.
            const uint32_t witness = observer != peer ? observer : peer % m_options.servers + 1;
            const std::string truth = witness != peer ? oracle.At(now, witness, peer) : "";
            if (!truth.empty())
            {
                sights.push_back({observer, peer, detection::ParseFailureClass(truth)});
            }
        }
    }
    return sights;
}

} // namespace ns3
