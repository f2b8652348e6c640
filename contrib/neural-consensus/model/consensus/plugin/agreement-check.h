// SPDX-License-Identifier: MIT
#ifndef AGREEMENT_CHECK_H
#define AGREEMENT_CHECK_H

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace ns3
{

/** Checks that all servers of a cluster apply the same sequence of commands. */
class AgreementCheck
{
  public:
    /**
     * @param server that applies a command
     * @param position of the command in the sequence
     * @param command its bytes
     * @return a server that has applied another command there; only for the cluster's first
     * conflict
     */
    std::optional<uint32_t> Add(uint32_t server, uint64_t position, std::string_view command);

  private:
    struct Applied
    {
        uint32_t server{0}; //!< the first to apply it
        std::size_t hash{0};
    };

    /** One of the last commands, as the first server applied it. */
    struct Recent
    {
        std::optional<uint64_t> position;
        std::string command;
    };

    std::unordered_map<uint64_t, Applied> m_sequence; //!< by position
    std::array<Recent, 16> m_recent; //!< by position modulo size; comparing is quicker than hashing
    bool m_hasFailed{false};
};

} // namespace ns3

#endif /* AGREEMENT_CHECK_H */
