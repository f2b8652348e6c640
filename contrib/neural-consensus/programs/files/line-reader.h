#ifndef LINE_READER_H
#define LINE_READER_H

#include "model/codec/input-file.h"
#include "model/codec/text-lines.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace ns3
{

/**
 * Reads the lines of a file, which gzip may have compressed, one by one in constant memory
 * (codec::TextLines).
 */
class LineReader
{
  public:
    /**
     * @param path of a file or a pipe
     * @param expected what it should be, for messages
     * @throws std::runtime_error in one line where it cannot be read
     */
    LineReader(const std::string& path, const std::string& expected);

    /**
     * @param line set to the next line without its end; valid until the next call
     * @return false at the end of the file
     * @throws std::runtime_error where a line is longer than 1 MiB or the file cannot be read on
     */
    bool Next(std::string_view& line);

    /** @throws std::runtime_error `path:line: what: expected ...` for the line read last */
    [[noreturn]] void Refuse(const std::string& what, const std::string& expected) const;

    /** @return the lines, for what reads them as a table */
    codec::TextLines& Lines();

    /** @return number of the line that was read last, from 1 */
    uint64_t Number() const;

  private:
    codec::InputFile m_file;
    codec::TextLines m_lines;
};

} // namespace ns3

#endif /* LINE_READER_H */
