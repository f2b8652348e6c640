// SPDX-License-Identifier: MIT
#ifndef HOSTS_OUTLET_H
#define HOSTS_OUTLET_H

#include <functional>
#include <string>
#include <string_view>

namespace hosts
{

/** Takes a line without its end, from any thread, and never waits. */
using Outlet = std::function<void(const std::string&)>;

/**
 * @param file descriptor to which a thread writes the lines. They are dropped once too many wait.
 * @param complain is told why, when lines begin to be lost
 */
Outlet OpenOutlet(int file, const Outlet& complain);

/** Waits as long as it takes. @return whether all is written; otherwise errno says why not */
bool WriteAll(int file, std::string_view bytes);

} // namespace hosts

#endif /* HOSTS_OUTLET_H */
