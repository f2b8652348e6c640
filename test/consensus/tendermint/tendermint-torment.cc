#include "tendermint-torment.h"

#include <algorithm>
#include <exception>
#include <set>
#include <stdexcept>

namespace ns3::tendermint::test
{

namespace
{

using std::chrono::milliseconds;
using Node = Network::Node;

class Torment
{
  public:
    explicit Torment(uint64_t seed)
        : m_dice(seed),
          m_plan(DrawPlan(m_dice)),
          m_network(m_plan.configs, m_plan.world, m_plan.networkSeed)
    {
    }

    const TormentPlan& GetPlan() const
    {
        return m_plan;
    }

    Network& GetNetwork()
    {
        return m_network;
    }

    void Run();
    std::vector<std::pair<std::string, uint64_t>> GetTally() const;

  private:
    void Start();
    void Act();
    void CrashOrRestart();
    void CutSome();
    void TouchClock();
    void Lie();
    void Heal();
    void RunAndLie(Duration span);
    Height LowestDecided() const;
    double DrawRate();

    Dice m_dice;
    TormentPlan m_plan;
    Network m_network;
    std::vector<Node> m_correct;
    std::vector<Node> m_liars;
    std::vector<ValueId> m_heard; //!< values that liars know of
    std::set<std::pair<Node, Node>> m_cut;
    uint64_t m_cuts{0};
    uint64_t m_clockChanges{0};
    uint64_t m_lies{0};
};

void
Torment::Run()
{
    constexpr int ROUNDS = 60;
    Start();
    for (int round = 0; round < ROUNDS; ++round)
    {
        Act();
        RunAndLie(m_dice.Milliseconds(1, 150));
    }
    Heal();
}

void
Torment::Start()
{
    m_network.SetFilter(
        [this](Node from, Node to, const Message&) { return m_cut.count({from, to}) == 0; });
    m_network.onSend = [this](Node, const Message& message) {
        if (const auto* proposal = std::get_if<Proposal>(&message))
        {
            m_heard.push_back(proposal->value);
        }
    };
    for (Node node = 0; node < m_network.GetSize(); ++node)
    {
        // No two clocks begin alike, and some before their origin.
        m_network.JumpClock(node, m_dice.Milliseconds(0, 200000) - milliseconds(100000));
        m_network.SetClockRate(node, DrawRate());
        const Fault fault = m_plan.faults[m_plan.configs[node].id - 1];
        if (fault == Fault::NONE)
        {
            m_correct.push_back(node);
        }
        if (fault == Fault::LIAR)
        {
            m_liars.push_back(node);
        }
        if (fault == Fault::NONE || fault == Fault::TWIN)
        {
            m_network.Restart(node);
        }
    }
}

void
Torment::Act()
{
    switch (m_dice.Below(6))
    {
    case 0:
    case 1:
    case 2:
        CrashOrRestart();
        break;
    case 3:
    case 4:
        CutSome();
        break;
    default:
        TouchClock();
    }
}

void
Torment::CrashOrRestart()
{
    const Node node = m_correct[m_dice.Below(m_correct.size())];
    if (m_network.IsUp(node))
    {
        m_network.Crash(node);
    }
    if (!m_dice.OnceIn(3))
    {
        m_network.Restart(node);
    }
}

void
Torment::CutSome()
{
    if (m_dice.OnceIn(3))
    {
        m_cut.clear();
        return;
    }
    const Node from = m_dice.Below(m_network.GetSize());
    for (Node to = 0; to < m_network.GetSize(); ++to)
    {
        if (to != from && m_dice.OnceIn(2))
        {
            m_cut.emplace(from, to);
            ++m_cuts;
        }
    }
}

void
Torment::TouchClock()
{
    const Node node = m_dice.Below(m_network.GetSize());
    ++m_clockChanges;
    if (m_plan.clocksJump && m_dice.OnceIn(2))
    {
        m_network.JumpClock(node, m_dice.Milliseconds(0, 2000) - milliseconds(1000));
    }
    m_network.SetClockRate(node, DrawRate());
}

double
Torment::DrawRate()
{
    return 1 + m_plan.clockDrift * (2 * m_dice.Share() - 1);
}

void
Torment::RunAndLie(Duration span)
{
    const TimePoint end = m_network.GetNow() + span;
    while (m_network.GetNow() < end)
    {
        if (!m_liars.empty())
        {
            Lie();
        }
        const Duration pause = m_liars.empty() ? span : m_dice.Milliseconds(1, 10);
        m_network.RunUntil(std::min(end, m_network.GetNow() + pause));
    }
}

void
Torment::Lie()
{
    // Somewhere close to where a correct one is; rarely far ahead.
    const Node liar = m_liars[m_dice.Below(m_liars.size())];
    const ValidatorId id = m_plan.configs[liar].id;
    const Node victim = m_correct[m_dice.Below(m_correct.size())];
    if (!m_network.IsUp(victim))
    {
        return;
    }
    const TendermintCore& core = m_network.GetCore(victim);
    const Height height = core.GetDecidedHeight() + 1 + (m_dice.OnceIn(10) ? m_dice.Below(3) : 0);
    const Round now = std::max(core.GetRound(), 0);
    const Round round =
        std::max(0, now + (m_dice.OnceIn(3) ? static_cast<Round>(m_dice.Below(5)) - 2 : 0));
    const ValueId value = m_heard.empty() || m_dice.OnceIn(4)
                              ? NIL
                              : m_heard[m_heard.size() - 1 - m_dice.Below(m_heard.size()) % 6];
    Message message =
        Vote{id, m_dice.Pick({VoteType::PREVOTE, VoteType::PRECOMMIT}), height, round, value, 0};
    if (m_dice.OnceIn(3))
    {
        const Round validRound =
            static_cast<Round>(m_dice.Below(static_cast<uint64_t>(round) + 1)) - 1;
        message =
            Proposal{id, height, round, value == NIL ? 1 + m_dice.Below(9) : value, validRound, 0};
    }
    for (const Node to : m_correct)
    {
        if (m_dice.OnceIn(2))
        {
            ++m_lies;
            m_network.Inject(liar, to, message);
        }
    }
}

Height
Torment::LowestDecided() const
{
    Height lowest = UINT64_MAX;
    for (const Node node : m_correct)
    {
        lowest = std::min(lowest, m_network.GetCore(node).GetDecidedHeight());
    }
    return lowest;
}

void
Torment::Heal()
{
    World& world = m_network.GetWorld();
    world.drop = world.duplicate = world.crash = 0;
    world.delayMin = milliseconds(1);
    world.delayMax = milliseconds(3);
    world.writeMax = std::min<Duration>(world.writeMax, milliseconds(2));
    m_cut.clear();
    Round latest = 0;
    for (const Node node : m_correct)
    {
        if (!m_network.IsUp(node))
        {
            m_network.Restart(node);
        }
        latest = std::max(latest, m_network.GetCore(node).GetRound());
    }
    const std::vector<Commit>& chain = m_network.GetChecker().GetChain();
    const Height open = chain.size() + 1; // perhaps; the one after it is not
    const TimePoint begin = m_network.GetNow();
    while (LowestDecided() <= open)
    {
        RunAndLie(milliseconds(100));
        if (m_network.GetNow() - begin > std::chrono::seconds(60))
        {
            throw std::logic_error("liveness: no decision at height " +
                                   std::to_string(LowestDecided() + 1) +
                                   " a minute after the network has calmed down");
        }
    }
    // Each faulty proposer may spoil a round, and it takes some until all are in the same one.
    const auto faulty = std::count_if(m_plan.faults.begin(), m_plan.faults.end(), [](Fault fault) {
        return fault != Fault::NONE;
    });
    const Round most = static_cast<Round>(faulty) + 6;
    if (chain[open - 1].round > latest + most || chain[open].round > most)
    {
        throw std::logic_error("liveness: more than " + std::to_string(most) +
                               " rounds for a decision in a calm network");
    }
}

std::vector<std::pair<std::string, uint64_t>>
Torment::GetTally() const
{
    const NetworkTally& tally = m_network.GetTally();
    return {{"steps", tally.steps},
            {"heights decided", m_network.GetChecker().GetChain().size()},
            {"rounds after the first of a height", tally.rounds},
            {"messages sent", tally.broadcast},
            {"messages lost", tally.lost},
            {"messages relayed", tally.relayed},
            {"commits sent to who was behind", tally.commitsSent},
            {"lies", m_lies},
            {"crashes", tally.crashes},
            {"torn writes", tally.tornWrites},
            {"links cut one way", m_cuts},
            {"changes of clocks", m_clockChanges},
            {"rejections", tally.rejections}};
}

} // namespace

TormentResult
RunTorment(uint64_t seed, bool transcript)
{
    TormentResult result;
    Torment torment(seed);
    torment.GetNetwork().KeepTranscript(transcript);
    result.plan = torment.GetPlan().Describe();
    try
    {
        torment.Run();
    }
    catch (const std::exception& e)
    {
        result.failure = e.what();
    }
    result.tally = torment.GetTally();
    result.transcript = torment.GetNetwork().GetTranscript();
    return result;
}

} // namespace ns3::tendermint::test
