// SPDX-License-Identifier: MIT
// How the neural observer makes a row of features for each peer, at each tick or on request.

#include "model/detector/features/peer-panel.h"
#include "model/detector/features/ranking.h"
#include "neural-observer.h"

#include "ns3/abort.h"
#include "ns3/node-clock.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

/** What the observer and its peers say of Raft's progress, to compare one peer with the others. */
struct NeuralObserver::Knowledge
{
    detection::PeerStatus own;
    neural::Ranking<uint64_t> term;
    neural::Ranking<uint64_t> lastIndex;
    neural::Ranking<uint64_t> commitIndex;
};

const std::vector<float>&
NeuralObserver::GetRow(uint32_t target) const
{
    const Target* found = Find(target);
    NS_ABORT_MSG_IF(!found, "host " << m_observer << " does not watch host " << target);
    return found->row;
}

const std::vector<float>&
NeuralObserver::Look(uint32_t target)
{
    const Target* found = Find(target);
    NS_ABORT_MSG_IF(!found, "host " << m_observer << " does not watch host " << target);
    Complete(IndexOf(*found),
             found->features.Tick(m_clock->Monotonic(), KnownBeside(*found, Gather())),
             m_look);
    return m_look;
}

void
NeuralObserver::ScheduleTick()
{
    const int64_t interval = m_tickInterval.GetNanoSeconds();
    const int64_t from = Max(Simulator::Now(), m_skipUntil - Minutes(5)).GetNanoSeconds();
    m_tick = Simulator::Schedule(NanoSeconds(from + interval - from % interval) - Simulator::Now(),
                                 &NeuralObserver::Tick,
                                 this);
}

void
NeuralObserver::Tick()
{
    const std::chrono::nanoseconds now = m_clock->Monotonic();
    const Knowledge knowledge = Gather();
    m_core.clear();
    for (const Target& target : m_targets)
    {
        m_core.push_back(target.features.Tick(now, KnownBeside(target, knowledge)));
        if (m_panel)
        {
            m_panel->Add(m_core.size() - 1, now, m_core.back());
        }
    }
    if (m_panel)
    {
        m_panel->Finish();
    }
    ScheduleTick();
    const Time time = Simulator::Now();
    if (time <= m_skipUntil)
    {
        return;
    }
    for (std::size_t i = 0; i < m_targets.size(); ++i)
    {
        Complete(i, m_core[i], m_targets[i].row);
    }
    for (const Target& target : m_targets)
    {
        m_observationTrace(time, m_observer, target.host, target.row);
    }
}

void
NeuralObserver::Complete(std::size_t index,
                         const neural::FeatureRow& core,
                         std::vector<float>& row) const
{
    row.resize(neural::FeatureNames(m_profile).size());
    std::ranges::copy(core, row.begin());
    if (m_panel)
    {
        const double lateness = m_lateness ? m_lateness() : 0;
        m_panel->Fill(index, m_clock->Monotonic(), core, lateness, m_profile, row.data());
    }
}

NeuralObserver::Knowledge
NeuralObserver::Gather() const
{
    Knowledge knowledge;
    if (m_status)
    {
        knowledge.own = m_status();
    }
    for (const Target& target : m_targets)
    {
        if (const auto& status = target.features.Status())
        {
            knowledge.term.Offer(status->attempt, target.host);
            knowledge.lastIndex.Offer(status->progress, target.host);
            knowledge.commitIndex.Offer(status->settled, target.host);
        }
    }
    return knowledge;
}

detection::PeerStatus
NeuralObserver::KnownBeside(const Target& target, const Knowledge& knowledge) const
{
    // The second best of the others: a single liar cannot make all honest peers look stale.
    detection::PeerStatus known;
    known.attempt = std::max(knowledge.own.attempt, knowledge.term.Without(target.host).Second());
    known.progress =
        std::max(knowledge.own.progress, knowledge.lastIndex.Without(target.host).Second());
    known.settled =
        std::max(knowledge.own.settled, knowledge.commitIndex.Without(target.host).Second());
    const auto& status = target.features.Status();
    if (status && status->coordinator)
    {
        known.coordinator = knowledge.own.coordinator && knowledge.own.attempt == status->attempt;
        for (const Target& other : m_targets)
        {
            const auto& claim = other.features.Status();
            known.coordinator =
                known.coordinator || (other.host != target.host && claim && claim->coordinator &&
                                      claim->attempt == status->attempt);
        }
    }
    return known;
}

} // namespace ns3
