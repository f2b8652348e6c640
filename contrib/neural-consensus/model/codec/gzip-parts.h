// SPDX-License-Identifier: MIT
#ifndef GZIP_PARTS_H
#define GZIP_PARTS_H

#include <array>
#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string>

struct z_stream_s;
struct gz_header_s;

namespace ns3::codec
{

/**
 * Unpacks gzip data that may have many parts, each with its own checksum. A part is given out only
 * once that is right, so a damaged one can be skipped. This does not hold for the first part, for a
 * very long one, and for one that begins within a line.
 *
 * python/neural_consensus/importers/packed.py reads by the same rules.
 */
class GzipParts
{
  public:
    /** What was wrong with the data, the worst last. */
    enum class Flaw
    {
        NONE,
        CUT,     //!< the last part has no end; what it has so far is given out
        SKIPPED, //!< a part is damaged, and left out
        BROKEN   //!< a part is damaged that cannot be left out, so the text ends before it
    };

    /**
     * @param packed outlives this
     * @param start the bytes that were read of it already
     * @param isInside whether reading begins anywhere in a file, and so with the next whole part
     */
    explicit GzipParts(std::istream& packed, std::string start = {}, bool isInside = false);
    ~GzipParts();

    /** @return false at the end; otherwise `text` is the next part, or a piece of a long one */
    bool Next(std::string& text);

    /** @return the worst one so far */
    Flaw WorstFlaw() const;

    /** @return the packed bytes that were unpacked or skipped so far */
    uint64_t TakenBytes() const;

    /** @return the bytes up to the end of the last whole part so far */
    uint64_t WholeBytes() const;

    /** @return the comment in the head of that part */
    const std::string& Comment() const;

  private:
    bool Fill();
    int Inflate(std::string& text);
    bool FindPart();

    std::istream& m_packed;
    std::unique_ptr<z_stream_s> m_stream;
    std::unique_ptr<gz_header_s> m_head;
    std::array<unsigned char, 16384> m_headComment{};
    std::string m_comment;
    std::string m_bytes;   //!< from the begin of the part on, as long as it can be skipped
    std::size_t m_used{0}; //!< of these
    uint64_t m_before{0};  //!< bytes before these
    uint64_t m_whole{0};
    bool m_maySkip;
    bool m_isInPart{false};
    bool m_hasEnded{false};
    Flaw m_flaw{Flaw::NONE};
};

} // namespace ns3::codec

#endif /* GZIP_PARTS_H */
