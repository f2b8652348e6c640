// SPDX-License-Identifier: MIT
#include "provenance.h"

#include "model/detector/neural/shipped-file.h"

#include <array>
#include <fstream>
#include <memory>
#include <openssl/evp.h>
#include <stdexcept>

namespace ns3
{

std::string
BuiltCommit()
{
    // A file of its own: programs stay the same from commit to commit, and so do their results.
    const std::string name = "commit";
    const std::string path = neural::ShippedFile(name);
    std::string commit;
    if (path != name)
    {
        std::ifstream(path) >> commit;
    }
    return commit;
}

std::string
Sha256Of(const std::string& path)
{
    std::ifstream file(neural::OwnOrShippedFile(path), std::ios::binary);
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          &EVP_MD_CTX_free);
    bool works = file && context && EVP_DigestInit_ex(context.get(), EVP_sha256(), nullptr) == 1;
    std::array<char, 65536> piece;
    while (works && file)
    {
        file.read(piece.data(), piece.size());
        const auto read = static_cast<std::size_t>(file.gcount());
        works = EVP_DigestUpdate(context.get(), piece.data(), read) == 1;
    }
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned int length = 0;
    if (!works || file.bad() || EVP_DigestFinal_ex(context.get(), digest.data(), &length) != 1)
    {
        throw std::runtime_error("cannot read " + path + " for its SHA-256: expected a file");
    }
    std::string text;
    for (unsigned int i = 0; i < length; ++i)
    {
        constexpr const char* DIGITS = "0123456789abcdef";
        text += DIGITS[digest[i] >> 4];
        text += DIGITS[digest[i] & 15];
    }
    return text;
}

} // namespace ns3
