// SPDX-License-Identifier: MIT
#ifndef SPAN_INDEX_H
#define SPAN_INDEX_H

#include "ns3/fault-log.h"

#include <algorithm>
#include <functional>
#include <vector>

namespace ns3::faults
{

/** @return a span that lasts so much longer */
inline Span
Prolonged(const Span& span, Nanos more)
{
    return {span.start, span.end ? std::make_optional(*span.end + more) : std::nullopt};
}

/**
 * Finds the few items of a long list that matter at a moment, by one binary search. It keeps them
 * for each stretch of time in which none begins or ends.
 */
template <typename Item>
class SpanIndex
{
  public:
    using Items = std::vector<std::reference_wrapper<const Item>>;

    /**
     * @param items have to live as long as the index
     * @param spanOf tells when an item matters
     */
    template <typename SpanOf>
    SpanIndex(const std::vector<Item>& items, const SpanOf& spanOf)
    {
        std::vector<Span> spans;
        spans.reserve(items.size());
        for (const Item& item : items)
        {
            const Span& span = spans.emplace_back(spanOf(item));
            m_changes.push_back(span.start);
            m_changes.push_back(span.end.value_or(span.start));
        }
        std::sort(m_changes.begin(), m_changes.end());
        m_changes.erase(std::unique(m_changes.begin(), m_changes.end()), m_changes.end());
        m_stretches.resize(m_changes.size() + 1);
        for (std::size_t i = 0; i < items.size(); ++i)
        {
            const std::size_t end = spans[i].end ? StretchOf(*spans[i].end) : m_stretches.size();
            for (std::size_t stretch = StretchOf(spans[i].start); stretch < end; ++stretch)
            {
                m_stretches[stretch].push_back(items[i]);
            }
        }
    }

    /** @param items that matter during their member `span` */
    explicit SpanIndex(const std::vector<Item>& items)
        : SpanIndex(items, [](const Item& item) { return item.span; })
    {
    }

    /** @return the items whose span contains t, in the order of the list */
    const Items& At(Nanos t) const
    {
        return m_stretches[StretchOf(t)];
    }

    /** @return whether a condition holds for one of them */
    template <typename Condition>
    bool Any(Nanos t, const Condition& holds) const
    {
        const Items& items = At(t);
        return std::any_of(items.begin(), items.end(), holds);
    }

  private:
    std::size_t StretchOf(Nanos t) const
    {
        return std::upper_bound(m_changes.begin(), m_changes.end(), t) - m_changes.begin();
    }

    std::vector<Nanos> m_changes;   //!< all starts and ends, in order
    std::vector<Items> m_stretches; //!< before, between and after them
};

} // namespace ns3::faults

#endif /* SPAN_INDEX_H */
