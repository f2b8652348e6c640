// SPDX-License-Identifier: MIT
#include "pass-progress.h"

#include <cstdio>
#include <memory>
#include <unistd.h>
#include <utility>

namespace ns3
{

PassProgress::PassProgress(bool quiet, std::string what)
    : m_isShown(!quiet && isatty(STDERR_FILENO) == 1),
      m_what(std::move(what))
{
}

PassProgress::~PassProgress()
{
    Clear();
}

bool
PassProgress::IsShown() const
{
    return m_isShown;
}

void
PassProgress::Show(uint64_t done, uint64_t all, const std::string& ending)
{
    const auto now = Clock::now();
    if (!m_isShown || all == 0 || now - m_shownAt < std::chrono::milliseconds(200))
    {
        return;
    }
    m_shownAt = now;
    m_start = done < m_lastDone ? now : m_start; // another pass
    m_lastDone = done;
    const double share = static_cast<double>(done) / static_cast<double>(all);
    const std::chrono::duration<double> taken = now - m_start;
    Clear();
    std::fprintf(stderr,
                 "%s %3.0f %%, %.0f s left%s",
                 m_what.c_str(),
                 100 * share,
                 share > 0 ? taken.count() * (1 - share) / share : 0,
                 ending.c_str());
}

void
PassProgress::Clear() const
{
    if (m_isShown)
    {
        std::fputs("\r\033[K", stderr);
    }
}

PassListener
WatchPass(bool quiet, const std::string& what)
{
    const auto progress = std::make_shared<PassProgress>(quiet, what);
    if (!progress->IsShown())
    {
        return nullptr;
    }
    return [progress](uint64_t done, uint64_t all) { progress->Show(done, all); };
}

} // namespace ns3
