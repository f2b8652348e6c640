// SPDX-License-Identifier: MIT
#ifndef NANOS_H
#define NANOS_H

#include "ns3/nstime.h"

#include <chrono>

namespace ns3
{

/** @return a time of ns-3 as code without ns-3 takes it */
inline std::chrono::nanoseconds
ToNanos(Time time)
{
    return std::chrono::nanoseconds(time.GetNanoSeconds());
}

/** @return the reverse of ToNanos() */
inline Time
ToTime(std::chrono::nanoseconds time)
{
    return NanoSeconds(time.count());
}

} // namespace ns3

#endif /* NANOS_H */
