// SPDX-License-Identifier: MIT
#include "true-states.h"

#include "model/codec/format.h"

namespace ns3
{

namespace
{

using judge::Condition;
using judge::Congestion;

/** The lines of the file without their first cell, by that start. */
using StateLines = std::multimap<Nanos, std::string>;

void
AddLines(StateLines& lines, Condition condition, const judge::TimeSet& times, const char* origin)
{
    constexpr std::array
        STATES{"down", "paused", "lying", "processor", "memory", "disk", "link", "cut"};
    for (const neural::TimeSpan span : times.Spans())
    {
        lines.emplace(span.start,
                      Format("{},{},{},{},{}",
                             faults::FormatSeconds(span.end),
                             STATES.at(condition.trouble),
                             condition.server,
                             condition.peer,
                             origin));
    }
}

void
AddFact(StateLines& lines, const judge::TrueFact& fact)
{
    const char* origin = fact.crash ? "exhaustion" : "fault";
    if (fact.incident.server != 0 && fact.incident.cause == neural::FailureCause::LINK)
    {
        AddLines(lines,
                 {Condition::SLOW_PATH, fact.incident.server},
                 judge::TimeSet(fact.incident.span),
                 origin);
        return;
    }
    for (const auto& [condition, times] : fact.parts)
    {
        AddLines(lines, condition, times, origin);
    }
}

void
AddCongestion(StateLines& lines, const Congestion& congestion)
{
    const char* origin = congestion.cause == Congestion::Cause::QUEUE ? "queue" : "natural";
    if (congestion.server != 0)
    {
        const bool isDisk = congestion.cause == Congestion::Cause::DISK;
        AddLines(lines,
                 {isDisk ? Condition::SLOW_DISK : Condition::SLOW_PROCESSOR, congestion.server},
                 congestion.times,
                 origin);
    }
    for (const auto& [path, times] : congestion.paths)
    {
        AddLines(lines, {Condition::SLOW_PATH, path.from, path.to}, times, origin);
    }
}

} // namespace

void
WriteTrueStates(std::ostream& out,
                const std::vector<judge::TrueFact>& facts,
                const std::vector<Congestion>& congestion)
{
    StateLines lines;
    for (const judge::TrueFact& fact : facts)
    {
        AddFact(lines, fact);
    }
    for (const Congestion& each : congestion)
    {
        AddCongestion(lines, each);
    }
    out << "start_s,end_s,state,server,peer,origin\n";
    for (const auto& [start, rest] : lines)
    {
        out << faults::FormatSeconds(start) << ',' << rest << '\n';
    }
}

} // namespace ns3
