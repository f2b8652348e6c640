// SPDX-License-Identifier: MIT
#ifndef INPUT_FILE_H
#define INPUT_FILE_H

#include <cstdint>
#include <istream>
#include <memory>
#include <string>

namespace ns3::codec
{

/**
 * A file or a pipe to read, which gzip may have compressed: then its first bytes say so, whatever
 * its name is. Reading throws a std::runtime_error of one line where the file is cut off or
 * damaged.
 */
class InputFile : public std::istream
{
  public:
    /** Opens a file; the stream fails where it cannot be opened, or is a folder. */
    explicit InputFile(const std::string& path);
    ~InputFile() override;

    /**
     * @return bytes that will be read, 0 for a pipe; gzip notes them at the end of its files, so
     *         they are too few where several files were put together
     */
    uint64_t Size() const;

    /** Lets gzip data be cut off or have a damaged part, as a recording may. */
    void AllowGaps();

    /** @return what a user should know of such a place in the text so far; empty without one */
    std::string Gaps() const;

    /** @return the comment of the last whole part of gzip data so far; empty without one */
    std::string Comment() const;

  private:
    class Buffer;

    std::unique_ptr<Buffer> m_buffer;
    uint64_t m_size{0};
};

} // namespace ns3::codec

#endif /* INPUT_FILE_H */
