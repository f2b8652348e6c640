// SPDX-License-Identifier: MIT
#include "voting-power.h"

#include "model/environment/host/warm-up-end.h"
#include "row-writer.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <numeric>

namespace ns3
{

namespace
{

/** A block needs the votes of more than this share of the power. */
constexpr double NEEDED = 2.0 / 3;

} // namespace

VotingPower::VotingPower(std::vector<uint64_t> powers, Time roundTrip)
    : m_powers(std::move(powers)),
      m_quorums(m_powers, roundTrip)
{
}

void
VotingPower::Watch(Ptr<ConsensusServer> server)
{
    server->TraceConnectWithoutContext("Votes", MakeCallback(&VotingPower::OnVotes, this));
    if (const auto validator = DynamicCast<TendermintApplication>(server))
    {
        m_quorums.Watch(validator);
    }
}

void
VotingPower::OnVotes(uint32_t server, const EntryVotes& votes)
{
    // A vote counts once it has reached somebody, or if its validator could decide only with it.
    std::set<uint32_t> voters(votes.voters.begin(), votes.voters.end());
    if (voters.erase(server) > 0 && ShareOf(voters) <= NEEDED)
    {
        voters.insert(server);
    }
    Height& height = m_heights.try_emplace(votes.entry, Height{Simulator::Now(), {}}).first->second;
    height.voters.insert(voters.begin(), voters.end());
}

double
VotingPower::ShareOf(const std::set<uint32_t>& voters) const
{
    uint64_t power = 0;
    for (const uint32_t voter : voters)
    {
        power += m_powers.at(voter - 1);
    }
    return static_cast<double>(power) /
           static_cast<double>(std::accumulate(m_powers.begin(), m_powers.end(), uint64_t{0}));
}

void
VotingPower::Write(const std::string& path) const
{
    AtomicFile file(path);
    file.Stream() << "time_s,height,voters,share,margin\n";
    for (const auto& [number, height] : m_heights)
    {
        if (height.told < WarmUpEnd())
        {
            continue;
        }
        const double share = ShareOf(height.voters);
        file.Stream() << FormatFileTime(height.told) << ',' << number << ',' << height.voters.size()
                      << ',' << FormatFileNumber(share) << ',' << FormatFileNumber(share - NEEDED)
                      << '\n';
    }
    file.Commit();
}

std::optional<double>
VotingPower::GetLeastMargin() const
{
    if (const auto share = m_quorums.GetShareInWorstHalt())
    {
        return *share - NEEDED;
    }
    std::optional<double> least;
    for (const auto& [number, height] : m_heights)
    {
        if (height.told < WarmUpEnd())
        {
            continue;
        }
        const double margin = ShareOf(height.voters) - NEEDED;
        least = least ? std::min(*least, margin) : margin;
    }
    return least;
}

} // namespace ns3
