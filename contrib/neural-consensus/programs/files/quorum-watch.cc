// SPDX-License-Identifier: MIT
#include "quorum-watch.h"

#include "model/environment/host/warm-up-end.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ns3
{

QuorumWatch::QuorumWatch(std::vector<uint64_t> powers, Time roundTrip)
    : m_powers(std::move(powers)),
      m_totalPower(std::accumulate(m_powers.begin(), m_powers.end(), uint64_t{0})),
      m_roundTrip(roundTrip)
{
}

void
QuorumWatch::Watch(Ptr<TendermintApplication> validator)
{
    const auto timeOf = [&validator](const char* attribute) {
        TimeValue value;
        validator->GetAttribute(attribute, value);
        return value.Get();
    };
    m_timeouts = Max(m_timeouts, timeOf("ProposeTimeout") + timeOf("PrevoteTimeout"));
    m_increment = Max(m_increment, 2 * timeOf("TimeoutIncrement"));
    m_commitDelay = Max(m_commitDelay, timeOf("CommitDelay"));
    ++m_unstopped;
    validator->TraceConnectWithoutContext("Stopped", Callback<void>([this] {
                                              m_end = --m_unstopped == 0 ? Simulator::Now() : m_end;
                                          }));
    for (const char* source : {"TxMessage", "RxMessage"})
    {
        validator->TraceConnectWithoutContext(source, MakeCallback(&QuorumWatch::OnMessage, this));
    }
}

void
QuorumWatch::OnMessage(uint32_t holder, uint32_t /* peer */, const TendermintMessage& message)
{
    const auto* votes = std::get_if<TendermintVotes>(&message);
    if (votes == nullptr)
    {
        return;
    }
    m_worstShare = GetShareInWorstHalt();
    for (const tendermint::Vote& vote : *votes)
    {
        const Step step{vote.height, vote.round, vote.type};
        if (vote.validator == holder && step > m_step)
        {
            m_step = step;
            m_waitBegan = Simulator::Now();
            m_tallies.clear();
            m_bestPower = 0;
        }
        if (step != m_step || vote.validator == 0 || vote.validator > m_powers.size())
        {
            continue;
        }
        Tally& tally = m_tallies[holder];
        tally.hasVoted.resize(m_powers.size());
        if (!tally.hasVoted[vote.validator - 1])
        {
            tally.hasVoted[vote.validator - 1] = true;
            tally.power += m_powers[vote.validator - 1];
            const bool hadQuorum = HasQuorum();
            m_bestPower = std::max(m_bestPower, tally.power);
            m_waitBegan = HasQuorum() == hadQuorum ? m_waitBegan : Simulator::Now();
        }
    }
}

bool
QuorumWatch::HasQuorum() const
{
    return 3 * m_bestPower > 2 * m_totalPower;
}

std::optional<double>
QuorumWatch::GetShareInWorstHalt() const
{
    if (!m_step)
    {
        return std::nullopt;
    }
    const Time timeouts = m_timeouts + m_increment * std::get<1>(*m_step) + m_roundTrip;
    // After a quorum, the next step has to begin. Otherwise no validator votes any more.
    const Time limit = HasQuorum() ? m_commitDelay + 2 * timeouts : timeouts;
    if (Min(Simulator::Now(), m_end) - Max(m_waitBegan, WarmUpEnd()) <= limit)
    {
        return m_worstShare;
    }
    const double share =
        HasQuorum() ? 0 : static_cast<double>(m_bestPower) / static_cast<double>(m_totalPower);
    return std::min(share, m_worstShare.value_or(share));
}

} // namespace ns3
