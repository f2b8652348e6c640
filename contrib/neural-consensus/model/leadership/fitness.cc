// SPDX-License-Identifier: MIT
#include "fitness.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace ns3::leadership
{

namespace
{

/** A report has one byte, with the class in these lowest bits and the cause above them. */
constexpr int BITS_OF_A_CLASS = 4;

} // namespace

/**
 * Section 7 of a heartbeat has these bytes. fitness.h explains the fields.
 *
 * | bytes | field |
 * |---:|---|
 * | 4, 4 | write and commit, in us |
 * | 1 | low four bits: report; high ones: cause (0 none, 1 processor, 2 memory, 3 disk, 4 link) |
 * | 4, 4 | commitAsSuccessor and clients, in us |
 * | 2, 2 | freshClients and heardClients |
 * | 1 | isChosen |
 * | 1 | condition: 0 healthy, 1 failing, 2 impaired |
 * | 1 | motive: 1 lost clients, 2 latency, otherwise 0 |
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
    codec::WriteNumber(out,
                       static_cast<uint8_t>(static_cast<int>(cause) << BITS_OF_A_CLASS |
                                            static_cast<int>(report)));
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
    Fitness fitness;
    fitness.write = time();
    fitness.commit = time();
    const auto report = in.Number<uint8_t>();
    fitness.report = static_cast<detection::FailureClass>(report % (1 << BITS_OF_A_CLASS));
    fitness.cause = static_cast<neural::FailureCause>(report >> BITS_OF_A_CLASS);
    fitness.commitAsSuccessor = time();
    fitness.clients = time();
    fitness.freshClients = in.Number<uint16_t>();
    fitness.heardClients = in.Number<uint16_t>();
    fitness.isChosen = in.Number<uint8_t>() != 0;
    fitness.condition = Condition{in.Number<uint8_t>()};
    fitness.motive = Motive{in.Number<uint8_t>()};
    const bool isValid = in.AtEnd() && fitness.condition <= Condition::IMPAIRED &&
                         fitness.motive <= Motive::LATENCY &&
                         static_cast<std::size_t>(fitness.cause) <= neural::CAUSE_COUNT &&
                         static_cast<std::size_t>(fitness.report) < detection::CLASS_COUNT;
    return isValid ? std::optional(fitness) : std::nullopt;
}

} // namespace ns3::leadership
