// SPDX-License-Identifier: MIT
#include "descriptor-reader.h"

#include "ns3/simulator.h"

#include <cstdlib>
#include <unistd.h>
#include <utility>

namespace ns3
{

namespace
{

constexpr std::size_t MOST = 65536; //!< bytes of a read()

class ChunkReader : public FdReader
{
  private:
    Data DoRead() override
    {
        auto* buffer = static_cast<uint8_t*>(std::malloc(MOST));
        const ssize_t length = read(m_fd, buffer, MOST);
        if (length <= 0)
        {
            std::free(buffer);
        }
        return {buffer, length};
    }
};

} // namespace

DescriptorReader::DescriptorReader(int descriptor, std::function<void(std::string)> got)
    : m_reader(Create<ChunkReader>())
{
    m_reader->Start(
        descriptor,
        Callback<void, uint8_t*, ssize_t>([got = std::move(got)](uint8_t* buffer, ssize_t length) {
            std::string chunk(reinterpret_cast<char*>(buffer), static_cast<std::size_t>(length));
            std::free(buffer);
            got(std::move(chunk));
        }));
}

DescriptorReader::DescriptorReader(int descriptor,
                                   uint32_t node,
                                   std::function<void(const std::string&)> got)
    : DescriptorReader(descriptor, [node, got = std::move(got)](std::string chunk) {
          Simulator::ScheduleWithContext(node, Time(0), [got, chunk = std::move(chunk)] {
              got(chunk);
          });
      })
{
}

DescriptorReader::~DescriptorReader()
{
    m_reader->Stop();
}

} // namespace ns3
