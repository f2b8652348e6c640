// SPDX-License-Identifier: MIT
#include "gzip-parts.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <zlib.h>

namespace ns3::codec
{

namespace
{

constexpr std::string_view MAGIC("\x1f\x8b\x08", 3); //!< how each part begins
constexpr std::size_t BLOCK = 1U << 16U;             //!< bytes that are read or unpacked at a time
constexpr std::size_t HELD = 1U << 24U;              //!< bytes that wait for their checksum

} // namespace

GzipParts::GzipParts(std::istream& packed, std::string start, bool isInside)
    : m_packed(packed),
      m_stream(std::make_unique<z_stream>()),
      m_head(std::make_unique<gz_header>()),
      m_bytes(std::move(start)),
      m_maySkip(isInside)
{
    inflateInit2(m_stream.get(), MAX_WBITS + 16);
}

GzipParts::~GzipParts()
{
    inflateEnd(m_stream.get());
}

bool
GzipParts::Next(std::string& text)
{
    text.clear();
    while (!m_hasEnded && text.empty())
    {
        if (!m_isInPart)
        {
            m_before += m_used;
            m_bytes.erase(0, std::exchange(m_used, 0));
            inflateReset(m_stream.get());
            *m_head = {};
            m_head->comment = m_headComment.data();
            m_head->comm_max = m_headComment.size() - 1;
            m_headComment[0] = 0;
            inflateGetHeader(m_stream.get(), m_head.get());
        }
        const int state = Inflate(text);
        const bool wasInPart = std::exchange(m_isInPart, state == Z_OK);
        if (state == Z_OK) // too long to be held
        {
            m_maySkip = false;
            m_before += m_used;
            m_bytes.erase(0, std::exchange(m_used, 0));
        }
        else if (state == Z_STREAM_END)
        {
            m_maySkip = text.empty() ? m_maySkip : text.back() == '\n';
            m_whole = m_before + m_used;
            m_comment = reinterpret_cast<const char*>(m_headComment.data());
        }
        else
        {
            // Other bytes than a part may follow the last one, as gzip itself allows.
            const bool isPart = wasInPart || (!m_bytes.empty() && m_bytes[0] == MAGIC[0]);
            const bool hasNext = FindPart();
            const bool isCut = state == Z_BUF_ERROR && !(hasNext && m_maySkip);
            const Flaw flaw = isCut ? Flaw::CUT : m_maySkip ? Flaw::SKIPPED : Flaw::BROKEN;
            m_flaw = std::max(m_flaw, isPart || hasNext ? flaw : Flaw::NONE);
            m_hasEnded = flaw != Flaw::SKIPPED || !hasNext;
            text.resize(isCut ? text.size() : 0);
        }
    }
    return !text.empty();
}

/** @return whether there were more bytes */
bool
GzipParts::Fill()
{
    const std::size_t size = m_bytes.size();
    m_bytes.resize(size + BLOCK);
    m_packed.read(&m_bytes[size], BLOCK);
    m_bytes.resize(size + static_cast<std::size_t>(m_packed.gcount()));
    return m_bytes.size() > size;
}

/** @return Z_STREAM_END, Z_OK where the text is long enough, Z_BUF_ERROR at the end, or an error */
int
GzipParts::Inflate(std::string& text)
{
    int state = Z_OK;
    while (state == Z_OK && text.size() < (m_maySkip ? HELD : BLOCK))
    {
        if (m_used == m_bytes.size())
        {
            Fill();
        }
        const std::size_t size = text.size();
        text.resize(size + BLOCK);
        m_stream->next_in = reinterpret_cast<Bytef*>(m_bytes.data() + m_used);
        m_stream->avail_in = static_cast<uInt>(m_bytes.size() - m_used);
        m_stream->next_out = reinterpret_cast<Bytef*>(&text[size]);
        m_stream->avail_out = BLOCK;
        state = inflate(m_stream.get(), Z_NO_FLUSH);
        m_used = m_bytes.size() - m_stream->avail_in;
        text.resize(text.size() - m_stream->avail_out);
    }
    return state;
}

/** Goes to the next place at which a part may begin. @return whether there is one */
bool
GzipParts::FindPart()
{
    for (std::size_t from = 1; (m_used = m_bytes.find(MAGIC, from)) == std::string::npos;)
    {
        const std::size_t passed = m_bytes.size() - std::min(m_bytes.size(), MAGIC.size());
        m_before += passed;
        m_bytes.erase(0, passed);
        if (!Fill())
        {
            return false;
        }
    }
    return true;
}

GzipParts::Flaw
GzipParts::WorstFlaw() const
{
    return m_flaw;
}

uint64_t
GzipParts::TakenBytes() const
{
    return m_before + m_used;
}

uint64_t
GzipParts::WholeBytes() const
{
    return m_whole;
}

const std::string&
GzipParts::Comment() const
{
    return m_comment;
}

} // namespace ns3::codec
