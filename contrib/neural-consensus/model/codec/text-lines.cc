// SPDX-License-Identifier: MIT
#include "text-lines.h"

#include "text-converter.h"

#include <algorithm>
#include <cstring>
#include <stdexcept>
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
           std::all_of(text.begin(), text.end(), [](char c) { return (c & 0x80) == 0; });
}

/**
 * @param first two bytes of a text
 * @return how iconv() names the UTF-16 that they begin, null where they are of another encoding
 */
const char*
Utf16Of(std::string_view first)
{
    if (first.size() < 2)
    {
        return nullptr;
    }
    if (first == "\xff\xfe" || (first[0] != '\0' && first[1] == '\0'))
    {
        return "UTF-16LE";
    }
    if (first == "\xfe\xff" || (first[0] == '\0' && first[1] != '\0'))
    {
        return "UTF-16BE";
    }
    return nullptr;
}

} // namespace

TextLines::TextLines(std::istream& in, std::string name)
    : m_in(in),
      m_name(std::move(name)),
      m_buffer(LONGEST)
{
}

TextLines::~TextLines() = default;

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
    if (!found && length >= m_buffer.size())
    {
        Refuse("this line is too long: expected 1 MiB at most");
    }
    line = std::string_view(begin, length);
    if (!line.empty() && line.back() == '\r')
    {
        line.remove_suffix(1);
    }
    if (!m_isAscii)
    {
        line = InUtf8(line);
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

/** Finds out how the text is encoded and how its lines end. */
void
TextLines::Begin()
{
    m_isBegun = true;
    std::string first(2, '\0');
    first.resize(Read(first.data(), first.size()));
    if (const char* const encoding = Utf16Of(first))
    {
        m_utf16 = std::make_unique<TextConverter>(encoding);
        std::string utf8;
        m_utf16->Append(first, utf8);
        first = utf8;
    }
    m_end = first.copy(m_buffer.data(), first.size());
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
}

/** Reads from the stream, so that the buffer is full or holds all that is left. */
bool
TextLines::Fill()
{
    std::memmove(m_buffer.data(), m_buffer.data() + m_begin, m_end - m_begin);
    m_end -= m_begin;
    m_begin = 0;
    std::size_t added = 0;
    if (m_utf16)
    {
        // Two bytes of UTF-16 are up to three of UTF-8.
        std::vector<char> raw((m_buffer.size() - m_end) / 2);
        raw.resize(Read(raw.data(), raw.size()));
        std::string utf8;
        if (!m_utf16->Append({raw.data(), raw.size()}, utf8))
        {
            throw std::runtime_error(m_name + ": this is no text: expected UTF-8 or UTF-16");
        }
        std::copy(utf8.begin(), utf8.end(), m_buffer.begin() + static_cast<std::ptrdiff_t>(m_end));
        added = utf8.size();
    }
    else
    {
        added = Read(m_buffer.data() + m_end, m_buffer.size() - m_end);
    }
    m_end += added;
    const std::string_view text(m_buffer.data(), m_end);
    m_isAscii = IsAscii(text);
    const auto has = [text](char c) { return text.find(c) != std::string_view::npos; };
    m_isPlain = !has('"') && !has('\'') && !has('#');
    return added > 0;
}

std::size_t
TextLines::Read(char* to, std::size_t most)
{
    m_in.read(to, static_cast<std::streamsize>(most));
    if (m_in.bad())
    {
        throw std::runtime_error("cannot read " + m_name + " to its end");
    }
    const auto read = static_cast<std::size_t>(m_in.gcount());
    m_read += read;
    return read;
}

/** Converts a line that may be Windows-1252. */
std::string_view
TextLines::InUtf8(std::string_view line)
{
    if (IsAscii(line))
    {
        return line;
    }
    m_line.clear();
    if (!m_windows)
    {
        TextConverter utf8("UTF-8");
        // What is cut at the end is missing in the result.
        if (utf8.Append(line, m_line) && m_line.size() == line.size())
        {
            m_isUtf8 = true;
            return line;
        }
        if (m_isUtf8)
        {
            Refuse("this line is not UTF-8, which earlier lines are: expected one encoding");
        }
        m_windows = std::make_unique<TextConverter>("WINDOWS-1252");
        m_line.clear();
    }
    if (!m_windows->Append(line, m_line))
    {
        Refuse("this is no text that is known: expected UTF-8, UTF-16 or Windows-1252");
    }
    return m_line;
}

void
TextLines::Refuse(const std::string& what) const
{
    throw std::runtime_error(m_name + ":" + std::to_string(m_number) + ": " + what);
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

bool
TextLines::IsWindows1252() const
{
    return m_windows != nullptr;
}

} // namespace ns3::codec
