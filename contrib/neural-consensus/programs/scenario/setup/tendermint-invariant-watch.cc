#include "tendermint-invariant-watch.h"

#include <variant>

namespace ns3
{

using namespace tendermint;

void
TendermintInvariantWatch::Watch(Ptr<TendermintApplication> validator)
{
    validator->TraceConnectWithoutContext("Life",
                                          MakeCallback(&TendermintInvariantWatch::OnLife, this));
    validator->TraceConnectWithoutContext("Step",
                                          MakeCallback(&TendermintInvariantWatch::OnStep, this));
    validator->TraceConnectWithoutContext("TxMessage",
                                          MakeCallback(&TendermintInvariantWatch::OnSend, this));
    m_validators[validator->GetServerId()] = validator;
}

void
TendermintInvariantWatch::OnLife(uint32_t id, bool up)
{
    if (up)
    {
        const TendermintApplication& validator = *m_validators.at(id);
        if (!m_checker)
        {
            m_checker.emplace(validator.GetCore()->GetValidators());
        }
        LookAt(id);
        m_checker->AfterRestart(*validator.GetCore(), validator.GetDurable().core);
    }
}

void
TendermintInvariantWatch::OnStep(const TendermintCore& core, const Update& update)
{
    LookAt(core.GetConfig().id);
    m_checker->AfterStep(core, update);
}

void
TendermintInvariantWatch::LookAt(uint32_t id)
{
    if (m_validators.at(id)->IsIntercepted())
    {
        m_checker->Distrust(id);
    }
}

void
TendermintInvariantWatch::OnSend(uint32_t id, uint32_t /* to */, const TendermintMessage& message)
{
    LookAt(id);
    // What is passed on was said before.
    if (const auto* votes = std::get_if<TendermintVotes>(&message))
    {
        for (const Vote& vote : *votes)
        {
            if (vote.validator == id)
            {
                m_checker->AfterSend(vote);
            }
        }
    }
    else if (const auto* part = std::get_if<TendermintPart>(&message))
    {
        const auto* proposal = std::get_if<Proposal>(&part->purpose);
        if (proposal && proposal->proposer == id)
        {
            m_checker->AfterSend(*proposal);
        }
    }
}

} // namespace ns3
