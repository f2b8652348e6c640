#ifndef TENDERMINT_NETWORK_H
#define TENDERMINT_NETWORK_H

#include "model/consensus/tendermint/tendermint-invariants.h"
#include "support/dice.h"
#include "support/virtual-clock.h"

#include "ns3/tendermint-core.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <queue>
#include <string>
#include <vector>

namespace ns3::tendermint::test
{

using nctest::Dice;
using nctest::VirtualClock;

/** The world in which validators run. Delays are uniform between their bounds. */
struct World
{
    Duration delayMin{std::chrono::milliseconds(50)};
    Duration delayMax{std::chrono::milliseconds(50)};
    double drop{0};      //!< chance that a message is lost
    double duplicate{0}; //!< chance that a message arrives twice

    Duration writeMax{}; //!< of a write to stable storage; the least is nothing
    double crash{0};     //!< chance to crash within a write, or while what waited for it leaves

    /** How often a validator sends another one what that one lacks: messages of its height, or the
     * commit of a height that it is behind. 0 for never. */
    Duration relayInterval{};
};

/** What happened in a network. */
struct NetworkTally
{
    uint64_t steps{0};
    uint64_t decisions{0};   //!< by any validator
    uint64_t broadcast{0};   //!< messages from one validator to another, relayed ones apart
    uint64_t relayed{0};     //!< messages that the other one lacked
    uint64_t commitsSent{0}; //!< to validators that were behind
    uint64_t lost{0};
    uint64_t crashes{0};
    uint64_t tornWrites{0}; //!< crashes that left a part of a write, neither none nor all of it
    uint64_t rounds{0};     //!< begun, but for the first of a height
    uint64_t rejections{0};
};

/**
 * Tendermint in virtual time. A node is a machine with its own clock and disk that runs a
 * validator; two nodes may run the same one, which is then faulty. Nodes crash and lose all but
 * what is on disk. The invariants of all validators that run on one node alone are checked after
 * every step and message; a violation is thrown. Same seed, same history.
 */
class Network
{
  public:
    using Node = std::size_t; //!< from 0

    /** Whether a message may pass from one node to another now; asked for each message and pair. */
    using Filter = std::function<bool(Node from, Node to, const Message& message)>;

    /**
     * @param configs settings of each node's validator
     * @param world the world to begin with
     * @param seed of everything that is random
     */
    Network(const std::vector<Config>& configs, World world, uint64_t seed);

    /** Starts all nodes. */
    void Start();
    /** Runs until this moment, everything due at it included. */
    void RunUntil(TimePoint end);
    void RunFor(Duration span);

    World& GetWorld();
    /** Lets nodes relay from now on that did not when they started. */
    void StartRelaying();
    TimePoint GetNow() const;
    void SetFilter(Filter filter);
    void Crash(Node node);
    void Restart(Node node);
    bool IsUp(Node node) const;
    void SetClockRate(Node node, double rate);
    void JumpClock(Node node, Duration by);

    /** Sends whatever is wished from a node to another one, as a lying validator does. */
    void Inject(Node from, Node to, const Message& message);

    std::size_t GetSize() const;
    const TendermintCore& GetCore(Node node) const;
    const DurableState& GetDisk(Node node) const;
    const InvariantChecker& GetChecker() const;
    const NetworkTally& GetTally() const;

    /** @param keep whether GetTranscript() grows, as it does not unless told */
    void KeepTranscript(bool keep);
    /** @return what validators did, with the line of the paper */
    const std::vector<std::string>& GetTranscript() const;

    /** Called with each decision. */
    std::function<void(Node node, const Commit& commit)> onDecision;
    /** Called with each message that leaves a node, before the network takes it. */
    std::function<void(Node node, const Message& message)> onSend;
    /** Called with each message that reaches a running node from another one. */
    std::function<void(Node node, const Message& message)> onReceive;
    /** Signs what leaves a node; without it nothing is signed. */
    std::function<Signature(const Message& message)> sign;

    /** @return whether the applications call a value valid: all but every seventh are */
    static bool IsValid(ValueId value);

  private:
    using Happening = decltype(Event::what);

    /** A write that is under way or waits, and what waits for it. */
    struct Write
    {
        std::vector<Record> records;
        std::vector<Message> messages;
    };

    struct Machine
    {
        Config config;
        bool correct{true}; //!< nobody else runs its validator
        std::unique_ptr<TendermintCore> core;
        VirtualClock clock;
        DurableState disk;
        std::deque<Write> writes; //!< the first is under way
        uint64_t life{0};
        TimePoint deadline{NEVER}; //!< by its own clock
        TimePoint wake{NEVER};     //!< true time of the earliest tick that is due
    };

    /** Something that happens at a node. */
    struct Due
    {
        enum class Kind : uint8_t
        {
            TICK,
            WRITTEN,
            CRASH,
            RELAY,
            ARRIVAL
        };

        TimePoint at{};
        uint64_t number{0}; //!< what is due at one moment happens in the order it was scheduled
        Node node{0};
        uint64_t life{0}; //!< of the node, for what a crash ends
        Kind kind{Kind::TICK};
        Happening what{};

        bool operator<(const Due& o) const
        {
            return at != o.at ? at > o.at : number > o.number;
        }
    };

    void At(TimePoint at, Node node, Due::Kind kind, Happening what = Tick{});
    void Happen(const Due& due);
    void Hear(Node node, const Happening& what) const;
    void Feed(Node node, const Happening& what);
    void StartWrite(Node node);
    void FinishWrite(Node node);
    Message Signed(const Message& message) const;
    void Send(Node from, Node to, const Message& message);
    void Transmit(Node to, const Happening& what);
    void Relay(Node node);
    void RelayTo(Node from, Node to);
    void ArmTick(Node node);

    std::vector<Machine> m_nodes;
    World m_world;
    Dice m_dice;
    InvariantChecker m_checker;
    Filter m_filter;
    TimePoint m_now{};
    uint64_t m_scheduled{0};
    std::priority_queue<Due> m_due;
    ValueId m_values{0}; //!< that applications have made so far
    NetworkTally m_tally;
    bool m_keepTranscript{false};
    std::vector<std::string> m_transcript;
};

} // namespace ns3::tendermint::test

#endif /* TENDERMINT_NETWORK_H */
