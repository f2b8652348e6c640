// SPDX-License-Identifier: MIT
#ifndef FITNESS_H
#define FITNESS_H

#include "ns3/failure-class.h"
#include "ns3/peer-arrival.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3::leadership
{

/** What the reports of a majority say of a server. */
enum class Condition : uint8_t
{
    HEALTHY,
    FAILING, //!< a resource may be running out
    IMPAIRED //!< slow for a long time, without a crash
};

/** What a server that takes part in the choice of a leader tells a peer with each heartbeat. */
struct Fitness
{
    Nanos write{};  //!< time of a write on its disk
    Nanos commit{}; //!< time that it would need for a commit as the leader
    //! The class that its detector reports of the receiver
    detection::FailureClass report{detection::FailureClass::HEALTHY};
    Nanos commitAsSuccessor{}; //!< as `commit`, if the present leader is gone
    Nanos clients{};           //!< round trip of a mean request to it; 0 where clients report none
    uint16_t freshClients{0};  //!< whose latest probe it has got
    uint16_t heardClients{0};  //!< that it has heard in the last seconds
    bool isChosen{false};      //!< whether the operator has just asked the receiver to lead
    Condition condition{Condition::HEALTHY}; //!< of the sender

    /** Appends the bytes that fitness.cc lists. */
    void Write(std::string& out) const;

    /** @return nothing for bytes that make no sense */
    static std::optional<Fitness> Read(std::string_view bytes);
};

} // namespace ns3::leadership

#endif /* FITNESS_H */
