#include "link-delay.h"

#include <algorithm>

namespace ns3::faults
{

LinkDelays::LinkDelays(const FaultLog& log)
    : m_slowLinks(log.symptoms, [](const SymptomSpan& slow) {
          // A link that has just recovered still brings what was on its way.
          return slow.subtype == "link" ? Prolonged(slow.span, slow.delay) : Span{{}, Nanos{}};
      })
{
}

Nanos
LinkDelays::Between(Nanos t, uint32_t server, uint32_t observer) const
{
    Nanos delay{};
    for (const SymptomSpan& slow : m_slowLinks.At(t))
    {
        if (slow.node == server &&
            (slow.peers.empty() || std::ranges::binary_search(slow.peers, observer)))
        {
            delay += slow.delay;
        }
    }
    return delay;
}

Nanos
LinkDelays::Bound(Nanos t) const
{
    Nanos delay{};
    for (const SymptomSpan& slow : m_slowLinks.At(t))
    {
        delay += slow.delay;
    }
    return delay;
}

} // namespace ns3::faults
