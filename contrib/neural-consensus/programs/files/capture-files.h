// SPDX-License-Identifier: MIT
#ifndef CAPTURE_FILES_H
#define CAPTURE_FILES_H

#include "ns3/packet.h"
#include "ns3/pcap-file-wrapper.h"

#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace ns3
{

/** The captures and text traces of a run. Each remembers a failed write until Close() asks. */
class CaptureFiles
{
  public:
    /** Writes a packet with the present time. */
    using Capture = std::function<void(Ptr<const Packet> packet)>;

    /** @param path of the new file; @param linkType as pcap numbers them */
    Capture OpenCapture(const std::string& path, uint32_t linkType);

    /** @param path of the new file */
    std::shared_ptr<std::ostream> OpenText(const std::string& path);

    /**
     * Completes all files, which then take no more packets.
     * @throws std::runtime_error that names the first one that is not whole
     */
    void Close();

  private:
    std::map<std::string, Ptr<PcapFileWrapper>> m_captures;        //!< by path
    std::map<std::string, std::shared_ptr<std::ofstream>> m_texts; //!< by path
};

} // namespace ns3

#endif /* CAPTURE_FILES_H */
