// SPDX-License-Identifier: MIT
#include "fitness.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace ns3::leadership
{

/**
 * Section 7 of a heartbeat has these bytes. fitness.h explains the fields.
 *
 * | bytes | field |
 * |---:|---|
 * | 4, 4 | write and commit, in us |
 * | 1 | report |
 * | 4, 4 | commitAsSuccessor and clients, in us |
 * | 2, 2 | freshClients and heardClients |
 * | 1 | isChosen |
 * | 1 | condition: 0 healthy, 1 failing, 2 impaired |
 */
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
}

std::optional<Fitness>
Fitness::Read(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    const auto time = [&in] { return Nanos(std::chrono::microseconds(in.Number<uint32_t>())); };
    Fitness fitness;
    fitness.write = time();
    fitness.commit = time();
    fitness.report = detection::FailureClass{in.Number<uint8_t>()};
    fitness.commitAsSuccessor = time();
    fitness.clients = time();
    fitness.freshClients = in.Number<uint16_t>();
    fitness.heardClients = in.Number<uint16_t>();
    fitness.isChosen = in.Number<uint8_t>() != 0;
    fitness.condition = Condition{in.Number<uint8_t>()};
    const bool isValid = in.AtEnd() && fitness.condition <= Condition::IMPAIRED &&
                         static_cast<std::size_t>(fitness.report) < detection::CLASS_COUNT;
    return isValid ? std::optional(fitness) : std::nullopt;
}

} // namespace ns3::leadership
