// SPDX-License-Identifier: MIT
#include "outlet.h"

#include "worker.h"

#include <atomic>
#include <cerrno>
#include <memory>
#include <system_error>
#include <unistd.h>

namespace hosts
{

Outlet
OpenOutlet(int file, const Outlet& complain)
{
    constexpr std::size_t MOST_LINES = 1000;
    const auto worker = std::make_shared<Worker>(std::chrono::seconds(1));
    const auto hasComplained = std::make_shared<std::atomic<bool>>(false);
    const auto lose = [complain, hasComplained](const std::string& why) {
        if (!hasComplained->exchange(true))
        {
            complain(why);
        }
    };
    return [=](const std::string& line) {
        if (worker->Backlog() >= MOST_LINES)
        {
            lose("it is blocked");
            return;
        }
        worker->Post([file, lose, hasComplained, line] {
            if (WriteAll(file, line + '\n'))
            {
                *hasComplained = false;
            }
            else
            {
                lose(std::generic_category().message(errno));
            }
        });
    };
}

bool
WriteAll(int file, std::string_view bytes)
{
    while (!bytes.empty())
    {
        const ssize_t written = write(file, bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR)
        {
            return false;
        }
        bytes.remove_prefix(written < 0 ? 0 : static_cast<std::size_t>(written));
    }
    return true;
}

} // namespace hosts
