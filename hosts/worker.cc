// SPDX-License-Identifier: MIT
#include "worker.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <utility>

namespace hosts
{

struct Worker::Queue
{
    void Run()
    {
        std::unique_lock lock(mutex);
        for (;;)
        {
            changed.wait(lock, [this] { return ends || !jobs.empty(); });
            if (jobs.empty())
            {
                return;
            }
            std::function<void()> job = std::move(jobs.front());
            lock.unlock();
            job();
            job = nullptr; // with all that it owns
            lock.lock();
            jobs.pop_front();
            changed.notify_all();
        }
    }

    std::mutex mutex;
    std::condition_variable changed;
    std::deque<std::function<void()>> jobs; //!< the first one may be under way
    bool ends{false};
};

Worker::Worker(std::chrono::milliseconds patience)
    : m_queue(std::make_shared<Queue>()),
      m_patience(patience),
      m_thread([queue = m_queue] { queue->Run(); })
{
}

Worker::~Worker()
{
    std::unique_lock lock(m_queue->mutex);
    m_queue->ends = true;
    m_queue->changed.notify_all();
    const bool isDone =
        m_queue->changed.wait_for(lock, m_patience, [this] { return m_queue->jobs.empty(); });
    lock.unlock();
    isDone ? m_thread.join() : m_thread.detach();
}

void
Worker::Post(std::function<void()> job)
{
    const std::lock_guard lock(m_queue->mutex);
    m_queue->jobs.push_back(std::move(job));
    m_queue->changed.notify_all();
}

std::size_t
Worker::Backlog() const
{
    const std::lock_guard lock(m_queue->mutex);
    return m_queue->jobs.size();
}

} // namespace hosts
