// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_TRAITS_H
#define PROTOCOL_TRAITS_H

#include <cstdint>
#include <set>
#include <string>

namespace ns3
{

/** What the servers of a run can do. Programs ask this, and never for the name of a protocol. */
struct ProtocolTraits
{
    /** Which figures describe the cluster. */
    enum class Kind : uint8_t
    {
        LOG,   //!< entries, and a leader that stays until it fails
        CHAIN, //!< blocks, with a proposer for each and the votes of validators
        NONE   //!< no agreement, leaders or clients
    };

    std::string name;  //!< in options
    std::string title; //!< in sentences
    Kind kind{Kind::LOG};
    std::string summaryKey{"cluster"}; //!< of its figures in summary.json
    std::string serverType;            //!< the name of its application's TypeId
    std::set<std::string> options;     //!< that it takes, of those that not all protocols do
    std::string traceFile;             //!< with all of its steps; empty if it has none
    bool signs{false};                 //!< whether its servers can sign, and find proofs
    bool takesAdvice{false};           //!< whether an ElectionAdviser and a policy can guide it
    bool isRegistered{false};          //!< whether the user's program has added it
};

} // namespace ns3

#endif /* PROTOCOL_TRAITS_H */
