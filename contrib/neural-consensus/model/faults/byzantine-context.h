#ifndef BYZANTINE_CONTEXT_H
#define BYZANTINE_CONTEXT_H

#include "fault-spec.h"

#include "ns3/consensus-server.h"
#include "ns3/ptr.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace ns3::faults
{

/** What a byzantine behaviour is given to work with. */
struct ByzantineContext
{
    /**
     * Called for each message that deviates.
     * @param to receiver
     * @param withheld whether the message was not sent at all
     * @param magnitude largest change of a number in it, the largest of all for one of another kind
     */
    using Report = std::function<void(uint32_t to, bool withheld, uint64_t magnitude)>;

    uint32_t self{0};                //!< the deviating server
    uint32_t servers{0};             //!< ids 1..servers
    UniformSource uniform;           //!< source of all randomness
    std::function<Nanos()> elapsed;  //!< since the fault started; empty: always 0
    Report report;                   //!< empty: nobody is told
    Ptr<ConsensusServer> server;     //!< what runs on the host; null where nothing does
    std::vector<uint32_t> members{}; //!< ids of the servers; empty for 1..servers
};

} // namespace ns3::faults

#endif /* BYZANTINE_CONTEXT_H */
