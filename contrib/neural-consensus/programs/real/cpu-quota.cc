// SPDX-License-Identifier: MIT
#include "cpu-quota.h"

#include "private-namespaces.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <sys/stat.h>
#include <unistd.h>

namespace ns3
{

namespace
{

constexpr const char* VERSION_1 = "/sys/fs/cgroup/cpu";
constexpr const char* VERSION_2 = "/sys/fs/cgroup";
constexpr int PERIOD = 100000; //!< us, the kernel's default
constexpr int LEAST = 1000;    //!< us, that a group has to get in a period

bool
IsVersion1()
{
    return std::filesystem::exists(std::string(VERSION_1) + "/cpu.cfs_quota_us");
}

std::string
Root()
{
    return IsVersion1() ? VERSION_1 : VERSION_2;
}

void
Write(const std::string& path, const std::string& text)
{
    std::ofstream file(path);
    if (!(file << text << std::flush))
    {
        throw std::runtime_error(path + ": cannot write " + text);
    }
}

} // namespace

bool
CpuQuota::IsGranted()
{
    const std::string folder = Root() + "/neural-consensus-try-" + NameOfRun();
    if (mkdir(folder.c_str(), 0755) != 0)
    {
        return false;
    }
    const bool hasQuota =
        std::filesystem::exists(folder + (IsVersion1() ? "/cpu.cfs_quota_us" : "/cpu.max"));
    rmdir(folder.c_str());
    return hasQuota;
}

CpuQuota::CpuQuota(const std::string& name)
    : m_folder(Root() + "/" + name)
{
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(Root(), error))
    {
        if (entry.path().filename().string().starts_with("neural-consensus-"))
        {
            rmdir(entry.path().c_str()); // which the kernel refuses where a process is in it
        }
    }
    mkdir(m_folder.c_str(), 0755);
}

CpuQuota::~CpuQuota()
{
    rmdir(m_folder.c_str());
}

void
CpuQuota::Add(pid_t process) const
{
    mkdir(m_folder.c_str(), 0755); // another run may have taken it for one that was left
    Write(m_folder + "/cgroup.procs", std::to_string(process));
}

void
CpuQuota::Set(double share) const
{
    const int quota = std::max(LEAST, static_cast<int>(std::lround(share * PERIOD)));
    if (IsVersion1())
    {
        Write(m_folder + "/cpu.cfs_quota_us", share < 1 ? std::to_string(quota) : "-1");
    }
    else
    {
        Write(m_folder + "/cpu.max",
              (share < 1 ? std::to_string(quota) : "max") + " " + std::to_string(PERIOD));
    }
}

} // namespace ns3
