// SPDX-License-Identifier: MIT
#ifndef TEXT_LINES_H
#define TEXT_LINES_H

#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::codec
{

class TextConverter;

/**
 * The lines of a text as people and programs save it, in constant memory. The text is UTF-8 or
 * UTF-16, with or without a byte-order mark, or else Windows-1252, as western spreadsheets write
 * it. Its lines end in LF, CR LF or CR.
 */
class TextLines
{
  public:
    /// A line with its end is no longer: a text without line ends must not fill the memory.
    static constexpr std::size_t LONGEST = 1U << 20;

    /**
     * @param in the text; outlives this
     * @param name of the text, for messages
     */
    TextLines(std::istream& in, std::string name);
    ~TextLines();
    TextLines(const TextLines&) = delete;
    TextLines& operator=(const TextLines&) = delete;

    /**
     * @param line set to the next line in UTF-8, without its end; valid until the next call
     * @return false at the end of the text
     * @throws std::runtime_error where a line is too long or in no known encoding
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

    /** @return whether the encoding is a guess: no UTF-8, and so read as Windows-1252 */
    bool IsWindows1252() const;

  private:
    void Begin();
    bool Fill();
    std::size_t Read(char* to, std::size_t most);
    std::string_view InUtf8(std::string_view line);

    std::istream& m_in;
    std::string m_name;
    std::vector<char> m_buffer;             //!< part of the text, in UTF-8 or Windows-1252
    std::size_t m_begin{0};                 //!< what is not taken yet begins here
    std::size_t m_end{0};                   //!< and ends here
    uint64_t m_read{0};                     //!< bytes read from the stream
    std::size_t m_number{0};                //!< of the last line
    char m_lineEnd{'\n'};                   //!< last character of each line
    bool m_isBegun{false};                  //!< whether the encoding is known
    bool m_isAscii{true};                   //!< whether the buffer is nothing else
    bool m_isPlain{true};                   //!< whether it has neither quotes nor a #
    bool m_isUtf8{false};                   //!< whether a line had characters beyond ASCII in it
    std::unique_ptr<TextConverter> m_utf16; //!< for texts that are UTF-16
    std::unique_ptr<TextConverter> m_windows;
    std::string m_line;      //!< the last one, where it is converted by itself
    std::string_view m_last; //!< the last one
    bool m_hasEnd{true};     //!< whether that has one
    bool m_again{false};     //!< whether that is the next one, too
};

} // namespace ns3::codec

#endif /* TEXT_LINES_H */
