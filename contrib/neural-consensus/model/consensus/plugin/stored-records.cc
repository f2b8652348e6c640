// SPDX-License-Identifier: MIT
#include "stored-records.h"

#include "model/codec/bytes.h"

#include <utility>

namespace ns3::plugin
{

std::size_t
SizeOnDisk(const RecordWrite& write)
{
    return sizeof(uint32_t) + write.record.size();
}

void
AppendRecords(const RecordWrite& write, std::string& bytes)
{
    codec::WriteText(bytes, write.record);
}

void
ApplyWrite(StoredRecords& stored, RecordWrite write)
{
    stored.records.push_back(std::move(write.record));
}

void
RecoverRecords(std::string_view bytes, StoredRecords& stored)
{
    codec::ByteReader in(bytes);
    for (std::string record = in.Text(); in.Ok(); record = in.Text())
    {
        stored.records.push_back(record);
    }
}

} // namespace ns3::plugin
