// SPDX-License-Identifier: MIT
#include "slow-server-incidents.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

namespace
{

/** Of two causes that take turns, one has ended if the other has lasted so long. */
constexpr std::chrono::seconds LONGEST_TURN{8};

} // namespace

SlowServerIncidents::SlowServerIncidents(uint32_t server)
    : m_server(server)
{
}

void
SlowServerIncidents::Step(const ClusterView& view, IncidentBook& book)
{
    if (view.IsAbsent(m_server) && !view.IsAway(m_server))
    {
        return; // it may have crashed, and then the reports are out of date
    }
    FollowSpells(view);
    for (auto& [finding, trouble] : m_troubles)
    {
        if (book.IsOpen(trouble.incident))
        {
            Continue(view, book, finding, trouble);
        }
    }
    ForgetIfRecovered(view, book);
    for (auto& [finding, trouble] : m_troubles)
    {
        if (trouble.spell.IsConfirmed() && trouble.spell.Holds() &&
            !book.IsOpen(trouble.incident) && !WarningInPlaceOf(finding))
        {
            Begin(view, book, finding, trouble);
        }
    }
}

Nanos
SlowServerIncidents::LastSlowOnAllLinks() const
{
    return m_lastSlowOnAllLinks;
}

void
SlowServerIncidents::FollowSpells(const ClusterView& view)
{
    m_undisputedSince = view.IsUndisputed(m_server)
                            ? std::optional(m_undisputedSince.value_or(view.Now() - DIAGNOSIS_STEP))
                            : std::nullopt;
    for (const Finding& finding : view.FindingsAbout(m_server))
    {
        if (HasCause(finding.first))
        {
            m_troubles.try_emplace(finding);
        }
    }
    bool blamesLinks = false; // now, or earlier in this slowness
    for (auto& [finding, trouble] : m_troubles)
    {
        trouble.spell.Take(view.Now(), HoldsSince(view, finding));
        const bool isReported = trouble.spell.IsConfirmed() && trouble.spell.Holds();
        m_lastReported = isReported ? view.Now() : m_lastReported;
        if (finding.second == FailureCause::LINK || finding.second == FailureCause::NONE)
        {
            blamesLinks = blamesLinks || isReported || trouble.incident.number != 0;
        }
    }
    m_lastSlowOnAllLinks = blamesLinks ? m_lastReported : m_lastSlowOnAllLinks;
}

std::optional<Nanos>
SlowServerIncidents::HoldsSince(const ClusterView& view, Finding finding) const
{
    if ((finding == SLOW_BY_LINK || finding == SLOW_WITHOUT_CAUSE) &&
        view.HasQuickPath(m_server, finding))
    {
        return std::nullopt;
    }
    // All would see a slow host, unless another fault hides it. One slow link is no slow host.
    if (m_undisputedSince && finding != SLOW_BY_LINK)
    {
        for (const auto& [observer, report] : view.GetReports().About(m_server))
        {
            if (const auto since =
                    view.LastingSince({m_server, observer}, finding, *m_undisputedSince))
            {
                return since;
            }
        }
    }
    return view.AgreedSince(m_server, finding);
}

void
SlowServerIncidents::ForgetIfRecovered(const ClusterView& view, const IncidentBook& book)
{
    const std::vector<Absence>& absences = view.GetContacts().AbsencesOf(m_server);
    bool hasRestarted = false;
    for (; m_absences < absences.size(); ++m_absences)
    {
        hasRestarted = hasRestarted || absences[m_absences].end != Absence::End::RESUMED;
    }
    for (auto& [finding, trouble] : m_troubles)
    {
        const Nanos next = trouble.spell.Holds() ? trouble.spell.Span().start : view.Now();
        if (!book.IsOpen(trouble.incident) &&
            (hasRestarted || next - m_lastSlow > LONGEST_RECOVERY))
        {
            if (finding == SLOW_BY_LINK && trouble.incident.number != 0)
            {
                m_earlierOfLink = trouble.incident;
            }
            trouble.incident = {};
            trouble.flickers = false;
        }
    }
}

