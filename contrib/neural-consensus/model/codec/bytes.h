#ifndef BYTES_H
#define BYTES_H

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/**
 * @file
 * Numbers and texts as bytes, in network byte order: for messages, files on stable storage, and
 * what is hashed or signed.
 */
namespace ns3::codec
{

/**
 * Writes a number into memory.
 * @param out has room for all bytes of its type
 * @param value what to write
 * @return the number of bytes
 */
template <typename T>
std::size_t
PutNumber(char* out, T value)
{
    for (std::size_t i = 0; i < sizeof(T); ++i)
    {
        out[i] = static_cast<char>(static_cast<uint8_t>(value >> (8 * (sizeof(T) - 1 - i))));
    }
    return sizeof(T);
}

/**
 * Appends a number.
 * @param out where it goes
 * @param value what to write; all bytes of its type
 */
template <typename T>
void
WriteNumber(std::string& out, T value)
{
    char bytes[sizeof(T)];
    out.append(bytes, PutNumber(bytes, value));
}

/** Appends a text behind its length of 4 bytes. */
inline void
WriteText(std::string& out, std::string_view text)
{
    WriteNumber(out, static_cast<uint32_t>(text.size()));
    out += text;
}

/**
 * Reads bytes that nobody vouches for. After the first read beyond the end, or Fail(), every read
 * gives zero or nothing, so that a caller asks Ok() once, at the end.
 */
class ByteReader
{
  public:
    /** @param bytes what to read; must outlive the reader */
    explicit ByteReader(std::string_view bytes)
        : m_left(bytes),
          m_size(bytes.size())
    {
    }

    /** @return a number, 0 if there is none */
    template <typename T>
    T Number()
    {
        const std::string_view bytes = Bytes(sizeof(T));
        if (!m_ok)
        {
            return T{};
        }
        uint64_t value = 0;
        for (std::size_t i = 0; i < sizeof(T); ++i) // a constant length, so it becomes one load
        {
            value |= uint64_t{static_cast<uint8_t>(bytes[i])} << (8 * (sizeof(T) - 1 - i));
        }
        return static_cast<T>(value);
    }

    /**
     * @param size how many
     * @return the next bytes, none if there are fewer
     */
    std::string_view Bytes(std::size_t size)
    {
        m_ok = m_ok && size <= m_left.size();
        const std::string_view bytes = m_left.substr(0, m_ok ? size : 0);
        m_left.remove_prefix(bytes.size());
        return bytes;
    }

    /** @return what stands behind a length of 4 bytes */
    std::string Text()
    {
        return std::string(Bytes(Number<uint32_t>()));
    }

    /** Marks what was read as malformed. */
    void Fail()
    {
        m_ok = false;
    }

    /** @return whether everything that was read was there, and nobody called Fail() */
    bool Ok() const
    {
        return m_ok;
    }

    /** @return bytes that were read */
    std::size_t Position() const
    {
        return m_size - m_left.size();
    }

    /** @return bytes that are left */
    std::size_t Remaining() const
    {
        return m_left.size();
    }

    /** @return whether everything that was read was there, and nothing follows */
    bool AtEnd() const
    {
        return m_ok && m_left.empty();
    }

  private:
    std::string_view m_left;
    std::size_t m_size;
    bool m_ok{true};
};

} // namespace ns3::codec

#endif /* BYTES_H */
