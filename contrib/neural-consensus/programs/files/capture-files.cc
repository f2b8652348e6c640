// SPDX-License-Identifier: MIT
#include "capture-files.h"

#include "ns3/simulator.h"

#include <stdexcept>

namespace ns3
{

CaptureFiles::Capture
CaptureFiles::OpenCapture(const std::string& path, uint32_t linkType)
{
    const auto file = m_captures[path] = CreateObject<PcapFileWrapper>();
    file->Open(path, std::ios::out);
    file->Init(linkType);
    return [file](Ptr<const Packet> packet) {
        if (!file->Fail()) // otherwise ns-3 would assert
        {
            file->Write(Simulator::Now(), packet);
        }
    };
}

std::shared_ptr<std::ostream>
CaptureFiles::OpenText(const std::string& path)
{
    return m_texts[path] = std::make_shared<std::ofstream>(path);
}

void
CaptureFiles::Close()
{
    const auto require = [](bool isWhole, const std::string& path) {
        if (!isWhole)
        {
            throw std::runtime_error("cannot write " + path +
                                     ": not everything could be written; is the disk full, or are "
                                     "too many files open?");
        }
    };
    for (const auto& [path, file] : m_captures)
    {
        file->Close();
        require(!file->Fail(), path);
    }
    for (const auto& [path, file] : m_texts)
    {
        file->close();
        require(!file->fail(), path);
    }
}

} // namespace ns3
