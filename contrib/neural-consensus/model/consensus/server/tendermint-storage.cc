#include "tendermint-storage.h"

#include "model/codec/framed-record.h"
#include "model/consensus/tendermint/tendermint-wal.h"

#include <utility>
#include <variant>

namespace ns3
{

using namespace tendermint;

namespace
{

constexpr char BLOCK = 'B'; // first byte of a block's record; those of the core are below

void
Apply(TendermintDurable& durable, Record record)
{
    if (const auto* commit = std::get_if<Commit>(&record))
    {
        const auto block = durable.blocks.find(commit->value);
        durable.chain.push_back(block == durable.blocks.end() ? nullptr : block->second);
        durable.blocks.clear();
    }
    ApplyRecord(durable.core, std::move(record));
}

} // namespace

std::size_t
SizeOnDisk(const TendermintWrite& write)
{
    std::size_t size = 0;
    for (const TendermintBlockPtr& block : write.blocks)
    {
        size += codec::RECORD_FRAME_BYTES + sizeof(BLOCK) + block->GetSize();
    }
    for (const Record& record : write.records)
    {
        size += SizeOnDisk(record);
    }
    return size;
}

void
AppendRecords(const TendermintWrite& write, std::string& out)
{
    for (const TendermintBlockPtr& block : write.blocks)
    {
        codec::FramedRecord frame(out);
        out += BLOCK;
        out += block->GetBytes(0, block->GetSize());
        frame.Close();
    }
    for (const Record& record : write.records)
    {
        AppendRecord(record, out);
    }
}

void
ApplyWrite(TendermintDurable& durable, TendermintWrite write)
{
    for (TendermintBlockPtr& block : write.blocks)
    {
        durable.blocks[block->GetId()] = std::move(block);
    }
    for (Record& record : write.records)
    {
        Apply(durable, std::move(record));
    }
}

void
RecoverRecords(std::string_view bytes, TendermintDurable& durable)
{
    while (const auto body = codec::TakeFramedRecord(bytes))
    {
        const std::size_t size = codec::RECORD_FRAME_BYTES + body->size();
        if (body->front() == BLOCK)
        {
            auto block = std::make_shared<const TendermintBlockBytes>(std::string(body->substr(1)));
            durable.blocks[block->GetId()] = std::move(block);
        }
        else
        {
            // The core reads its record, and what it would apply is applied with the block.
            DurableState read;
            read.chain.resize(durable.core.chain.size());
            if (tendermint::RecoverRecords(bytes.substr(0, size), read).records == 0)
            {
                return;
            }
            Apply(durable,
                  read.records.empty() ? Record(std::move(read.chain.back()))
                                       : std::move(read.records.back()));
        }
        bytes.remove_prefix(size);
    }
}

} // namespace ns3
