// SPDX-License-Identifier: MIT
#include "message.h"

#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <utility>

namespace hosts
{

Seal::Seal(std::string key)
    : m_key(std::move(key))
{
}

std::array<uint8_t, 32>
Seal::Sign(const uint8_t* bytes, std::size_t size) const
{
    static EVP_MD* const SHA256 = EVP_MD_fetch(nullptr, "SHA256", nullptr); // each time is slow
    std::array<uint8_t, 32> signature{};
    HMAC(SHA256,
         m_key.data(),
         static_cast<int>(m_key.size()),
         bytes,
         size,
         signature.data(),
         nullptr);
    return signature;
}

uint64_t
Seal::Tag(const std::string& name) const
{
    return boost::endian::load_big_u64(
        Sign(reinterpret_cast<const uint8_t*>(name.data()), name.size()).data());
}

Seal::Bytes
Seal::Write(const Message& message) const
{
    Bytes bytes{};
    boost::endian::store_big_u32(bytes.data(), Message::MAGIC);
    bytes[4] = static_cast<uint8_t>(message.type);
    boost::endian::store_big_u64(&bytes[8], message.session);
    boost::endian::store_big_u64(&bytes[16], message.number);
    boost::endian::store_big_s64(&bytes[24], message.clock);
    boost::endian::store_big_u64(&bytes[32], message.asker);
    if (message.type != Message::Type::ANSWER)
    {
        boost::endian::store_big_u32(&bytes[32], message.sender);
        boost::endian::store_big_u32(&bytes[36], static_cast<uint32_t>(message.period.count()));
    }
    boost::endian::store_big_u64(&bytes[40], message.receiver);
    const auto signature = Sign(bytes.data(), SIGNED);
    std::copy_n(signature.begin(), Message::SIZE - SIGNED, bytes.begin() + SIGNED);
    return bytes;
}

std::optional<Message>
Seal::Read(const uint8_t* bytes, std::size_t size) const
{
    constexpr std::array<uint8_t, 3> ZEROS{};
    if (size != Message::SIZE || boost::endian::load_big_u32(bytes) != Message::MAGIC ||
        bytes[4] < 1 || bytes[4] > 3 || !std::equal(ZEROS.begin(), ZEROS.end(), bytes + 5) ||
        CRYPTO_memcmp(Sign(bytes, SIGNED).data(), bytes + SIGNED, Message::SIZE - SIGNED) != 0)
    {
        return std::nullopt;
    }
    Message message;
    message.type = static_cast<Message::Type>(bytes[4]);
    message.session = boost::endian::load_big_u64(bytes + 8);
    message.number = boost::endian::load_big_u64(bytes + 16);
    message.clock = boost::endian::load_big_s64(bytes + 24);
    if (message.type == Message::Type::ANSWER)
    {
        message.asker = boost::endian::load_big_u64(bytes + 32);
    }
    else
    {
        message.sender = boost::endian::load_big_u32(bytes + 32);
        message.period = std::chrono::microseconds(boost::endian::load_big_u32(bytes + 36));
    }
    message.receiver = boost::endian::load_big_u64(bytes + 40);
    return message;
}

} // namespace hosts
