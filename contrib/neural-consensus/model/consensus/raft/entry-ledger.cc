#include "entry-ledger.h"

#include <algorithm>

namespace ns3::raft
{

bool
EntryLedger::Learn(LogPosition previous, const Entry& entry)
{
    const LogPosition position{previous.index + 1, entry.term};
    if (const SeenEntry* known = Find(position))
    {
        return known->entry == entry && known->previousTerm == previous.term;
    }
    if (position.index > m_seen.size())
    {
        m_seen.resize(position.index);
    }
    m_seen[position.index - 1].push_back({entry, previous.term});
    return true;
}

bool
EntryLedger::Includes(LogPosition log, LogPosition entry) const
{
    while (log.index > entry.index)
    {
        const SeenEntry* known = Find(log);
        if (!known)
        {
            return false;
        }
        log = LogPosition{log.index - 1, known->previousTerm};
    }
    return log.index == entry.index && log.term == entry.term;
}

const EntryLedger::SeenEntry*
EntryLedger::Find(LogPosition position) const
{
    if (position.index == 0 || position.index > m_seen.size())
    {
        return nullptr;
    }
    const std::vector<SeenEntry>& here = m_seen[position.index - 1];
    const auto found = std::ranges::find_if(here, [&](const SeenEntry& k) {
        return k.entry.term == position.term;
    });
    return found == here.end() ? nullptr : &*found;
}

} // namespace ns3::raft
