// SPDX-License-Identifier: MIT
#ifndef NANOSECONDS_H
#define NANOSECONDS_H

#include <chrono>

namespace ns3
{

/** A span of time, or a moment on some clock, in code that does not use ns-3. */
using Nanos = std::chrono::nanoseconds;

/** @return a time as a number of seconds */
constexpr double
InSeconds(std::chrono::duration<double> time)
{
    return time.count();
}

} // namespace ns3

#endif /* NANOSECONDS_H */
