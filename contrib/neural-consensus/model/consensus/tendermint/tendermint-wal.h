#ifndef TENDERMINT_WAL_H
#define TENDERMINT_WAL_H

#include "tendermint-events.h"

#include <cstddef>
#include <string>
#include <string_view>

/**
 * @file
 * What a validator has taken in, on stable storage: a log that is only ever appended to. Any number
 * of whole records from its beginning is a state that a validator may restart from.
 */
namespace ns3::tendermint
{

/** @param record to append; @param out where its bytes go */
void AppendRecord(const Record& record, std::string& out);

/** @return how many bytes AppendRecord() makes of it, without making them */
std::size_t SizeOnDisk(const Record& record);

/** What RecoverRecords() found. */
struct WalRecovery
{
    std::size_t goodBytes{0}; //!< bytes of the records that were applied
    std::size_t records{0};   //!< how many records that were
    const char* reason{""};   //!< why it stopped there, a literal sentence
};

/**
 * Applies records up to the first that is torn, damaged, or of another height than it can be of.
 * @param bytes what is on stable storage; may be anything
 * @param durable the state that the records are applied to (ApplyRecord())
 * @return how far it came, and why not further
 */
WalRecovery RecoverRecords(std::string_view bytes, DurableState& durable);

} // namespace ns3::tendermint

#endif /* TENDERMINT_WAL_H */
