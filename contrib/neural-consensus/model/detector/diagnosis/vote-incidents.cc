// SPDX-License-Identifier: MIT
#include "vote-incidents.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

bool
LacksVotes(const ClusterView& view, Path path, const Contacts::Contact& contact)
{
    const Contacts& contacts = view.GetContacts();
    const Nanos heardSince = std::max({view.Begin(),
                                       contact.lastGapEnd,
                                       contacts.BackSince(path.from),
                                       contacts.BackSince(path.to)});
    return view.Now() - contact.lastHeard < contacts.ShortestGap() &&
           contacts.GetVotes().AreMissing(path, {heardSince, view.Now()});
}

/**
 * A slow processor only delays votes, and of the receiver's troubles only its link loses any.
 * @return whether another incident already tells why the votes on a path are missing
 */
bool
HasKnownCause(Path path, const std::vector<Incident>& open)
{
    return std::ranges::any_of(open, [path](const Incident& incident) {
        if (incident.server == path.from)
        {
            return incident.cause != FailureCause::PROCESSOR &&
                   incident.cause != FailureCause::MEMORY;
        }
        return incident.server == path.to ? incident.cause == FailureCause::LINK
                                          : incident.paths.contains(path);
    });
}

} // namespace

void
VoteIncidents::Step(const ClusterView& view, IncidentBook& book)
{
    if (view.GetContacts().GetVotes().IsEmpty())
    {
        return;
    }
    const std::vector<Incident> open = book.OpenIncidents();
    std::set<uint32_t> missed;
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (LacksVotes(view, path, contact) &&
            (book.IsOpen(m_validators[path.from].incident) || !HasKnownCause(path, open)))
        {
            missed.insert(path.from);
        }
    }
    for (auto& [id, validator] : m_validators)
    {
        validator.spell.Take(view.Now(),
                             missed.contains(id) ? std::optional(view.Now()) : std::nullopt);
        Follow(view.Now(), book, id, validator);
    }
}

void
VoteIncidents::Follow(Nanos now, IncidentBook& book, uint32_t id, Validator& validator)
{
    Incident& incident = validator.incident;
    if (!validator.spell.IsConfirmed())
    {
        if (book.IsOpen(incident))
        {
            book.Close(now, incident);
        }
        return;
    }
    const TimeSpan span = validator.spell.Span();
    if (!book.IsOpen(incident) &&
        (incident.number == 0 || span.start - incident.span.end > LONGEST_RECOVERY))
    {
        incident = {span, FailureClass::SLOW, id};
        incident.detail = Incident::Detail::VOTES_MISSING;
    }
    incident.lastStart = span.start;
    incident.span.end = span.end;
    book.Tell(now, incident);
}

} // namespace ns3::neural