/** @return the warning of the same cause, if the finding is slowness and there is one now */
const SlowServerIncidents::Trouble*
SlowServerIncidents::WarningInPlaceOf(Finding finding) const
{
    const auto warning = m_troubles.find({FailureClass::PRE_FAILURE, finding.second});
    const bool isFound = finding.first == FailureClass::SLOW && warning != m_troubles.end() &&
                         warning->second.spell.IsConfirmed();
    return isFound ? &warning->second : nullptr;
}

void
SlowServerIncidents::Continue(const ClusterView& view,
                              IncidentBook& book,
                              Finding finding,
                              Trouble& trouble)
{
    Incident& incident = trouble.incident;
    const bool isKeptOpen = trouble.flickers && view.Now() - m_lastReported <= LONGEST_BREAK &&
                            view.Now() - trouble.spell.Span().end <= LONGEST_TURN;
    incident.span.end =
        isKeptOpen ? m_lastReported : std::max(incident.span.end, trouble.spell.Span().end);
    m_lastSlow = std::max(m_lastSlow, incident.span.end);
    if (const Trouble* warning = WarningInPlaceOf(finding))
    {
        incident.span.end = std::max(warning->spell.Span().start, incident.lastStart);
        book.Close(view.Now(), incident);
    }
    else if (!trouble.spell.IsConfirmed() && !isKeptOpen)
    {
        book.Close(view.Now(), incident);
    }
    else
    {
        incident.timeLeft = view.GetReports().TimeLeft(view.Now(), m_server, finding.second);
        book.Tell(view.Now(), incident);
    }
}

void
SlowServerIncidents::Begin(const ClusterView& view,
                           IncidentBook& book,
                           Finding finding,
                           Trouble& trouble)
{
    const auto [failureClass, cause] = finding;
    const bool isFirst = trouble.incident.number == 0;
    TimeSpan span = trouble.spell.Span();
    const auto warning = m_troubles.find({FailureClass::PRE_FAILURE, cause});
    if (warning != m_troubles.end() && warning->first != finding)
    {
        span.start = std::max(span.start, warning->second.incident.span.end);
    }
    if (!TakesOver(view, book, finding, span))
    {
        return;
    }
    Incident& incident = trouble.incident;
    incident.lastStart = isFirst ? span.start : std::max(span.start, incident.span.end);
    incident.span = {isFirst ? span.start : incident.span.start, span.end};
    if (incident.number == 0 && finding == SLOW_BY_LINK)
    {
        TakeNumberOfEarlier(m_earlierOfLink, incident);
    }
    incident.failureClass = failureClass;
    incident.server = m_server;
    incident.cause = cause;
    incident.timeLeft = view.GetReports().TimeLeft(view.Now(), m_server, cause);
    m_lastSlow = view.Now();
    book.Tell(view.Now(), incident);
}

/**
 * Beside other open causes, a finding has to last, unless these have been passing ones. The
 * incident of a passing cause gets the new words.
 * @return whether the finding is told now
 */
bool
SlowServerIncidents::TakesOver(const ClusterView& view,
                               IncidentBook& book,
                               Finding finding,
                               TimeSpan span)
{
    Trouble& next = m_troubles.at(finding);
    std::vector<Trouble*> others;
    for (auto& [other, trouble] : m_troubles)
    {
        if (other.first == finding.first && book.IsOpen(trouble.incident))
        {
            others.push_back(&trouble);
        }
    }
    if (span.Length() >= LASTING_REPORT)
    {
        for (Trouble* open : others)
        {
            if (next.incident.number != 0 &&
                open->incident.lastStart <= next.incident.span.end + LONGEST_BREAK)
            {
                next.flickers = open->flickers = true;
            }
        }
        return true;
    }
    const auto hasPassed = [&next](const Trouble* open) {
        return !open->flickers && !open->spell.Holds() &&
               open->spell.Span().Length() < next.spell.Span().Length();
    };
    if (!std::all_of(others.begin(), others.end(), hasPassed))
    {
        return false;
    }
    for (Trouble* open : others)
    {
        Incident& passed = open->incident;
        if (next.incident.number == 0 && passed.lastStart == passed.span.start &&
            passed.span.Length() < LASTING_REPORT)
        {
            next.incident.number = std::exchange(passed, {}).number;
        }
        else
        {
            book.Close(view.Now(), passed);
        }
    }
    return true;
}

} // namespace ns3::neural
