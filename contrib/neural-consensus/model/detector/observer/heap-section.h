// SPDX-License-Identifier: MIT
#ifndef HEAP_SECTION_H
#define HEAP_SECTION_H

#include "heartbeat-section.h"
#include "model/environment/host/host-stalls.h"

#include "ns3/ptr.h"

#include <string>
#include <string_view>

namespace ns3
{

/** Tells peers how full this host's heap is, and gives detectors what theirs tell. */
class HeapSection : public HeartbeatSection
{
  public:
    /** @param stalls of the same node; null if it has no heap to tell of */
    explicit HeapSection(Ptr<HostStalls> stalls);

    Id GetId() const override;
    void Write(uint32_t to, std::string& out) override;
    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override;
    void AddTo(detection::PeerArrival& heartbeat) const override;

  private:
    Ptr<HostStalls> m_stalls;
    detection::HeapReading m_read; //!< the last one that made sense
};

} // namespace ns3

#endif /* HEAP_SECTION_H */
