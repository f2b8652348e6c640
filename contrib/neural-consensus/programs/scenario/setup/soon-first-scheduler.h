// SPDX-License-Identifier: MIT
#ifndef SOON_FIRST_SCHEDULER_H
#define SOON_FIRST_SCHEDULER_H

#include "ns3/scheduler.h"

#include <vector>

namespace ns3
{

/**
 * Keeps events in the same order as every scheduler of ns-3. Most events of a cluster are packets
 * that arrive before any timer expires: they wait in a short list, and never enter the heap.
 */
class SoonFirstScheduler : public Scheduler
{
  public:
    static TypeId GetTypeId();

    void Insert(const Event& event) override;
    bool IsEmpty() const override;
    Event PeekNext() const override;
    Event RemoveNext() override;
    void Remove(const Event& event) override;

  private:
    bool IsNextSoon() const;

    std::vector<Event> m_soon; //!< a few, the next one last
    std::vector<Event> m_heap; //!< all others
};

} // namespace ns3

#endif /* SOON_FIRST_SCHEDULER_H */
