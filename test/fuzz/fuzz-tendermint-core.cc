// Feeds one validator of Tendermint any sequence of messages, answers, times and crashes. Whatever
// the others say, it keeps its own rules, its memory stays bounded, and a crash changes nothing
// that it has said.

#include "fuzz-input.h"
#include "model/consensus/tendermint/tendermint-invariants.h"
#include "model/consensus/tendermint/tendermint-wal.h"

#include "ns3/tendermint-core.h"

#include <memory>

namespace ns3::fuzz
{

namespace
{

using namespace ns3::tendermint;
using std::chrono::milliseconds;

constexpr ValidatorId VALIDATORS = 4; //!< 1 is the one under test, the others say anything

class Validator1
{
  public:
    explicit Validator1(Input& in)
        : m_in(in)
    {
        m_config.id = 1;
        for (ValidatorId id = 1; id <= VALIDATORS; ++id)
        {
            m_config.validators.push_back({id, 1 + in.Below(3)});
        }
        m_config.commitDelay = milliseconds(in.Below(2) * 1000);
        m_config.skipNeedsQuorum = in.Flag();
        m_checker = std::make_unique<InvariantChecker>(ValidatorSet(m_config.validators));
        Restart();
    }

    void Run()
    {
        while (!m_in.IsEmpty())
        {
            m_now += milliseconds(m_in.Below(256) * (m_in.Below(8) == 0 ? 100 : 1)) -
                     milliseconds(m_in.Below(16) == 0 ? 5000 : 0);
            if (m_in.Below(16) == 0)
            {
                Restart();
            }
            Step(Take());
            Require(m_core->GetPendingSize() <= VALIDATORS * PendingMessages::PER_SENDER,
                    "what is ahead is bounded");
            for (const auto& [round, messages] : m_core->GetMessages())
            {
                Require(round <= m_core->GetRound(), "what is ahead is kept apart");
            }
        }
    }

  private:
    using Happening = decltype(Event::what);

    /** Anything, mostly about where the validator is. */
    Happening Take()
    {
        const auto from = static_cast<ValidatorId>(m_in.Below(VALIDATORS + 1));
        const Height height = m_in.Near(m_core->GetDecidedHeight() + 7) - 1;
        const auto round = static_cast<Round>(m_in.Below(8) == 0 ? m_in.Number() : m_in.Below(4));
        const ValueId value = m_in.Below(4);
        switch (m_in.Below(8))
        {
        case 0:
            return Tick{};
        case 1:
            return ProposeValue{m_core->GetHeight(), m_core->GetRound(), 1 + value};
        case 2:
            return ReceiveProposal{
                {from, height, round, value, static_cast<Round>(m_in.Below(5)) - 1, 0},
                m_in.Flag()};
        case 3: {
            Commit commit{height, round, value, {}};
            for (uint64_t i = m_in.Below(6); i > 0; --i)
            {
                commit.signatures.push_back({static_cast<ValidatorId>(2 + m_in.Below(4)), 0});
            }
            return commit;
        }
        default:
            // Nobody signs in another's name.
            return Vote{from == 1 ? 2 : from,
                        static_cast<VoteType>(m_in.Below(3)),
                        height,
                        round,
                        value,
                        0};
        }
    }

    void Step(const Happening& what)
    {
        const Update update = m_core->Step({m_now, what});
        m_checker->AfterStep(*m_core, update);
        std::string bytes;
        for (const Record& record : update.records)
        {
            AppendRecord(record, bytes);
        }
        Require(RecoverRecords(bytes, m_disk).goodBytes == bytes.size(), "what is written is read");
        for (const Message& message : update.messages)
        {
            m_checker->AfterSend(message);
            if (const auto* vote = std::get_if<Vote>(&message))
            {
                Step(*vote);
            }
            else
            {
                Step(ReceiveProposal{std::get<Proposal>(message), true});
            }
        }
    }

    void Restart()
    {
        m_core = std::make_unique<TendermintCore>(m_config, m_disk);
        m_checker->AfterRestart(*m_core, m_disk);
    }

    Input& m_in;
    Config m_config;
    DurableState m_disk;
    TimePoint m_now{milliseconds(10000)};
    std::unique_ptr<TendermintCore> m_core;
    std::unique_ptr<InvariantChecker> m_checker;
};

} // namespace

} // namespace ns3::fuzz

extern "C" int
LLVMFuzzerTestOneInput(const uint8_t* data, std::size_t size)
{
    ns3::fuzz::Input in(data, size);
    ns3::fuzz::Validator1(in).Run();
    return 0;
}
