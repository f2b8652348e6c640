// SPDX-License-Identifier: MIT
#ifndef DESCRIPTOR_READER_H
#define DESCRIPTOR_READER_H

#include "ns3/fd-reader.h"

#include <functional>
#include <string>

namespace ns3
{

/** Reads a descriptor in a thread of its own, until it ends or the object does. */
class DescriptorReader
{
  public:
    /**
     * @param descriptor open as long as this object
     * @param got called in that thread with what one read() yields
     */
    DescriptorReader(int descriptor, std::function<void(std::string)> got);

    /**
     * @param descriptor open as long as this object
     * @param node the context of the events
     * @param got called by the simulator, which has to run in real time by now
     */
    DescriptorReader(int descriptor, uint32_t node, std::function<void(const std::string&)> got);

    ~DescriptorReader();
    DescriptorReader(const DescriptorReader&) = delete;
    DescriptorReader& operator=(const DescriptorReader&) = delete;

  private:
    Ptr<FdReader> m_reader;
};

} // namespace ns3

#endif /* DESCRIPTOR_READER_H */
