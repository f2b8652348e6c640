// SPDX-License-Identifier: MIT
#include "fitness.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace ns3::leadership
{

void
Fitness::Write(std::string& out) const
{
    const auto add = [&out](Nanos time) {
        const int64_t us = std::chrono::ceil<std::chrono::microseconds>(time).count();
        codec::WriteNumber(out, static_cast<uint32_t>(std::clamp<int64_t>(us, 0, UINT32_MAX)));
    };
    add(write);
    add(commit);
    codec::WriteNumber(out, static_cast<uint8_t>(report));
    add(commitAsSuccessor);
    add(clients);
    codec::WriteNumber(out, freshClients);
    codec::WriteNumber(out, heardClients);
    codec::WriteNumber(out, static_cast<uint8_t>(isChosen));
    codec::WriteNumber(out, static_cast<uint8_t>(condition));
    codec::WriteNumber(out, static_cast<uint8_t>(motive));
}

std::optional<Fitness>
Fitness::Read(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    const auto time = [&in] { return Nanos(std::chrono::microseconds(in.Number<uint32_t>())); };
    const Fitness fitness{time(),
                          time(),
                          detection::FailureClass{in.Number<uint8_t>()},
                          time(),
                          time(),
                          in.Number<uint16_t>(),
                          in.Number<uint16_t>(),
                          in.Number<uint8_t>() != 0,
                          Condition{in.Number<uint8_t>()},
                          Motive{in.Number<uint8_t>()}};
    const bool isValid = in.AtEnd() && fitness.condition <= Condition::IMPAIRED &&
                         fitness.motive <= Motive::LATENCY &&
                         static_cast<std::size_t>(fitness.report) < detection::CLASS_COUNT;
    return isValid ? std::optional(fitness) : std::nullopt;
}

} // namespace ns3::leadership
