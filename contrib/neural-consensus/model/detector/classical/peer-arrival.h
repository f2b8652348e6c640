#ifndef PEER_ARRIVAL_H
#define PEER_ARRIVAL_H

#include "ns3/nanoseconds.h"

#include <cstdint>
#include <optional>

/**
 * @file
 * What an observer knows of a peer: the messages that arrived from it and when, on the observer's
 * own clock. Nothing else reaches a failure detector.
 */
namespace ns3::detection
{

/** A moment on the observer's own clock, or a span of time. */
using ns3::Nanos;

/**
 * How far a peer says that it is, in words that fit every protocol that agrees on a log. The whole
 * whitelist is in heartbeat-header.h.
 */
struct PeerStatus
{
    uint64_t attempt{0};     //!< at having a coordinator: Raft's term
    uint64_t progress{0};    //!< last entry that it holds: Raft's last index
    uint64_t settled{0};     //!< last entry that it knows to be agreed on: Raft's commit index
    bool coordinator{false}; //!< whether it says that it decides what comes next: Raft's leader
};

/** How full a peer says that the heap of its garbage collector is, in shares from 0 to 1. */
struct HeapReading
{
    float young{0}; //!< of the part that takes new objects, and is collected when it is full
    float old{0};   //!< of the part for objects that have survived
};

/** A message of the heartbeat protocol that arrived from a peer. */
struct PeerArrival
{
    enum class Kind : uint8_t
    {
        HEARTBEAT, //!< sent by the peer on its own schedule
        REPLY      //!< the peer's answer to a heartbeat of the observer
    };

    Kind kind{Kind::HEARTBEAT};
    uint32_t peer{0};     //!< who sent it, 1..n
    uint64_t sequence{0}; //!< of the heartbeat, or of the observer's heartbeat that is answered
    Nanos arrived{};      //!< observer's clock
    Nanos peerClock{};    //!< peer's clock when it sent the message
    Nanos roundTrip{};    //!< only for REPLY: from the sending of the heartbeat to `arrived`
    PeerStatus status;
    std::optional<HeapReading> heap{}; //!< where a heartbeat carries one
    Nanos waited{}; //!< for the observer's own processor, up to `arrived`; 0 where it is not known
};

} // namespace ns3::detection

#endif /* PEER_ARRIVAL_H */
