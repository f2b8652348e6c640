// SPDX-License-Identifier: MIT
#ifndef HOST_STALLS_H
#define HOST_STALLS_H

#include "model/environment/stalls/host-life.h"

#include "ns3/event-id.h"
#include "ns3/object.h"

#include <memory>
#include <optional>

namespace ns3
{

class Node;
class NodeCpu;

/**
 * Stops the processor of a healthy host as a recording says, and tells how full its heap is. The
 * pauses are no faults: no log and no label knows of them.
 */
class HostStalls : public Object
{
  public:
    static TypeId GetTypeId();

    HostStalls();
    ~HostStalls() override;

    /**
     * Aggregates one to a node, before the simulation starts.
     * @param node without one
     * @param life not null
     * @param offset the moment of the life at which the simulation starts
     */
    static void Install(Ptr<Node> node, std::shared_ptr<const stalls::HostLife> life, Nanos offset);

    /** @return the first pause from a simulated time on, in simulated time */
    std::optional<stalls::Pause> NextPause(Nanos time) const;

    /** @return what software on the host reads of its heap now; nothing if it has none */
    std::optional<stalls::HeapReading> ReadHeap() const;

  protected:
    void DoDispose() override;

  private:
    void Await(Nanos from);

    Ptr<NodeCpu> m_cpu;
    std::shared_ptr<const stalls::HostLife> m_life;
    Nanos m_offset{};
    EventId m_next; //!< the next pause
};

} // namespace ns3

#endif /* HOST_STALLS_H */
