#ifndef WAL_H
#define WAL_H

#include "raft-events.h"

#include <cstddef>
#include <string>
#include <string_view>

/**
 * @file
 * How writes stand on stable storage: a log of records that is only ever appended to, and what can
 * be made of it after a crash that tore the last write.
 *
 * The body of each record (framed-record.h) is its type (1 byte) and then, in network byte order:
 *
 * - 1 hard state: term (8), vote (4; 0 for none).
 * - 2 snapshot: index (8) and term (8) of the last entry that it replaces, length of the members
 *   (4; 0 if the server knew none yet), the members, the data of the store. It deletes the entries
 *   that it replaces, and all others if the log lacks the last of them (Raft paper, figure 13,
 *   rules 6 and 7).
 * - 3 truncation: index (8). It deletes the entries from there on.
 * - 4 entry: index (8), term (8), type (1), the content as in RaftHeader. It replaces the entry at
 *   this index, and deletes all later ones.
 */
namespace ns3::raft
{

/**
 * Encodes a write: one record each for hard state and snapshot, then one for each entry, or for the
 * truncation where no entry follows it. Each record stands for itself, so that any number of whole
 * ones is a state that a correct server may restart from.
 * @param request the write, as a core made it
 * @param out where the bytes are appended
 * @throws std::length_error if a record would have 4 GiB or more
 */
void AppendRecords(const PersistRequest& request, std::string& out);

/**
 * @param request a write
 * @return how many bytes AppendRecords() makes of it, without making them
 */
std::size_t SizeOnDisk(const PersistRequest& request);

/** What RecoverRecords() found. */
struct WalRecovery
{
    std::size_t goodBytes{0}; //!< bytes of the records that were applied; less than all if it
                              //!< stopped early
    std::size_t records{0};   //!< how many records that were
    const char* reason{""};   //!< why it stopped there, a literal sentence
};

/**
 * Applies records up to the first that is torn, damaged, or not what a correct server can have
 * written after those before it. What comes behind that one is not looked at: nothing tells where a
 * record would begin.
 * @param bytes what is on stable storage; may be anything
 * @param durable the state that the records are applied to, in the way of ApplyWrite()
 * @return how far it came, and why not further
 */
WalRecovery RecoverRecords(std::string_view bytes, DurableState& durable);

} // namespace ns3::raft

#endif /* WAL_H */
