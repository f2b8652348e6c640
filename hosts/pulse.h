// SPDX-License-Identifier: MIT
#ifndef HOSTS_PULSE_H
#define HOSTS_PULSE_H

#include "worker.h"

#include <chrono>
#include <memory>
#include <string>

namespace hosts
{

/** Measures how long the disk takes for a synced write. Only one process can have its file. */
class DiskPulse
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /** @throws std::runtime_error where the file cannot be made, or another process has it */
    explicit DiskPulse(const std::string& path);

    /** Begins a write, unless one is under way. */
    void Beat();

    /** @return how long the latest write took, or has taken so far */
    Nanos Latest() const;

  private:
    struct File;

    std::shared_ptr<File> m_file;
    Worker m_worker{std::chrono::seconds(1)};
};

} // namespace hosts

#endif /* HOSTS_PULSE_H */
