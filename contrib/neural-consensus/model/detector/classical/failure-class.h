#ifndef FAILURE_CLASS_H
#define FAILURE_CLASS_H

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

namespace ns3::detection
{

/** What an observer says of a peer. The numbers are the class indices of neural networks. */
enum class FailureClass : uint8_t
{
    HEALTHY = 0,
    PRE_FAILURE = 1,
    CRASHED = 2,
    BYZANTINE = 3,
    PARTITIONED = 4,
    SLOW = 5
};

constexpr std::size_t CLASS_COUNT = 6;

/** Names as in files: healthy, pre-failure, crashed, byzantine, partitioned, slow. */
const std::array<std::string, CLASS_COUNT>& FailureClassNames();

/** @return the name of a class */
const std::string& FailureClassName(FailureClass failureClass);

/**
 * @param name one of FailureClassNames()
 * @throws std::invalid_argument naming the unknown class and the known ones
 */
FailureClass ParseFailureClass(const std::string& name);

} // namespace ns3::detection

#endif /* FAILURE_CLASS_H */
