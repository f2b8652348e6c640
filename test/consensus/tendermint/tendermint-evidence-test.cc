// Who equivocates is convicted by whoever received both messages, and by all once those who
// received one each exchange digests; and nobody else ever is, whatever crashes do to the honest
// ones, and whatever liars tell.

#include "tendermint-network.h"

#include "ns3/tendermint-proof-finder.h"

#include <gtest/gtest.h>
#include <map>
#include <random>
#include <set>
#include <tuple>

namespace ns3::tendermint::test
{

namespace
{

using std::chrono::milliseconds;

constexpr ValidatorId VALIDATORS = 7;
constexpr ValidatorId TWINS = 2; //!< the first ones

/** Who said something at a position. */
using Offence = std::pair<ValidatorId, evidence::Position>;

std::vector<Config>
MakeConfigs()
{
    Config config;
    config.proposeTimeout = milliseconds(200);
    config.prevoteTimeout = config.precommitTimeout = milliseconds(80);
    for (ValidatorId id = 1; id <= VALIDATORS; ++id)
    {
        config.validators.push_back({id, 1});
    }
    std::vector<Config> configs;
    for (ValidatorId node = 0; node < VALIDATORS + TWINS; ++node)
    {
        config.id = node % VALIDATORS + 1;
        configs.push_back(config);
    }
    return configs;
}

World
MakeWorld()
{
    World world;
    world.delayMin = milliseconds(1);
    world.delayMax = milliseconds(40);
    world.drop = 0.1;
    world.writeMax = milliseconds(10);
    world.crash = 0.05;
    world.relayInterval = milliseconds(50);
    return world;
}

/** A network with twins in it, whose nodes watch each other. */
class WatchedNetwork
{
  public:
    explicit WatchedNetwork(uint64_t seed)
        : m_random(seed),
          m_network(MakeConfigs(), MakeWorld(), seed)
    {
        for (Network::Node node = 0; node < m_network.GetSize(); ++node)
        {
            m_witnesses.emplace_back(node % VALIDATORS + 1, m_keys.ring);
        }
        m_network.sign = [this](const Message& message) {
            return std::visit(
                [this](const auto& m) {
                    return m_keys.signers[SignerOf(m) - 1].Sign(evidence::DigestOf(m));
                },
                message);
        };
        m_network.onReceive = [this](Network::Node node, const Message& message) {
            std::visit(
                [&](const auto& m) {
                    received[node][{SignerOf(m), evidence::PositionOf(m)}].insert(
                        evidence::ClaimOf(m));
                },
                message);
            Note(node, m_witnesses[node].Receive(NO_VALIDATOR, message));
        };
        m_network.Start();
    }

    /** Runs for a while; who crashed starts again. */
    void Run(milliseconds time)
    {
        m_network.RunFor(time);
        for (Network::Node node = 0; node < m_network.GetSize(); ++node)
        {
            if (!m_network.IsUp(node))
            {
                m_network.Restart(node);
            }
        }
    }

    /** Everybody tells everybody; a tenth is lost, and twins change what others signed. */
    void ExchangeDigests()
    {
        for (Network::Node from = 0; from < m_network.GetSize(); ++from)
        {
            for (Network::Node to = 0; to < m_network.GetSize(); ++to)
            {
                evidence::Digest digest;
                m_witnesses[from].Tell(to % VALIDATORS + 1, digest);
                if (from == to || m_random() % 10 == 0)
                {
                    continue;
                }
                Note(to, m_witnesses[to].Listen(from % VALIDATORS + 1, digest));
                if (!IsHonest(from))
                {
                    Note(to, m_witnesses[to].Listen(from % VALIDATORS + 1, Distort(digest)));
                }
            }
        }
    }

    static bool IsHonest(Network::Node node)
    {
        return node >= TWINS && node < VALIDATORS;
    }

    uint64_t GetCrashes() const
    {
        return m_network.GetTally().crashes;
    }

    std::map<Network::Node, std::map<Offence, std::set<evidence::Claim>>> received;
    std::map<Network::Node, std::set<Offence>> proven;

  private:
    static ValidatorId SignerOf(const Vote& vote)
    {
        return vote.validator;
    }

    static ValidatorId SignerOf(const Proposal& proposal)
    {
        return proposal.proposer;
    }

    /** @return the digest, as if everybody had said something else */
    static evidence::Digest Distort(const evidence::Digest& digest)
    {
        evidence::Digest lies;
        for (evidence::Statement statement : digest.GetStatements())
        {
            if (auto* vote = std::get_if<evidence::AggregateVote>(&statement))
            {
                vote->value ^= 1;
            }
            else if (auto* proposal = std::get_if<Proposal>(&statement))
            {
                proposal->value ^= 1;
            }
            lies.Add(statement);
        }
        return lies;
    }

