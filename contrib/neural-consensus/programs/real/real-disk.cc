// SPDX-License-Identifier: MIT
#include "real-disk.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RealDisk);

TypeId
RealDisk::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RealDisk")
                            .SetParent<NodeDisk>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RealDisk>();
    return tid;
}

RealDisk::RealDisk() = default;

RealDisk::~RealDisk() = default;

std::string
RealDisk::Program()
{
    std::error_code error;
    const auto own = std::filesystem::read_symlink("/proc/self/exe", error);
    const auto program = own.parent_path() / "neural-consensus-disk";
    return std::filesystem::exists(program, error) && access("/dev/fuse", R_OK | W_OK) == 0
               ? program.string()
               : "";
}

void
RealDisk::Mount(const RealHost& host, const std::string& folder)
{
    const std::string data = folder + ".data";
    std::filesystem::create_directories(data);
    std::filesystem::create_directories(folder);
    int control[2];
    if (pipe2(control, O_CLOEXEC) != 0)
    {
        throw std::runtime_error(std::string("pipe: ") + std::strerror(errno));
    }
    const Descriptor theirs(control[0]);
    m_control = Descriptor(control[1]);
    const Descriptor nothing(open("/dev/null", O_RDWR | O_CLOEXEC));
    const pid_t process = host.Start({Program(), data, folder},
                                     {nothing.Get(), nothing.Get(), STDERR_FILENO, theirs.Get()});
    int status = 0;
    if (waitpid(process, &status, 0) != process || status != 0)
    {
        throw std::runtime_error(folder + ": expected a file system there");
    }
}

void
RealDisk::SetSlowdown(double factor)
{
    NodeDisk::SetSlowdown(factor);
    m_factor = factor;
    Apply();
}

void
RealDisk::StallFor(Time span)
{
    NodeDisk::StallFor(span);
    m_stalledUntil = std::max(m_stalledUntil, Simulator::Now() + span);
    m_end.Cancel();
    m_end = Simulator::Schedule(m_stalledUntil - Simulator::Now(), &RealDisk::Apply, this);
    Apply();
}

void
RealDisk::DropPending()
{
    NodeDisk::DropPending();
    m_stalledUntil = Time(0); // or else the dead processes could not end
    m_end.Cancel();
    Apply();
}

void
RealDisk::Apply()
{
    if (m_control.Get() < 0)
    {
        return;
    }
    TimeValue usual;
    GetAttribute("MedianLatency", usual);
    const auto latency =
        static_cast<int64_t>((m_factor - 1) * static_cast<double>(usual.Get().GetMicroSeconds()));
    const std::string line =
        m_stalledUntil > Simulator::Now() ? "stall\n" : std::to_string(latency) + "\n";
    [[maybe_unused]] const ssize_t written = write(m_control.Get(), line.data(), line.size());
}

} // namespace ns3
