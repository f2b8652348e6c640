// SPDX-License-Identifier: MIT
#ifndef SPAN_INDEX_H
#define SPAN_INDEX_H

#include "ns3/fault-log.h"

#include <algorithm>
#include <ranges>
#include <utility>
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
 * for stretches of time. A stretch has as many starts and ends as items reach into it from the one
 * before, so the memory grows only with the number of items, however many of them overlap.
 */
template <typename Item>
class SpanIndex
{
  public:
    /**
     * @param items have to live as long as the index
     * @param spanOf tells when an item matters
     */
    template <typename SpanOf>
    SpanIndex(const std::vector<Item>& items, const SpanOf& spanOf)
    {
        std::vector<Entry> entries;
        for (const Item& item : items)
        {
            if (const Span span = spanOf(item); span.Contains(span.start))
            {
                entries.push_back({span.start, span.end.value_or(Nanos::max()), &item});
            }
        }
        m_borders = BordersOf(entries);
        m_stretches.resize(m_borders.size() + 1);
        for (const Entry& entry : entries)
        {
            const std::size_t last = StretchOf(entry.end - Nanos(1));
            for (std::size_t stretch = StretchOf(entry.start); stretch <= last; ++stretch)
            {
                m_stretches[stretch].push_back(entry);
            }
        }
    }

    /** @param items that matter during their member `span` */
    explicit SpanIndex(const std::vector<Item>& items)
        : SpanIndex(items, [](const Item& item) { return item.span; })
    {
    }

    /** @return a view of the items whose span contains t, in the order of the list */
    auto At(Nanos t) const
    {
        return m_stretches[StretchOf(t)] | std::views::filter([t](const Entry& each) {
                   return each.start <= t && t < each.end;
               }) |
               std::views::transform([](const Entry& each) -> const Item& { return *each.item; });
    }

    /** @return whether a condition holds for one of them */
    template <typename Condition>
    bool Any(Nanos t, const Condition& holds) const
    {
        return std::ranges::any_of(At(t), holds);
    }

  private:
    struct Entry
    {
        Nanos start;
        Nanos end;
        const Item* item;
    };

    static std::vector<Nanos> BordersOf(const std::vector<Entry>& entries)
    {
        std::vector<std::pair<Nanos, int>> changes; // of the number of items that matter
        for (const Entry& entry : entries)
        {
            changes.insert(changes.end(), {{entry.start, 1}, {entry.end, -1}});
        }
        std::ranges::sort(changes);
        std::vector<Nanos> borders;
        int64_t open = 0;
        int64_t sinceBorder = 0;
        for (const auto& [time, step] : changes)
        {
            open += step;
            if (++sinceBorder > open && (borders.empty() || borders.back() < time))
            {
                borders.push_back(time);
                sinceBorder = 0;
            }
        }
        return borders;
    }

    std::size_t StretchOf(Nanos t) const
    {
        return std::ranges::upper_bound(m_borders, t) - m_borders.begin();
    }

    std::vector<Nanos> m_borders;
    std::vector<std::vector<Entry>> m_stretches; //!< before, between and after them
};

} // namespace ns3::faults

#endif /* SPAN_INDEX_H */
