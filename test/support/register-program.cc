// SPDX-License-Identifier: MIT
// consensus-scenario with protocols that have no log, for protocol_properties_test.py: the
// registers of Attiya, Bar-Noy and Dolev ("Sharing Memory Robustly in Message-Passing Systems",
// 1995).
#include "ns3/bytes.h"
#include "ns3/consensus-programs.h"
#include "ns3/global-value.h"
#include "ns3/protocol-helper.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <utility>

using namespace ns3;

namespace
{

/** A value with its version. Values are unique, so they order writes of the same version. */
using Versioned = std::pair<uint64_t, std::string>;

/** A server keeps what it is told if that is newer, and answers with what it has then. */
struct Exchange
{
    bool isAnswer{false};
    uint64_t round{0};
    std::string key;
    Versioned state;

    std::string Encode() const
    {
        std::string out;
        codec::WriteNumber(out, static_cast<uint8_t>(isAnswer));
        codec::WriteNumber(out, round);
        codec::WriteText(out, key);
        codec::WriteNumber(out, state.first);
        codec::WriteText(out, state.second);
        return out;
    }

    static Exchange Decode(std::string_view bytes)
    {
        codec::ByteReader in(bytes);
        return {in.Number<uint8_t>() != 0,
                in.Number<uint64_t>(),
                in.Text(),
                {in.Number<uint64_t>(), in.Text()}};
    }
};

/** Each request learns the newest state from a majority, and then stores its own with one. */
class Registers : public ConsensusProtocol
{
  public:
    explicit Registers(ProtocolHost& host)
        : m_host(host),
          m_lastRound(host.Now().count()) // above those before a restart
    {
    }

    void OnStart(const std::vector<std::string>& records) override
    {
        for (const std::string& record : records)
        {
            Keep(Exchange::Decode(record));
        }
    }

    bool OnRequest(const std::string& command) override
    {
        Begin({command, ReadRequest(command).value()});
        return true;
    }

    void OnMessage(uint32_t from, std::string_view bytes) override
    {
        Exchange exchange = Exchange::Decode(bytes);
        if (exchange.isAnswer)
        {
            OnAnswer(from, exchange);
            return;
        }
        exchange.isAnswer = true;
        exchange.state = Keep(exchange);
        const std::string answer = exchange.Encode();
        m_host.Store(answer, [this, from, answer] { m_host.Send(from, answer); });
    }

    void OnTimer(uint64_t /* timer */) override
    {
    }

    LeaderView WhoLeads() const override
    {
        return {};
    }

  private:
    struct Round
    {
        std::string command;
        KeyValueRequest request;
        bool stores{false};
        Versioned state{};
        std::set<uint32_t> answers{};
    };

    const Versioned& Keep(const Exchange& exchange)
    {
        Versioned& state = m_registers[exchange.key];
        return state = std::max(state, exchange.state);
    }

    void Begin(const Round& round)
    {
        m_rounds[++m_lastRound] = round;
        for (const uint32_t server : m_host.Servers())
        {
            m_host.Send(server,
                        Exchange{false, m_lastRound, round.request.key, round.state}.Encode());
        }
    }

    void OnAnswer(uint32_t from, const Exchange& answer)
    {
        auto open = m_rounds.extract(answer.round);
        if (!open)
        {
            return;
        }
        auto& [command, request, stores, state, answers] = open.mapped();
        state = stores ? state : std::max(state, answer.state);
        answers.insert(from);
        if (2 * answers.size() <= m_host.Servers().size())
        {
            m_rounds.insert(std::move(open));
        }
        else if (stores)
        {
            m_host.Reply(command, state.second);
        }
        else
        {
            Begin({command,
                   request,
                   true,
                   request.isWrite ? Versioned{state.first + 1, request.value} : state});
        }
    }

    ProtocolHost& m_host;
    std::map<std::string, Versioned> m_registers;
    std::map<uint64_t, Round> m_rounds;
    uint64_t m_lastRound;
};

/** Always names a leader, which it does not need, and claims that it needs no other server. */
class BoastfulRegisters : public Registers
{
  public:
    using Registers::Registers;

    LeaderView WhoLeads() const override
    {
        return {1, 1};
    }
};

} // namespace

int
main(int argc, char* argv[])
{
    ProtocolProperties properties;
    properties.hasLog = false;
    RegisterProtocol<Registers>("registers", properties);
    properties.quorum = [](uint32_t) { return 1; };
    RegisterProtocol<BoastfulRegisters>("boastful", properties);

    // Options of each form, for own_options_test.py.
    static const GlobalValue global("global",
                                    "a time",
                                    TimeValue(MilliSeconds(3)),
                                    MakeTimeChecker());
    std::string text;
    std::string variable = "ns3::ConstantRandomVariable[Constant=1]";
    bool isOn = false;
    CommandLine script;
    script.Usage("--notAnOption: is in the usage");
    script.AddValue("someText", "has\ntwo lines", text);
    script.AddValue("variable", "a variable [of ns-3]", variable);
    script.AddValue("on", "a switch", isOn);
    script.AddValue("keys", "ns3::RaftClientApplication::Keys");
    if (const char* name = std::getenv("FURTHER_OPTION"))
    {
        script.AddValue(name, "", isOn);
    }
    return ConsensusScenarioMain(argc, argv, script, [&](const ApplicationContainer&) {
        TimeValue time;
        global.GetValue(time);
        if (isOn)
        {
            std::cout << text << '|' << variable << '|' << time.Get().GetSeconds() << '\n';
        }
    });
}
