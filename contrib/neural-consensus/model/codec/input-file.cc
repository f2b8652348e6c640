// SPDX-License-Identifier: MIT
#include "input-file.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <utility>
#include <vector>
#include <zlib.h>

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
    return bytes[0] | bytes[1] << 8 | bytes[2] << 16 | uint64_t{bytes[3]} << 24;
}

} // namespace

/** What zlib reads; it leaves a file as it is that gzip did not write. */
class InputFile::Buffer : public std::streambuf
{
  public:
    explicit Buffer(std::string path)
        : m_path(std::move(path)),
          m_file(gzopen(m_path.c_str(), "rb")),
          m_bytes(1U << 12)
    {
    }

    ~Buffer() override
    {
        if (m_file)
        {
            gzclose(m_file);
        }
    }

    bool IsOpen() const
    {
        return m_file != nullptr;
    }

    bool mayBeCut{false};
    bool isCut{false};

  private:
    int_type underflow() override
    {
        const std::streamsize read =
            Read(m_bytes.data(), static_cast<std::streamsize>(m_bytes.size()));
        setg(m_bytes.data(), m_bytes.data(), m_bytes.data() + read);
        return read > 0 ? traits_type::to_int_type(m_bytes[0]) : traits_type::eof();
    }

    /** Reads much at once to where it is wanted. */
    std::streamsize xsgetn(char* to, std::streamsize most) override
    {
        const std::streamsize held = std::min<std::streamsize>(most, egptr() - gptr());
        std::copy_n(gptr(), held, to);
        gbump(static_cast<int>(held));
        return held < most ? held + Read(to + held, most - held) : held;
    }

    /** @return bytes read, fewer than asked for only at the end */
    std::streamsize Read(char* to, std::streamsize most)
    {
        constexpr std::streamsize AT_ONCE = 1 << 30; // for gzread()
        const int read = gzread(m_file, to, static_cast<unsigned>(std::min(most, AT_ONCE)));
        int error = Z_OK;
        gzerror(m_file, &error);
        if (error == Z_ERRNO)
        {
            throw std::runtime_error("cannot read " + m_path + " to its end");
        }
        isCut = isCut || error == Z_BUF_ERROR;
        if (error != Z_OK && !(error == Z_BUF_ERROR && mayBeCut))
        {
            throw std::runtime_error(m_path + ": this gzip file is " +
                                     (error == Z_BUF_ERROR ? "cut off" : "damaged") +
                                     ": expected a whole one");
        }
        return std::max(read, 0);
    }

    std::string m_path;
    gzFile m_file;
    std::vector<char> m_bytes;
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
InputFile::AllowCut()
{
    m_buffer->mayBeCut = true;
}

bool
InputFile::IsCut() const
{
    return m_buffer->isCut;
}

uint64_t
InputFile::Size() const
{
    return m_size;
}

} // namespace ns3::codec
