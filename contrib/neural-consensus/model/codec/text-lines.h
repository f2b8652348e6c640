// SPDX-License-Identifier: MIT
#ifndef TEXT_LINES_H
#define TEXT_LINES_H

#include <cstddef>
#include <cstdint>
#include <istream>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::codec
{

/**
 * The lines of a text as people and programs save it, in constant memory. The text is UTF-8, with
 * or without a byte-order mark. Its lines end in LF, CR LF or CR.
 */
class TextLines
{
  public:
    /// A line without its end is no longer: a text without line ends must not fill the memory.
    static constexpr std::size_t LONGEST = 1U << 20;

    /**
     * @param in the text; outlives this
     * @param name of the text, for messages
     */
    TextLines(std::istream& in, std::string name);
    TextLines(const TextLines&) = delete;
    TextLines& operator=(const TextLines&) = delete;

    /**
     * @param line set to the next line, without its end; valid until the next call
     * @return false at the end of the text
     * @throws std::runtime_error where a line is too long, or the text is not UTF-8
     */
    bool Next(std::string_view& line);

    /** Lets Next() give the last line once more, to who reads it as something else. */
    void Again();

    /** @throws std::runtime_error `name:line: what` for the line read last */
    [[noreturn]] void Refuse(const std::string& what) const;

    /** @return number of the line that was read last, from 1 */
    std::size_t Number() const;

    /** @return bytes of the text that lines were taken from */
    uint64_t Position() const;

    /** @return whether the line read last has neither quotes nor a #, as far as is known already */
    bool IsPlain() const;

    /** @return the line read last if it has no end, as one that is still being written */
    std::string_view Unfinished() const;

  private:
    void Begin();
    bool Fill();
    [[noreturn]] void RefuseEncoding() const;

    std::istream& m_in;
    std::string m_name;
    std::vector<char> m_buffer; //!< part of the text
    std::size_t m_begin{0};     //!< what is not taken yet begins here
    std::size_t m_end{0};       //!< and ends here
    uint64_t m_read{0};         //!< bytes read from the stream
    std::size_t m_number{0};    //!< of the last line
    char m_lineEnd{'\n'};       //!< last character of each line
    bool m_isBegun{false};      //!< whether the line end is known
    bool m_isAscii{true};       //!< whether the buffer is nothing else
    bool m_isPlain{true};       //!< whether it has neither quotes nor a #
    std::string_view m_last;    //!< the last line
    bool m_hasEnd{true};        //!< whether that has one
    bool m_again{false};        //!< whether that is the next one, too
};

} // namespace ns3::codec

#endif /* TEXT_LINES_H */
