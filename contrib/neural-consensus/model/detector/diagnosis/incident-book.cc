// SPDX-License-Identifier: MIT
#include "incident-book.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

namespace
{

/**
 * @param told the time left in an event
 * @param age of that event
 * @param timeLeft as it is now
 * @return whether it is less than half of what the event lets one expect, or more than twice that
 */
bool
DiffersMuch(std::optional<Nanos> told, Nanos age, std::optional<Nanos> timeLeft)
{
    constexpr std::chrono::seconds READING_INTERVAL{1}; // of a host's gauges
    if (age < READING_INTERVAL || !told || !timeLeft)
    {
        return age >= READING_INTERVAL && told.has_value() != timeLeft.has_value();
    }
    const Nanos expected = std::max(*told - age, Nanos{});
    const auto [less, more] = std::minmax(expected, *timeLeft);
    return more > 2 * less + READING_INTERVAL;
}

} // namespace

void
IncidentBook::Tell(Nanos now, Incident& incident)
{
    const bool isNew = incident.number == 0;
    if (isNew)
    {
        m_entries.emplace_back();
        incident.number = m_entries.size();
    }
    Entry& entry = m_entries.at(incident.number - 1);
    const bool hasNewWords = isNew || !HaveSameWords(incident, entry.incident);
    const bool hasNews = hasNewWords || incident.times != entry.incident.times ||
                         DiffersMuch(entry.toldTimeLeft, now - entry.toldAt, incident.timeLeft);
    incident.known = hasNewWords ? now : entry.incident.known;
    entry.incident = incident;
    if (m_open.insert(incident.number).second)
    {
        Announce(now, IncidentChange::OPENED, entry);
    }
    else if (hasNews)
    {
        Announce(now, IncidentChange::CHANGED, entry);
    }
}

void
IncidentBook::Close(Nanos now, Incident& incident)
{
    if (IsOpen(incident)) // its time left is no news any more
    {
        m_entries.at(incident.number - 1).toldAt = now;
    }
    Tell(now, incident);
    m_open.erase(incident.number);
    Entry& entry = m_entries.at(incident.number - 1);
    entry.incident.timeLeft.reset();
    Announce(now, IncidentChange::CLOSED, entry);
}

void
IncidentBook::Announce(Nanos now, IncidentChange change, Entry& entry)
{
    entry.toldAt = now;
    entry.toldTimeLeft = entry.incident.timeLeft;
    m_events.emplace_back(change, entry.incident);
}

bool
IncidentBook::IsOpen(const Incident& incident) const
{
    return m_open.contains(incident.number);
}

bool
IncidentBook::Blames(uint32_t server, FailureCause cause) const
{
    return std::ranges::any_of(m_open, [&](uint32_t number) {
        const Incident& open = m_entries.at(number - 1).incident;
        return HasCause(open.failureClass) && open.detail == Incident::Detail::NONE &&
               open.server == server && open.cause == cause;
    });
}

bool
IncidentBook::CallsSlow(Path path, Nanos since) const
{
    return std::ranges::any_of(m_open, [&](uint32_t number) {
        const Incident& open = m_entries.at(number - 1).incident;
        const bool isOfEnd = open.cause == FailureCause::LINK &&
                             (open.server == path.from || open.server == path.to);
        return HasCause(open.failureClass) && open.lastStart <= since &&
               (isOfEnd || open.paths.contains(path));
    });
}

std::vector<Incident>
IncidentBook::OpenIncidents() const
{
    std::vector<Incident> open;
    open.reserve(m_open.size());
    for (const uint32_t number : m_open)
    {
        open.push_back(m_entries.at(number - 1).incident);
    }
    return open;
}

std::vector<IncidentBook::Event>
IncidentBook::TakeEvents()
{
    return std::exchange(m_events, {});
}

} // namespace ns3::neural
