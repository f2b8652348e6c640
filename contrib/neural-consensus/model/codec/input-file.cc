// SPDX-License-Identifier: MIT
#include "input-file.h"

#include "gzip-parts.h"
#include "used-files.h"

#include <array>
#include <boost/endian/conversion.hpp>
#include <filesystem>
#include <fstream>
#include <optional>
#include <stdexcept>
#include <utility>

namespace ns3::codec
{

namespace
{

/** @return the bytes of a file before gzip compressed it, or as it is */
uint64_t
SizeOf(const std::string& path)
{
    constexpr std::streamoff TRAILER = 4; // the size, modulo 4 GiB
    std::error_code error;
    const uint64_t size =
        std::filesystem::is_regular_file(path, error) ? std::filesystem::file_size(path, error) : 0;
    std::ifstream file;
    if (!error && size > 0)
    {
        file.open(path, std::ios::binary);
    }
    std::array<unsigned char, TRAILER> bytes{};
    const auto read = [&] { return !!file.read(reinterpret_cast<char*>(bytes.data()), TRAILER); };
    if (!read() || bytes[0] != 0x1f || bytes[1] != 0x8b || !file.seekg(-TRAILER, std::ios::end) ||
        !read())
    {
        return size;
    }
    return boost::endian::load_little_u32(bytes.data());
}

} // namespace

/** The text of a file, whether gzip wrote it or not. */
class InputFile::Buffer : public std::streambuf
{
  public:
    using Flaw = GzipParts::Flaw;

    explicit Buffer(std::string path)
        : m_path(std::move(path)),
          m_file(m_path, std::ios::binary)
    {
        NoteUsedFile(m_path);
    }

    bool IsOpen() const
    {
        return m_file.is_open();
    }

    Flaw WorstFlaw() const
    {
        return m_parts ? m_parts->WorstFlaw() : Flaw::NONE;
    }

    std::string Comment() const
    {
        return m_parts ? m_parts->Comment() : "";
    }

    Flaw allowed{Flaw::NONE};

  private:
    int_type underflow() override
    {
        constexpr std::streamsize BLOCK = 1 << 16;
        if (!m_parts)
        {
            m_text.resize(BLOCK);
            m_text.resize(static_cast<std::size_t>(m_file.read(m_text.data(), BLOCK).gcount()));
            if (!eback() && m_text.starts_with("\x1f\x8b"))
            {
                m_parts.emplace(m_file, m_text);
            }
        }
        if (m_parts)
        {
            Unpack();
        }
        if (m_file.bad())
        {
            throw std::runtime_error("cannot read " + m_path + " to its end");
        }
        if (WorstFlaw() > allowed)
        {
            throw std::runtime_error(m_path + ": this gzip file is " +
                                     (WorstFlaw() == Flaw::CUT ? "cut off" : "damaged") +
                                     ": expected a whole one");
        }
        setg(m_text.data(), m_text.data(), m_text.data() + m_text.size());
        return m_text.empty() ? traits_type::eof() : traits_type::to_int_type(m_text[0]);
    }

    /**
     * Sets the text to the next piece. While the data has grown too much, it unpacks further and
     * gives out nothing, so a file is refused before its rows fill the memory. The limits are those
     * of python/neural_consensus/importers/packed.py.
     */
    void Unpack()
    {
        constexpr uint64_t MOST_GROWTH = 200;
        constexpr uint64_t ALWAYS_ALLOWED = 1U << 24U; // bytes
        m_parts->Next(m_text);
        m_unpacked += m_text.size();
        for (std::string piece; m_unpacked > MOST_GROWTH * m_parts->TakenBytes();)
        {
            if (m_unpacked > ALWAYS_ALLOWED)
            {
                throw std::runtime_error(m_path + ": this gzip data grows too much: expected " +
                                         std::to_string(MOST_GROWTH) +
                                         " times its size at most, or the unpacked file");
            }
            if (!m_parts->Next(piece))
            {
                break;
            }
            m_unpacked += piece.size();
            m_text += piece;
        }
    }

    std::string m_path;
    std::ifstream m_file;
    std::optional<GzipParts> m_parts;
    std::string m_text;
    uint64_t m_unpacked{0}; //!< bytes so far
};

InputFile::InputFile(const std::string& path)
    : std::istream(nullptr),
      m_buffer(std::make_unique<Buffer>(path)),
      m_size(SizeOf(path))
{
    std::error_code error;
    rdbuf(m_buffer.get());
    if (!m_buffer->IsOpen() || std::filesystem::is_directory(path, error))
    {
        setstate(std::ios::failbit);
    }
    exceptions(std::ios::badbit); // so that what the buffer throws is not lost
}

InputFile::~InputFile() = default;

void
InputFile::AllowGaps()
{
    m_buffer->allowed = Buffer::Flaw::SKIPPED;
}

std::string
InputFile::Gaps() const
{
    switch (m_buffer->WorstFlaw())
    {
    case Buffer::Flaw::NONE:
        return {};
    case Buffer::Flaw::CUT:
        return "the gzip data is cut off, as in a file that is still being written: it is read up "
               "to there";
    default:
        return "a damaged part of the gzip data is left out";
    }
}

std::string
InputFile::Comment() const
{
    return m_buffer->Comment();
}

uint64_t
InputFile::Size() const
{
    return m_size;
}

} // namespace ns3::codec
