// SPDX-License-Identifier: MIT
#ifndef PASS_PROGRESS_H
#define PASS_PROGRESS_H

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{

/** Shows in one line of a terminal how far a piece of work is, and how long it still takes. */
class PassProgress
{
  public:
    /**
     * @param quiet whether nothing is to be shown
     * @param what is done, as in `reading`
     */
    PassProgress(bool quiet, std::string what);
    ~PassProgress();
    PassProgress(const PassProgress&) = delete;
    PassProgress& operator=(const PassProgress&) = delete;

    /** @return false if it is quiet, or if the standard error is no terminal */
    bool IsShown() const;

    /** Renews the line, at most five times a second. The ending is printed behind the time. */
    void Show(uint64_t done, uint64_t all, const std::string& ending = "");

    /** Erases the line, so that other text can be printed. The destructor does so, too. */
    void Clear() const;

  private:
    using Clock = std::chrono::steady_clock;

    bool m_isShown;
    std::string m_what;
    Clock::time_point m_start{Clock::now()};
    Clock::time_point m_shownAt{m_start};
    uint64_t m_lastDone{0};
};

/** Hears how much of a long piece of work is done, and how much there is. */
using PassListener = std::function<void(uint64_t done, uint64_t all)>;

/** @return a listener that owns a PassProgress, or null if that would show nothing */
PassListener WatchPass(bool quiet, const std::string& what);

} // namespace ns3

#endif /* PASS_PROGRESS_H */
