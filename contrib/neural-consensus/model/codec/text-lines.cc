// SPDX-License-Identifier: MIT
#include "text-lines.h"

#include "format.h"

#include <algorithm>
#include <cstring>
#include <stdexcept>
#include <utf8proc.h>
#include <utility>

namespace ns3::codec
{

namespace
{

constexpr std::string_view UTF8_MARK = "\xef\xbb\xbf";

bool
IsAscii(std::string_view text)
{
    constexpr uint64_t HIGH_BITS = 0x8080808080808080;
    uint64_t all = 0;
    for (; text.size() >= sizeof(all); text.remove_prefix(sizeof(all)))
    {
        uint64_t part = 0;
        std::memcpy(&part, text.data(), sizeof(part));
        all |= part;
    }
    return (all & HIGH_BITS) == 0 &&
           std::ranges::all_of(text, [](char c) { return (c & 0x80) == 0; });
}

bool
IsUtf8(std::string_view text)
{
    // Without a buffer, this only counts the characters.
    return utf8proc_decompose(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                              static_cast<utf8proc_ssize_t>(text.size()),
                              nullptr,
                              0,
                              utf8proc_option_t{}) >= 0;
}

} // namespace

TextLines::TextLines(std::istream& in, std::string name)
    : m_in(in),
      m_name(std::move(name)),
      m_buffer(LONGEST + 2) // with CR LF
{
}

bool
TextLines::Next(std::string_view& line)
{
    if (m_again)
    {
        m_again = false;
        line = m_last;
        return true;
    }
    if (!m_isBegun)
    {
        Begin();
    }
    const void* found = std::memchr(m_buffer.data() + m_begin, m_lineEnd, m_end - m_begin);
    if (!found && Fill())
    {
        found = std::memchr(m_buffer.data() + m_begin, m_lineEnd, m_end - m_begin);
    }
    if (m_begin == m_end)
    {
        return false;
    }
    ++m_number;
    const char* const begin = m_buffer.data() + m_begin;
    const std::size_t length = found ? static_cast<const char*>(found) - begin : m_end - m_begin;
    m_begin += length + (found ? 1 : 0);
    line = std::string_view(begin, length);
    if (!line.empty() && line.back() == '\r')
    {
        line.remove_suffix(1);
    }
    if (line.size() > LONGEST)
    {
        Refuse("this line is too long: expected 1 MiB at most");
    }
    if (!m_isAscii && !IsAscii(line) && !IsUtf8(line))
    {
        RefuseEncoding();
    }
    m_last = line;
    m_hasEnd = found != nullptr;
    return true;
}

void
TextLines::Again()
{
    m_again = true;
}

/** Skips a byte-order mark, and finds out how the lines end. */
void
TextLines::Begin()
{
    m_isBegun = true;
    Fill();
    const std::string_view text(m_buffer.data(), m_end);
    if (text.substr(0, UTF8_MARK.size()) == UTF8_MARK)
    {
        m_begin = UTF8_MARK.size();
    }
    if (text.find('\n') == std::string_view::npos && text.find('\r') != std::string_view::npos)
    {
        m_lineEnd = '\r';
    }
    // UTF-16 without a mark can be valid UTF-8, but has a zero byte beside its first line end.
    const std::size_t firstLine = std::min(text.find(m_lineEnd), text.size());
    if (text.substr(0, firstLine + 2).find('\0') != std::string_view::npos)
    {
        RefuseEncoding();
    }
}

/** Reads from the stream, so that the buffer is full or holds all that is left. */
bool
TextLines::Fill()
{
    std::memmove(m_buffer.data(), m_buffer.data() + m_begin, m_end - m_begin);
    m_end -= m_begin;
    m_begin = 0;
    m_in.read(m_buffer.data() + m_end, static_cast<std::streamsize>(m_buffer.size() - m_end));
    if (m_in.bad())
    {
        throw std::runtime_error("cannot read " + m_name + " to its end");
    }
    const auto added = static_cast<std::size_t>(m_in.gcount());
    m_read += added;
    m_end += added;
    const std::string_view text(m_buffer.data(), m_end);
    m_isAscii = IsAscii(text);
    const auto has = [text](char c) { return text.find(c) != std::string_view::npos; };
    m_isPlain = !has('"') && !has('\'') && !has('#');
    return added > 0;
}

void
TextLines::RefuseEncoding() const
{
    throw std::runtime_error(m_name + " is not UTF-8 text: convert it with iconv -f ENCODING -t "
                                      "UTF-8, where ENCODING may be UTF-16 or WINDOWS-1252");
}

void
TextLines::Refuse(const std::string& what) const
{
    throw std::runtime_error(Format("{}:{}: {}", m_name, m_number, what));
}

std::size_t
TextLines::Number() const
{
    return m_number;
}

uint64_t
TextLines::Position() const
{
    return m_read - std::min<uint64_t>(m_read, m_end - m_begin);
}

bool
TextLines::IsPlain() const
{
    return m_isPlain;
}

std::string_view
TextLines::Unfinished() const
{
    return m_hasEnd ? std::string_view() : m_last;
}

} // namespace ns3::codec
