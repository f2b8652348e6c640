#ifndef FRAMED_RECORD_H
#define FRAMED_RECORD_H

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>

/**
 * @file
 * Records on stable storage: length (4 bytes), CRC-32 (4 bytes), and a body of at least one byte.
 * Both numbers are of the body, in network byte order; the checksum is that of IEEE 802.3. What a
 * crash tore off or a disk damaged is found out by reading.
 */
namespace ns3::codec
{

constexpr std::size_t RECORD_FRAME_BYTES = 8; //!< in front of the body

/** A record in the making: what is appended to the bytes up to Close() is its body. */
class FramedRecord
{
  public:
    /** @param out where the record begins; must outlive it */
    explicit FramedRecord(std::string& out);

    /**
     * Puts length and checksum in front of the body.
     * @throws std::length_error for a body of 4 GiB or more, which is then removed
     */
    void Close();

  private:
    std::string& m_out;
    std::size_t m_start;
};

/**
 * Finds the first record.
 * @param bytes what is on stable storage from there on; may be anything
 * @return the record's body, a part of the bytes; or why there is none, a literal sentence
 */
std::expected<std::string_view, const char*> TakeFramedRecord(std::string_view bytes);

} // namespace ns3::codec

#endif /* FRAMED_RECORD_H */
