#ifndef SCENARIO_STREAMS_H
#define SCENARIO_STREAMS_H

#include <cstdint>

/**
 * @file
 * First random streams of the parts of a scenario. Each part of the world draws from streams of its
 * own, so that a change in one leaves the others as they were.
 */
namespace ns3
{

constexpr int64_t NETWORK_STREAMS = 0;             //!< delays and losses
constexpr int64_t ADOPTED_STREAMS = 50000000;      //!< the same, apart from the user's own
constexpr int64_t ERROR_MODEL_STREAMS = 90000000;  //!< --error-model
constexpr int64_t PROTOCOL_STREAMS = 100000000;    //!< Raft servers
constexpr int64_t LOAD_STREAMS = 200000000;        //!< clients
constexpr int64_t OBSERVATION_STREAMS = 300000000; //!< heartbeats
constexpr int64_t SWIM_STREAMS = 380000000;        //!< SWIM: phases, orders and helpers
constexpr int64_t RING_STREAM = 390000000;         //!< who watches whom
constexpr int64_t NODE_STREAM = 390000001;         //!< how nodes differ
constexpr int64_t STALL_STREAM = 390000002;        //!< where hosts are in their lives
constexpr int64_t VITALS_STREAMS = 395000000;      //!< what healthy hosts are up to
constexpr int64_t PLAN_STREAM = 400000000;         //!< random faults: which and when
constexpr int64_t FAULT_STREAMS = 400000001;       //!< what faults do

} // namespace ns3

#endif /* SCENARIO_STREAMS_H */
