// SPDX-License-Identifier: MIT
#include "packed-table.h"

#include "model/codec/gzip-parts.h"
#include "outlet.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <system_error>
#include <unistd.h>
#include <utility>
#include <zlib.h>

namespace hosts
{

namespace
{

using ns3::codec::GzipParts;

constexpr std::size_t MOST_WAITING = 4U << 20U; //!< bytes: three hours of four peers
constexpr uint64_t TAIL = 2U << 20U;            //!< bytes in which the last whole part is sought

std::string
Pack(const std::string& text, std::string comment)
{
    z_stream stream{};
    deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, MAX_WBITS + 16, 9, Z_DEFAULT_STRATEGY);
    gz_header head{};
    head.comment = comment.empty() ? nullptr : reinterpret_cast<Bytef*>(comment.data());
    deflateSetHeader(&stream, &head);
    std::string packed(deflateBound(&stream, text.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    deflate(&stream, Z_FINISH);
    packed.resize(stream.total_out);
    deflateEnd(&stream);
    return packed;
}

/** The whole parts in the last bytes of a file. */
struct Tail
{
    Tail(const std::string& path, uint64_t size, uint64_t bytes)
        : from(size - std::min(size, bytes)),
          file(path, std::ios::binary),
          parts(file.seekg(static_cast<std::streamoff>(from)), {}, true)
    {
    }

    uint64_t from;
    std::ifstream file;
    GzipParts parts;
};

} // namespace

PackedTable::PackedTable(std::string path, const std::string& header)
    : m_path(std::move(path)),
      m_header(header + '\n')
{
    CheckHeader();
    Tail tail(m_path, Size(), TAIL);
    for (std::string text; tail.parts.Next(text);)
    {
    }
    const uint64_t whole = tail.from + tail.parts.WholeBytes();
    if (whole > tail.from && whole < Size())
    {
        std::filesystem::resize_file(m_path, whole);
    }
}

void
PackedTable::CheckHeader() const
{
    std::error_code none;
    const bool isOther =
        std::filesystem::exists(m_path, none) && !std::filesystem::is_regular_file(m_path, none);
    std::string text = isOther ? "" : m_header;
    if (Size() > 0)
    {
        std::ifstream file(m_path, std::ios::binary);
        GzipParts(file).Next(text);
    }
    if (!text.starts_with(m_header))
    {
        throw std::runtime_error(m_path + ": expected a recording of watch-hosts, or no file");
    }
}

void
PackedTable::Add(const std::string& rows, const std::string& comment)
{
    m_comment = comment;
    if (!rows.empty() && m_waiting.size() < MOST_WAITING)
    {
        m_waiting += Pack(rows, comment);
    }
}

void
PackedTable::Write()
{
    CheckHeader();
    const int file = open(m_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    const off_t size = file < 0 ? 0 : lseek(file, 0, SEEK_END);
    const bool isWritten = file >= 0 && (size > 0 || WriteAll(file, Pack(m_header, m_comment))) &&
                           WriteAll(file, m_waiting);
    const int cause = errno;
    [[maybe_unused]] const bool isWhole = isWritten || ftruncate(file, size) == 0;
    close(file);
    if (!isWritten)
    {
        throw std::system_error(cause, std::generic_category(), m_path);
    }
    Drop();
}

void
PackedTable::Drop()
{
    m_waiting = std::string();
}

std::string
PackedTable::Replay(uint64_t bytes, const std::function<void(const std::string&)>& listener) const
{
    Tail tail(m_path, Size(), bytes);
    for (std::string text; tail.parts.Next(text);)
    {
        std::istringstream rows(text);
        for (std::string row; std::getline(rows, row);)
        {
            listener(row);
        }
    }
    return tail.parts.Comment();
}

uint64_t
PackedTable::Size() const
{
    std::error_code none;
    const uint64_t size = std::filesystem::file_size(m_path, none);
    return none ? 0 : size;
}

} // namespace hosts
