// SPDX-License-Identifier: MIT
#ifndef STORED_RECORDS_H
#define STORED_RECORDS_H

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::plugin
{

/** A record of a user's protocol on its way to the disk, as StableStorage takes it. */
struct RecordWrite
{
    uint64_t ticket{0};
    std::string record;
};

/** The durable records of a user's protocol. On the disk, each follows its length. */
struct StoredRecords
{
    std::vector<std::string> records;
};

std::size_t SizeOnDisk(const RecordWrite& write);
void AppendRecords(const RecordWrite& write, std::string& bytes);
void ApplyWrite(StoredRecords& stored, RecordWrite write);

/** Adds the whole records among bytes that a crash has cut off. */
void RecoverRecords(std::string_view bytes, StoredRecords& stored);

} // namespace ns3::plugin

#endif /* STORED_RECORDS_H */
