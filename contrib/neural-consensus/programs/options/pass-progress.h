// SPDX-License-Identifier: MIT
#ifndef PASS_PROGRESS_H
#define PASS_PROGRESS_H

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{

/** Hears how much of a long piece of work is done, and how much there is. */
using PassListener = std::function<void(uint64_t done, uint64_t all)>;

/**
 * @param quiet whether nothing is to be shown
 * @param what is done, as in `reading`
 * @return what shows on a terminal how far it is and how long it still takes, until it is
 * destroyed; null where nobody looks
 */
PassListener WatchPass(bool quiet, const std::string& what);

} // namespace ns3

#endif /* PASS_PROGRESS_H */
