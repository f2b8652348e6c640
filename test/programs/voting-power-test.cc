// SPDX-License-Identifier: MIT
// Whose votes count for a height, by what validators tell of it.
#include "programs/files/voting-power.h"

#include <gtest/gtest.h>
#include <utility>
#include <vector>

using namespace ns3;

namespace
{

/** A validator that only tells who voted. */
class Teller : public ConsensusServer
{
  public:
    explicit Teller(uint32_t id)
        : m_id(id)
    {
    }

    void Tell(std::vector<uint32_t> voters)
    {
        m_votesTrace(m_id, EntryVotes{1, std::move(voters), {}});
    }

    uint32_t GetServerId() const override
    {
        return m_id;
    }

    ConsensusProgress Progress() const override
    {
        return {};
    }

    bool HandOver(uint32_t /* to */) override
    {
        return false;
    }

    void Crash() override
    {
    }

    void Restart() override
    {
    }

    bool IsUp() const override
    {
        return true;
    }

  private:
    uint32_t m_id;
};

} // namespace

TEST(VotingPower, CountsVotesThatReachedSomebodyOrWereNeededToDecide)
{
    using Voters = std::vector<uint32_t>;

    const struct
    {
        const char* what;
        std::vector<uint64_t> powers;
        std::vector<std::pair<uint32_t, Voters>> told; //!< by whom
        double share;
    } cases[] = {{"one validator", {1}, {{1, {1}}}, 1},
                 {"one with 75 % goes on alone", {3, 1}, {{1, {1}}}, 0.75},
                 {"all are heard", {1, 1, 1, 1}, {{1, {1, 2, 3, 4}}, {2, {1, 2, 3, 4}}}, 1},
                 {"the vote of 1 reaches nobody", {1, 1, 1, 1}, {{1, {1, 2, 3, 4}}}, 0.75},
                 {"only 1 hears the others", {1, 1, 1, 1}, {{1, {1, 2, 3}}}, 0.75},
                 {"2/3 are too few without 1", {1, 1, 1}, {{1, {1, 2, 3}}}, 1}};

    for (const auto& c : cases)
    {
        VotingPower power(c.powers);
        EXPECT_FALSE(power.GetLeastMargin());
        for (const auto& [by, voters] : c.told)
        {
            const Ptr<Teller> teller = CreateObject<Teller>(by);
            power.Watch(teller);
            teller->Tell(voters);
        }
        EXPECT_NEAR(power.GetLeastMargin().value(), c.share - 2.0 / 3, 1e-9) << c.what;
    }
}
