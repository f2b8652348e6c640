#ifndef TENDERMINT_STORAGE_H
#define TENDERMINT_STORAGE_H

#include "stable-storage.h"
#include "tendermint-block.h"

#include "ns3/tendermint-events.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{

/**
 * What a validator writes at a time: the blocks first, for the records name them. All are framed as
 * in framed-record.h. Blocks have the type 'B'; the other types are those of tendermint-wal.cc, not
 * Raft's.
 */
struct TendermintWrite
{
    uint64_t ticket{0};
    std::vector<TendermintBlockPtr> blocks;
    std::vector<tendermint::Record> records;
};

/** What a validator has on stable storage. */
struct TendermintDurable
{
    tendermint::DurableState core;
    std::vector<TendermintBlockPtr> chain;                    //!< blocks that core.chain decides
    std::map<tendermint::ValueId, TendermintBlockPtr> blocks; //!< others that core.records name
};

std::size_t SizeOnDisk(const TendermintWrite& write);
void AppendRecords(const TendermintWrite& write, std::string& out);
void ApplyWrite(TendermintDurable& durable, TendermintWrite write);
void RecoverRecords(std::string_view bytes, TendermintDurable& durable);

/** Stable storage of a validator. */
using TendermintStorage = StableStorage<TendermintWrite, TendermintDurable>;

} // namespace ns3

#endif /* TENDERMINT_STORAGE_H */
