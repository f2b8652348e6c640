#include "tendermint-events.h"

#include <utility>

namespace ns3::tendermint
{

void
ApplyRecord(DurableState& durable, Record record)
{
    if (auto* commit = std::get_if<Commit>(&record))
    {
        durable.chain.push_back(std::move(*commit));
        durable.records.clear();
        return;
    }
    durable.records.push_back(std::move(record));
}

void
Update::Clear()
{
    records.clear();
    messages.clear();
    valueWanted.reset();
    decision.reset();
    transitions.clear();
    rejections.clear();
    deadline = TimePoint{};
}

} // namespace ns3::tendermint
