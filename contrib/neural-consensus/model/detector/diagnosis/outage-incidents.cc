// SPDX-License-Identifier: MIT
#include "outage-incidents.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

namespace
{

/** Servers that start within this time of the first one have shared its outage. */
constexpr std::chrono::seconds JOINT_START{1};

/** @return the incident of an absence that has been told while it lasted, or still lasts */
Incident
OutageOf(uint32_t server, const Absence& absence, Nanos start)
{
    Incident outage{{start, absence.span.end}, FailureClass::CRASHED, server};
    outage.lastStart = start;
    if (absence.end == Absence::End::RESUMED)
    {
        outage.failureClass = FailureClass::SLOW;
        outage.detail = Incident::Detail::PAUSED;
    }
    else if (absence.end == Absence::End::RESTARTED && absence.span.Length() <= LONGEST_BREAK)
    {
        outage.detail = Incident::Detail::RESTARTED;
    }
    return outage;
}

/** @return the incident of an absence that is first told after its end, too late for "crashed" */
Incident
PastOutageOf(const ClusterView& view, uint32_t server, const Absence& absence, Nanos start)
{
    Incident outage = OutageOf(server, absence, start);
    if (outage.detail == Incident::Detail::NONE)
    {
        // A single server sends no heartbeats, so the length of its outage is unknown.
        outage.detail = view.GetContacts().Servers() > 1 ? Incident::Detail::WAS_DOWN
                                                         : Incident::Detail::RESTARTED;
    }
    return outage;
}

bool
FollowsClosely(const Absence& absence, const Incident& last)
{
    return last.number != 0 && absence.span.start <= last.span.end + LONGEST_BREAK;
}

/** A slow processor stands still now and then, and its own incident tells that. */
bool
IsOfSlowProcessor(const IncidentBook& book, uint32_t server, const Absence& absence)
{
    return absence.end != Absence::End::RESTARTED && absence.span.Length() < LONGEST_BREAK &&
           book.Blames(server, FailureCause::PROCESSOR);
}

} // namespace

OutageIncidents::OutageIncidents(uint32_t servers)
    : m_servers(servers + 1)
{
}

void
OutageIncidents::Step(const ClusterView& view, IncidentBook& book)
{
    FollowAllDown(view, book);
    for (uint32_t id = 1; id < m_servers.size(); ++id)
    {
        if (view.IsRemoved(id))
        {
            Dismiss(view, book, id);
        }
        else
        {
            FollowServer(view, book, id);
        }
    }
    if (Incident untaken = std::exchange(m_withdrawn, {}); untaken.number != 0)
    {
        book.Close(view.Now(), untaken);
    }
}

void
OutageIncidents::FollowAllDown(const ClusterView& view, IncidentBook& book)
{
    const Contacts& contacts = view.GetContacts();
    bool areAllAway = contacts.Servers() > 1; // a single server sends no heartbeats
    bool isOneAbsent = false;
    bool hasOneResumed = false;
    TimeSpan silence{view.Begin(), view.Now()};
    for (uint32_t id = 1; id <= contacts.Servers(); ++id)
    {
        if (view.IsRemoved(id))
        {
            continue;
        }
        areAllAway = areAllAway && view.IsAway(id);
        isOneAbsent = isOneAbsent || view.IsAbsent(id);
        silence.start = std::max(silence.start, contacts.LastSign(id));
        if (const auto& absences = contacts.AbsencesOf(id);
            absences.size() > m_servers[id].absences)
        {
            const Absence& ended = absences[m_servers[id].absences];
            hasOneResumed = hasOneResumed || ended.end == Absence::End::RESUMED;
            silence.end = std::min(silence.end, ended.span.end);
        }
    }
    const bool wereAllAway = std::exchange(m_areAllAway, areAllAway);
    if (areAllAway)
    {
        m_allAway = {view.OverdueFrom(silence.start), view.Now()};
        if (!book.IsOpen(m_allDown))
        {
            m_allDown = {m_allAway, FailureClass::CRASHED};
            m_allDown.detail = Incident::Detail::ALL_DOWN;
            m_allDown.lastStart = m_allAway.start;
        }
        m_allDown.span.end = view.Now();
        book.Tell(view.Now(), m_allDown);
    }
    else if (book.IsOpen(m_allDown))
    {
        m_allDown.span.end = wereAllAway ? silence.end : m_allDown.span.end;
        if (wereAllAway && hasOneResumed)
        {
            m_withdrawn = std::exchange(m_allDown, {});
        }
        // It stands for the servers that are still down, until they have incidents of their own.
        else if (!isOneAbsent || !IsPartOfAllDown(view, {m_allDown.span.end, view.Now()}))
        {
            book.Close(view.Now(), m_allDown);
        }
    }
}

void
OutageIncidents::FollowServer(const ClusterView& view, IncidentBook& book, uint32_t id)
{
    Server& server = m_servers[id];
    const std::optional<Nanos> agreed = view.AgreedSince(id, MISSING);
    server.missedSince =
        agreed ? std::optional(server.missedSince.value_or(*agreed)) : std::nullopt;
    if (server.missedSince && view.Now() - *server.missedSince >= SHORTEST_REPORT)
    {
        server.missed = {*server.missedSince, view.Now()};
    }

    if (const std::optional<Absence> pause = std::exchange(server.pause, std::nullopt))
    {
        TellReturn(view, book, id, *pause);
    }
    const std::vector<Absence>& absences = view.GetContacts().AbsencesOf(id);
    for (; server.absences < absences.size(); ++server.absences)
    {
        if (Absence absence = absences[server.absences]; absence.span.end > view.Begin())
        {
            absence.span.start = std::max(absence.span.start, view.Begin());
            TellReturn(view, book, id, absence);
        }
    }
    if (view.IsAbsent(id))
    {
        server.pause.reset(); // further reports are about this silence
        TellSilence(view, book, id);
    }
}

