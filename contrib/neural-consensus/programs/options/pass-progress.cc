// SPDX-License-Identifier: MIT
#include "pass-progress.h"

#include <chrono>
#include <cstdio>
#include <memory>
#include <unistd.h>
#include <utility>

namespace ns3
{

namespace
{

/** Tells a person who waits how far a pass over the file is, and how long it still takes. */
class PassProgress
{
  public:
    explicit PassProgress(std::string what)
        : m_what(std::move(what))
    {
    }

    ~PassProgress()
    {
        std::fputs("\r\033[K", stderr);
    }

    PassProgress(const PassProgress&) = delete;
    PassProgress& operator=(const PassProgress&) = delete;

    void Show(uint64_t read, uint64_t all)
    {
        const auto now = Clock::now();
        if (all == 0 || now - m_shown < std::chrono::milliseconds(200))
        {
            return;
        }
        m_shown = now;
        m_start = read < m_lastRead ? now : m_start; // another pass
        m_lastRead = read;
        const double share = static_cast<double>(read) / static_cast<double>(all);
        const std::chrono::duration<double> taken = now - m_start;
        std::fprintf(stderr,
                     "\r\033[K%s %3.0f %%, %.0f s left",
                     m_what.c_str(),
                     100 * share,
                     share > 0 ? taken.count() * (1 - share) / share : 0);
        std::fflush(stderr);
    }

  private:
    using Clock = std::chrono::steady_clock;

    std::string m_what;
    Clock::time_point m_start{Clock::now()};
    Clock::time_point m_shown{m_start};
    uint64_t m_lastRead{0};
};

} // namespace

PassListener
WatchPass(bool quiet, const std::string& what)
{
    if (quiet || isatty(STDERR_FILENO) != 1)
    {
        return nullptr;
    }
    return [progress = std::make_shared<PassProgress>(what)](uint64_t done, uint64_t all) {
        progress->Show(done, all);
    };
}

} // namespace ns3
