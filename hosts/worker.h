// SPDX-License-Identifier: MIT
#ifndef HOSTS_WORKER_H
#define HOSTS_WORKER_H

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <thread>

namespace hosts
{

/**
 * A thread for what may hang: a disk, a pipe, a name server. It does its jobs in order. A job has
 * to own all that it uses, since one that hangs outlives the worker.
 */
class Worker
{
  public:
    /** @param patience how long the destructor waits for the jobs that are left */
    explicit Worker(std::chrono::milliseconds patience);
    ~Worker();

    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;

    /** May be called by any thread. */
    void Post(std::function<void()> job);

    /** @return the jobs that are not done */
    std::size_t Backlog() const;

  private:
    struct Queue;

    std::shared_ptr<Queue> m_queue;
    std::chrono::milliseconds m_patience;
    std::thread m_thread;
};

} // namespace hosts

#endif /* HOSTS_WORKER_H */
