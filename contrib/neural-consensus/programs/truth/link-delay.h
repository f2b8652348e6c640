#ifndef LINK_DELAY_H
#define LINK_DELAY_H

#include "span-index.h"

#include <cstdint>

namespace ns3::faults
{

/** What has left a host arrives, so what happens to a host shows at its peers by so much later. */
class LinkDelays
{
  public:
    /** @param log has to live as long as this */
    explicit LinkDelays(const FaultLog& log);

    /** @return by how much slow links delay what a server tells an observer around the time t */
    Nanos Between(Nanos t, uint32_t server, uint32_t observer) const;

    /** @return a delay that none around the time t exceeds */
    Nanos Bound(Nanos t) const;

  private:
    SpanIndex<SymptomSpan> m_slowLinks;
};

} // namespace ns3::faults

#endif /* LINK_DELAY_H */
