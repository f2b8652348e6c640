// SPDX-License-Identifier: MIT
#ifndef HOSTS_MESSAGE_H
#define HOSTS_MESSAGE_H

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace hosts
{

/**
 * The one message between two hosts, alone in a UDP datagram, in network byte order:
 *
 * | offset | bytes | field |
 * |---:|---:|---|
 * | 0 | 4 | "NCH1" |
 * | 4 | 1 | type |
 * | 5 | 3 | 0 |
 * | 8 | 8 | the sender's session with the receiver: a random number of this process |
 * | 16 | 8 | number of the heartbeat, from 1; an answer has that of the question |
 * | 24 | 8 | the sender's clock, ns, signed |
 * | 32 | 8 | in an answer the session of the asker; otherwise `sender` and `period` |
 * | 40 | 8 | whom the sender means: Seal::Tag() of the name in its list |
 * | 48 | 16 | first half of the HMAC-SHA256 of all before it |
 */
struct Message
{
    enum class Type : uint8_t
    {
        HEARTBEAT = 1,
        QUESTION = 2, //!< a heartbeat that wants an answer
        ANSWER = 3
    };

    static constexpr std::size_t SIZE = 64;
    static constexpr uint32_t MAGIC = 0x4e434831; //!< "NCH1"

    Type type{Type::HEARTBEAT};
    uint64_t session{0};
    uint64_t number{0};
    int64_t clock{0};
    uint64_t asker{0};
    uint64_t receiver{0};
    // Of 4 bytes each. Earlier versions send 0, and ignore them.
    uint32_t sender{0};                 //!< the lower half of Seal::Tag() of its own name
    std::chrono::microseconds period{}; //!< of its heartbeats
};

/** Signs messages with the key that all hosts share, and refuses those of others. */
class Seal
{
  public:
    using Bytes = std::array<uint8_t, Message::SIZE>;

    /** @param key not empty */
    explicit Seal(std::string key);

    Bytes Write(const Message& message) const;

    /** @return a number that stands for a host's name */
    uint64_t Tag(const std::string& name) const;

    /** @return nothing where it is no message, or was not signed with the key */
    std::optional<Message> Read(const uint8_t* bytes, std::size_t size) const;

  private:
    static constexpr std::size_t SIGNED = 48;

    /** @return the HMAC, of which messages carry the first half */
    std::array<uint8_t, 32> Sign(const uint8_t* bytes, std::size_t size) const;

    std::string m_key;
};

} // namespace hosts

#endif /* HOSTS_MESSAGE_H */