/** Closes the incident of a removed server, and forgets its absences. */
void
OutageIncidents::Dismiss(const ClusterView& view, IncidentBook& book, uint32_t id)
{
    Server& server = m_servers[id];
    if (book.IsOpen(server.last))
    {
        book.Close(view.Now(), server.last);
    }
    server = {};
    server.absences = view.GetContacts().AbsencesOf(id).size();
}

/** @return from when the server was missed because of this absence, if it was */
std::optional<Nanos>
OutageIncidents::FirstNotice(const ClusterView& view, uint32_t id, const Absence& absence) const
{
    const Nanos added = view.GetContacts().GetRemovals().MemberSince(id);
    const TimeSpan reportable{std::max(view.OverdueFrom(absence.span.start), added),
                              view.EndOfAftermath(absence)};
    const bool isBrief = absence.span.Length() < view.GetContacts().SettlingTime();
    for (const TimeSpan missed : {m_allAway, m_servers[id].missed})
    {
        if (missed.Overlaps(reportable) && !(isBrief && missed.start < absence.span.start))
        {
            return std::max(missed.start, reportable.start);
        }
    }
    return std::nullopt;
}

bool
OutageIncidents::IsPartOfAllDown(const ClusterView& view, TimeSpan absence) const
{
    const TimeSpan shared{m_allDown.span.start - view.GetContacts().SettlingTime(),
                          m_allDown.span.end + JOINT_START};
    return m_allDown.number != 0 && shared.Covers(absence);
}

void
OutageIncidents::TellSilence(const ClusterView& view, IncidentBook& book, uint32_t id)
{
    Server& server = m_servers[id];
    const Absence absence{view.SilenceOf(id), Absence::End::UNKNOWN};
    if (!book.IsOpen(server.last))
    {
        // One pause after another is likelier than a crash.
        const bool mayBeNextPause = server.last.detail == Incident::Detail::PAUSED &&
                                    FollowsClosely(absence, server.last) &&
                                    absence.span.Length() < LONGEST_BREAK;
        const std::optional<Nanos> notice = FirstNotice(view, id, absence);
        if (!notice || mayBeNextPause || IsPartOfAllDown(view, absence.span) ||
            IsOfSlowProcessor(book, id, absence))
        {
            return;
        }
        server.series = server.last;
        Record(view, absence, OutageOf(id, absence, *notice));
    }
    server.last.span.end = view.Now();
    book.Tell(view.Now(), server.last);
}

void
OutageIncidents::TellReturn(const ClusterView& view,
                            IncidentBook& book,
                            uint32_t id,
                            const Absence& absence)
{
    Server& server = m_servers[id];
    if (book.IsOpen(server.last))
    {
        const Incident open = std::exchange(server.last, server.series);
        const bool isInSeries = open.number == server.series.number;
        if (isInSeries && absence.end == Absence::End::RESUMED)
        {
            book.Close(view.Now(), server.series); // as it was, since a pause is no further crash
        }
        if (isInSeries)
        {
            Record(view, absence, OutageOf(id, absence, open.lastStart));
        }
        else
        {
            server.last = OutageOf(id, absence, open.lastStart);
            server.last.number = open.number;
        }
        book.Close(view.Now(), server.last);
        return;
    }
    const std::optional<Nanos> notice = FirstNotice(view, id, absence);
    if (!notice && absence.end != Absence::End::RESTARTED)
    {
        if (view.Now() <= view.EndOfAftermath(absence) + SHORTEST_REPORT)
        {
            server.pause = absence;
        }
        return;
    }
    if (!IsPartOfAllDown(view, absence.span) && !IsOfSlowProcessor(book, id, absence))
    {
        const Nanos overdue = std::min(view.OverdueFrom(absence.span.start), absence.span.end);
        const Nanos suspicion =
            std::max(view.GetReports().FirstSuspicion(id, absence.span), overdue);
        const Nanos start = notice && *notice < absence.span.end ? *notice : suspicion;
        const Incident past = PastOutageOf(view, id, absence, start);
        if (past.detail != server.last.detail)
        {
            server.last = {}; // a series of both kinds would say "crashed" of a running server
        }
        Record(view, absence, past);
        book.Close(view.Now(), server.last);
    }
}

/**
 * Makes `next` the server's latest incident, or one more time of that one. Crashes in a row are
 * restarts only if all were short.
 */
void
OutageIncidents::Record(const ClusterView& view, const Absence& absence, Incident next)
{
    Incident& last = m_servers[next.server].last;
    if (view.GetContacts().Servers() > 1 && last.failureClass == next.failureClass &&
        FollowsClosely(absence, last))
    {
        next.number = last.number;
        next.span.start = last.span.start;
        next.times = last.times + 1;
        next.detail = next.detail == last.detail ? next.detail : Incident::Detail::NONE;
    }
    else
    {
        next.number = std::exchange(m_withdrawn, {}).number;
    }
    last = next;
}

} // namespace ns3::neural