    void Note(Network::Node node, const std::vector<evidence::Proof>& proofs)
    {
        for (const evidence::Proof& proof : proofs)
        {
            EXPECT_LE(proof.accused, TWINS) << "an honest one is convicted";
            EXPECT_EQ(evidence::FindOffence(*m_keys.ring, proof.accused, proof.first, proof.second),
                      proof.rule)
                << "a proof convinces everybody";
            const auto* vote = std::get_if<evidence::AggregateVote>(&proof.first);
            const auto position = vote ? evidence::PositionOf(*vote)
                                       : evidence::PositionOf(std::get<Proposal>(proof.first));
            EXPECT_TRUE(proven[node].insert({proof.accused, position}).second) << "proven twice";
        }
    }

    evidence::Keys m_keys{evidence::Keys::Make(VALIDATORS)};
    std::mt19937_64 m_random;
    std::vector<evidence::TendermintProofFinder> m_witnesses;
    Network m_network;
};

} // namespace

TEST(TendermintEvidence, ConvictsAllWhoEquivocateAndNobodyElse)
{
    std::size_t provable = 0;
    std::size_t proven = 0;
    uint64_t crashes = 0;
    for (uint64_t seed = 0; seed < 20; ++seed)
    {
        WatchedNetwork network(seed);
        for (int round = 0; round < 50; ++round)
        {
            network.Run(milliseconds(100));
        }
        for (const auto& [node, claims] : network.received)
        {
            for (const auto& [offence, claimed] : claims)
            {
                provable += claimed.size() > 1 ? 1 : 0;
            }
            proven += network.proven[node].size();
        }
        crashes += network.GetCrashes();
    }
    EXPECT_GT(provable, 1000U);
    EXPECT_EQ(proven, provable);
    EXPECT_GT(crashes, 300U) << "without them honest validators have it easy";
    RecordProperty("provable", std::to_string(provable));
}

TEST(TendermintEvidence, ConvictsWhoToldTwoValidatorsDifferentThingsOnceTheyTalk)
{
    std::size_t provable = 0;
    std::size_t proven = 0;
    std::size_t byAll = 0;
    for (uint64_t seed = 0; seed < 20; ++seed)
    {
        WatchedNetwork network(seed);
        for (int round = 0; round < 50; ++round)
        {
            network.Run(milliseconds(100));
            network.ExchangeDigests();
        }
        network.ExchangeDigests();
        network.ExchangeDigests();
        std::map<Offence, std::set<evidence::Claim>> held; // by any honest one
        std::map<Offence, int> provers;
        for (Network::Node node = TWINS; node < VALIDATORS; ++node)
        {
            for (const auto& [offence, claims] : network.received[node])
            {
                held[offence].insert(claims.begin(), claims.end());
            }
            for (const Offence& offence : network.proven[node])
            {
                ++provers[offence];
            }
        }
        for (const auto& [offence, claims] : held)
        {
            provable += claims.size() > 1 ? 1 : 0;
            proven += claims.size() > 1 && provers[offence] > 0 ? 1 : 0;
            byAll += claims.size() > 1 && provers[offence] == VALIDATORS - TWINS ? 1 : 0;
        }
    }
    EXPECT_GT(provable, 500U);
    EXPECT_EQ(proven, provable);
    EXPECT_GT(byAll, provable * 99 / 100) << "proofs are passed on";
}

TEST(TendermintEvidence, NeedsTwoSignaturesOfOneValidatorForOnePosition)
{
    const evidence::Keys keys = evidence::Keys::Make(2);
    const auto vote = [&](ValidatorId id, VoteType type, Round round, ValueId value) {
        Vote v{id, type, 5, round, value, 0};
        v.signature = keys.signers[id - 1].Sign(evidence::DigestOf(v));
        return v;
    };
    const Vote first = vote(1, VoteType::PREVOTE, 0, 7);
    Vote forged = vote(2, VoteType::PREVOTE, 0, 8);
    forged.validator = 1;

    const struct
    {
        const char* what;
        Vote second;
        bool convicts;
    } cases[] = {
        {"another value", vote(1, VoteType::PREVOTE, 0, 8), true},
        {"nil", vote(1, VoteType::PREVOTE, 0, NIL), true},
        {"the same again", first, false},
        {"the other type", vote(1, VoteType::PRECOMMIT, 0, 8), false},
        {"a later round, be it against its lock", vote(1, VoteType::PREVOTE, 1, 8), false},
        {"somebody else", vote(2, VoteType::PREVOTE, 0, 8), false},
        {"signed by somebody else", forged, false},
    };

    for (const auto& [what, second, convicts] : cases)
    {
        const auto rule = evidence::FindOffence(*keys.ring,
                                                1,
                                                evidence::Aggregate(first),
                                                evidence::Aggregate(second));
        EXPECT_EQ(rule.has_value(), convicts) << what;
    }
}

} // namespace ns3::tendermint::test
