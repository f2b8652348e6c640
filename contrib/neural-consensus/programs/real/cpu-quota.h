// SPDX-License-Identifier: MIT
#ifndef CPU_QUOTA_H
#define CPU_QUOTA_H

#include <string>
#include <sys/types.h>

namespace ns3
{

/** A control group whose processes get a share of one processor; version 1 and 2 of them. */
class CpuQuota
{
  public:
    /** @return whether this system lets this user make such groups */
    static bool IsGranted();

    /** Makes the group, and removes those that ended runs have left. @param name of its folder */
    explicit CpuQuota(const std::string& name);

    /** Removes the group, which has to be empty by then. */
    ~CpuQuota();

    CpuQuota(const CpuQuota&) = delete;
    CpuQuota& operator=(const CpuQuota&) = delete;

    /** A process joins, and with it those that it starts later. */
    void Add(pid_t process) const;

    /** @param share of one processor, up to 1; 1 for no limit */
    void Set(double share) const;

  private:
    std::string m_folder;
};

} // namespace ns3

#endif /* CPU_QUOTA_H */
