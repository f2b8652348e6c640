#include "tendermint-trace.h"

#include "model/codec/format.h"
#include "model/environment/host/warm-up-end.h"
#include "row-writer.h"

#include "ns3/simulator.h"

#include <variant>

namespace ns3
{

using namespace tendermint;

namespace
{

/** @return a field with a number */
std::string
Field(const char* name, int64_t value)
{
    return std::string(",\"") + name + "\":" + std::to_string(value);
}

/** @return a field with a text that needs no escapes */
std::string
Field(const char* name, const std::string& text)
{
    return std::string(",\"") + name + "\":\"" + text + '"';
}

/** @return a value as people compare it; "" for nil */
std::string
ValueText(ValueId value)
{
    return value == NIL ? "" : Format("{:016x}", value);
}

std::string
Describe(Height height, Round round)
{
    return Field("height", static_cast<int64_t>(height)) + Field("round", round);
}

std::string
Describe(const TendermintVotes& votes)
{
    std::string text = Field("type", "votes") + ",\"votes\":[";
    for (const Vote& vote : votes)
    {
        text += &vote == &votes.front() ? "[" : ",[";
        text += vote.type == VoteType::PREVOTE ? "\"prevote\"," : "\"precommit\",";
        text += '"' + std::to_string(vote.validator) + "\"," + std::to_string(vote.height) + ',' +
                std::to_string(vote.round) + ",\"" + ValueText(vote.value) + "\"]";
    }
    return text + ']';
}

std::string
Describe(const TendermintPart& part)
{
    std::string text = Field("type", "part");
    if (const auto* proposal = std::get_if<Proposal>(&part.purpose))
    {
        text = Field("type", "proposal") + Field("proposer", std::to_string(proposal->proposer)) +
               Describe(proposal->height, proposal->round) +
               Field("validRound", proposal->validRound);
    }
    else if (const auto* commit = std::get_if<Commit>(&part.purpose))
    {
        text =
            Field("type", "commit") + Describe(commit->height, commit->round) + ",\"validators\":[";
        for (const CommitSignature& each : commit->signatures)
        {
            text += (&each == &commit->signatures.front() ? "\"" : ",\"") +
                    std::to_string(each.validator) + '"';
        }
        text += ']';
    }
    return text + Field("value", ValueText(part.value)) + Field("part", part.index) +
           Field("bytes", static_cast<int64_t>(part.bytes.size()));
}

std::string
Describe(const TendermintWant& want)
{
    return Field("type", "want") + Field("height", static_cast<int64_t>(want.height));
}

std::string
Describe(const TendermintMessage& message)
{
    return std::visit([](const auto& content) { return Describe(content); }, message);
}

} // namespace

TendermintTrace::TendermintTrace(const std::string& path)
    : m_file(path)
{
}

void
TendermintTrace::Commit()
{
    m_file.Commit();
}

void
TendermintTrace::Watch(Ptr<TendermintApplication> validator)
{
    validator->TraceConnectWithoutContext("Life", MakeCallback(&TendermintTrace::OnLife, this));
    validator->TraceConnectWithoutContext("Transition",
                                          MakeCallback(&TendermintTrace::OnTransition, this));
    validator->TraceConnectWithoutContext("Decision",
                                          MakeCallback(&TendermintTrace::OnDecision, this));
    validator->TraceConnectWithoutContext("TxMessage",
                                          MakeCallback(&TendermintTrace::OnSend, this));
    validator->TraceConnectWithoutContext("RxMessage",
                                          MakeCallback(&TendermintTrace::OnReceive, this));
}

void
TendermintTrace::WriteLine(uint32_t id, const char* name, const std::string& more)
{
    if (Simulator::Now() < WarmUpEnd())
    {
        return;
    }
    m_file.Stream() << "{\"t\":" << FormatFileTime(Simulator::Now()) << ",\"seq\":" << ++m_sequence
                    << ",\"nid\":\"" << id << "\",\"name\":\"" << name << '"' << more << "}\n";
}

void
TendermintTrace::OnLife(uint32_t id, bool up)
{
    const bool isNew = up && m_known.insert(id).second;
    WriteLine(id, isNew ? "Init" : up ? "Restart" : "Crash", "");
}

void
TendermintTrace::OnTransition(uint32_t id, const Transition& transition)
{
    WriteLine(id,
              "Enter",
              Describe(transition.height, transition.round) +
                  Field("step", StepName(transition.step)) + Field("reason", transition.reason));
}

void
TendermintTrace::OnDecision(uint32_t id, const tendermint::Commit& commit)
{
    WriteLine(id,
              "Decide",
              Describe(commit.height, commit.round) + Field("value", ValueText(commit.value)));
}

void
TendermintTrace::OnSend(uint32_t id, uint32_t to, const TendermintMessage& message)
{
    WriteLine(id, "Send", Field("to", std::to_string(to)) + Describe(message));
}

void
TendermintTrace::OnReceive(uint32_t id, uint32_t from, const TendermintMessage& message)
{
    WriteLine(id, "Receive", Field("from", std::to_string(from)) + Describe(message));
}

} // namespace ns3
