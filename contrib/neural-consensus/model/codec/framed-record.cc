#include "framed-record.h"

#include "bytes.h"

#include <boost/crc.hpp>
#include <cstdint>
#include <limits>
#include <stdexcept>

namespace ns3::codec
{

namespace
{

uint32_t
ChecksumOf(std::string_view bytes)
{
    boost::crc_32_type crc;
    crc.process_bytes(bytes.data(), bytes.size());
    return crc.checksum();
}

} // namespace

FramedRecord::FramedRecord(std::string& out)
    : m_out(out),
      m_start(out.size())
{
    m_out.append(RECORD_FRAME_BYTES, '\0');
}

void
FramedRecord::Close()
{
    const std::string_view body = std::string_view(m_out).substr(m_start + RECORD_FRAME_BYTES);
    if (body.size() > std::numeric_limits<uint32_t>::max())
    {
        m_out.resize(m_start);
        throw std::length_error("stable storage: a record of 4 GiB or more");
    }
    std::string frame;
    WriteNumber(frame, static_cast<uint32_t>(body.size()));
    WriteNumber(frame, ChecksumOf(body));
    m_out.replace(m_start, RECORD_FRAME_BYTES, frame);
}

std::expected<std::string_view, const char*>
TakeFramedRecord(std::string_view bytes)
{
    if (bytes.empty())
    {
        return std::unexpected("the end of the log");
    }
    if (bytes.size() < RECORD_FRAME_BYTES)
    {
        return std::unexpected("a torn record: less than its length and checksum");
    }
    ByteReader in(bytes);
    const auto length = in.Number<uint32_t>();
    const auto checksum = in.Number<uint32_t>();
    if (length == 0)
    {
        // The checksum of nothing is 0: a row of zeros would be a row of empty records.
        return std::unexpected("a record without a type");
    }
    if (length > in.Remaining())
    {
        return std::unexpected("a torn record: fewer bytes than its length says");
    }
    const std::string_view body = in.Bytes(length);
    if (ChecksumOf(body) != checksum)
    {
        return std::unexpected("a record whose checksum does not fit it");
    }
    return body;
}

} // namespace ns3::codec
