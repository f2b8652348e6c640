// SPDX-License-Identifier: MIT
#include "incident-truth.h"

#include "model/faults/fault-kind.h"

#include <algorithm>
#include <iomanip>
#include <sstream>

namespace ns3
{

namespace
{

using neural::FailureCause;
using neural::FailureClass;
using neural::Incident;

/** A fault, as a perfect diagnosis would have it. */
struct TrueIncident : Incident
{
    bool endsInCrash{false};
    bool isPause{false};
    std::optional<faults::Nanos> noticedUntil;
    std::set<FailureClass> rightlyNamed; //!< by the incidents so far
};

/** By so much, the ends of an incident and of its fault may differ. */
constexpr std::chrono::seconds END_TOLERANCE{10};

std::string
DescribeTruth(const TrueIncident& truth)
{
    return truth.isPause ? std::to_string(truth.server) + " paused" : neural::Describe(truth);
}

bool
IsDownThroughout(uint32_t server, const Incident& truth, const faults::FaultLog& log)
{
    return std::any_of(log.downs.begin(), log.downs.end(), [&](const faults::DownSpan& down) {
        return down.node == server && down.span.start <= truth.start &&
               down.span.end.value_or(truth.end) >= truth.end;
    });
}

FailureCause
CauseOfFault(const faults::FaultRecord& fault)
{
    switch (fault.kind)
    {
    case faults::FaultKind::SLOW_CPU:
        return FailureCause::PROCESSOR;
    case faults::FaultKind::SLOW_DISK:
    case faults::FaultKind::DISK_STALL:
        return FailureCause::DISK;
    case faults::FaultKind::SLOW_LINK:
    case faults::FaultKind::OMISSION:
        return FailureCause::LINK;
    case faults::FaultKind::DEGRADE: {
        const std::string key = "resource=";
        const std::size_t at = fault.detail.find(key) + key.size();
        return neural::CauseOfSubtype(fault.detail.substr(at, fault.detail.find(',', at) - at));
    }
    default:
        return FailureCause::NONE;
    }
}

TrueIncident
TruthOfFault(const faults::FaultRecord& fault,
             const faults::FaultLog& log,
             const std::set<neural::Link>& watched,
             faults::Nanos end)
{
    TrueIncident truth;
    truth.start = fault.span.start;
    truth.end = fault.span.end.value_or(end);
    truth.failureClass = fault.kind == faults::FaultKind::DEGRADE
                             ? FailureClass::SLOW
                             : neural::ParseFailureClass(faults::Describe(fault.kind).failureClass);
    truth.cause = CauseOfFault(fault);
    truth.endsInCrash = fault.detail.find("ended=crash") != std::string::npos;
    truth.isPause = fault.kind == faults::FaultKind::PAUSE;
    const bool isCut = truth.failureClass == FailureClass::PARTITIONED;
    truth.server = isCut ? 0 : fault.node;
    if (truth.server != 0)
    {
        return truth;
    }
    std::set<neural::Link> named;
    for (const faults::Cut& link : fault.links)
    {
        named.insert(std::minmax(link.from, link.to));
    }
    for (const auto& [low, high] : watched)
    {
        const bool isHit =
            named.empty() ? low == fault.node || high == fault.node : named.count({low, high}) > 0;
        if (isHit && !IsDownThroughout(low, truth, log) && !IsDownThroughout(high, truth, log))
        {
            truth.links.emplace(low, high);
        }
    }
    if (truth.links.empty()) // no observer can see it, so it is missed
    {
        truth.links = named;
    }
    return truth;
}

bool
HasLinkAt(const Incident& incident, uint32_t server)
{
    return std::any_of(incident.links.begin(), incident.links.end(), [server](const auto& link) {
        return link.first == server || link.second == server;
    });
}

/** @return whether both concern the same server or link at the same time */
bool
Concerns(const Incident& incident, const Incident& truth)
{
    constexpr std::chrono::seconds LAG{1}; // of a diagnosis behind a short fault
    if (incident.end < truth.start || incident.start > truth.end + LAG)
    {
        return false;
    }
    const bool sharesLink =
        std::any_of(truth.links.begin(), truth.links.end(), [&](const neural::Link& link) {
            return incident.links.count(link) > 0;
        });
    return sharesLink || (truth.server != 0 && truth.server == incident.server) ||
           HasLinkAt(incident, truth.server) || HasLinkAt(truth, incident.server);
}

enum class Fit : uint8_t
{
    OTHER_CLASS,
    NO_CRASH, //!< a warning of a server that is only slow
    CLASS,
    WHOLE
};

Fit
FitOf(const Incident& incident, const TrueIncident& truth)
{
    if (truth.isPause && incident.failureClass == FailureClass::CRASHED)
    {
        return Fit::CLASS; // nothing tells them apart while it lasts
    }
    const bool isWarning = incident.failureClass == FailureClass::PRE_FAILURE;
    if (truth.failureClass != (isWarning ? FailureClass::SLOW : incident.failureClass))
    {
        return Fit::OTHER_CLASS;
    }
    if (isWarning && (!truth.endsInCrash || incident.start >= truth.end))
    {
        return Fit::NO_CRASH;
    }
    const bool hasOtherCause = incident.cause != FailureCause::NONE &&
                               truth.cause != FailureCause::NONE && incident.cause != truth.cause;
    const bool hasOtherPlace = incident.server != truth.server || incident.links != truth.links;
    return truth.isPause || hasOtherCause || hasOtherPlace ? Fit::CLASS : Fit::WHOLE;
}

/** Also marks the faults that the incident accounts for. */
JudgedIncident
JudgeIncident(const Incident& incident, std::vector<TrueIncident>& truths)
{
    TrueIncident* best = nullptr;
    for (TrueIncident& truth : truths)
    {
        if (Concerns(incident, truth))
        {
            const Fit fit = FitOf(incident, truth);
            best = best == nullptr || fit > FitOf(incident, *best) ? &truth : best;
            if (fit == Fit::WHOLE || (fit == Fit::CLASS && !truth.links.empty()))
            {
                truth.noticedUntil = std::max(truth.noticedUntil, std::optional(incident.end));
            }
        }
    }
    if (best == nullptr)
    {
        return {incident, "wrong", "wrong: no fault"};
    }
    best->noticedUntil = std::max(best->noticedUntil, std::optional(incident.end));
    switch (FitOf(incident, *best))
    {
    case Fit::OTHER_CLASS:
        return {incident, "wrong", "wrong: " + DescribeTruth(*best)};
    case Fit::NO_CRASH:
        return {incident, "wrong", best->endsInCrash ? "wrong: too late" : "wrong: only slow"};
    case Fit::CLASS:
        return {incident, "partly right", "partly right: " + DescribeTruth(*best)};
    case Fit::WHOLE:
        break;
    }
    if (incident.start < best->start)
    {
        return {incident,
                "partly right",
                "partly right: only from " + InTenths(best->start) + " s"};
    }
    if (incident.end > best->end + END_TOLERANCE)
    {
        return {incident, "partly right", "partly right: only until " + InTenths(best->end) + " s"};
    }
    if (!best->rightlyNamed.insert(incident.failureClass).second)
    {
        return {incident, "repeated", "the same fault again"};
    }
    return {incident,
            "right",
            incident.failureClass == FailureClass::PRE_FAILURE
                ? "right, " + InTenths(best->end - incident.start) + " s before the crash"
                : "right, after " + InTenths(incident.start - best->start) + " s"};
}

} // namespace

std::string
InTenths(faults::Nanos time)
{
    std::ostringstream text;
    text << std::fixed << std::setprecision(1) << std::chrono::duration<double>(time).count();
    return text.str();
}

std::vector<JudgedIncident>
JudgeIncidents(const std::vector<Incident>& incidents,
               const faults::FaultLog& log,
               const std::set<neural::Link>& watched,
               faults::Nanos end)
{
    std::vector<TrueIncident> truths;
    for (const faults::FaultRecord& fault : log.faults)
    {
        if (!std::string(faults::Describe(fault.kind).failureClass).empty())
        {
            truths.push_back(TruthOfFault(fault, log, watched, end));
        }
    }
    std::vector<JudgedIncident> judged;
    judged.reserve(incidents.size());
    for (const Incident& incident : incidents)
    {
        judged.push_back(JudgeIncident(incident, truths));
    }
    for (TrueIncident& truth : truths)
    {
        const bool hasPlace = truth.server != 0 || !truth.links.empty();
        if (hasPlace && (!truth.noticedUntil || *truth.noticedUntil + END_TOLERANCE < truth.end))
        {
            truth.start = truth.noticedUntil.value_or(truth.start);
            judged.push_back({truth, "missed", "missed: " + DescribeTruth(truth)});
        }
    }
    std::stable_sort(judged.begin(), judged.end(), [](const auto& a, const auto& b) {
        return a.incident.start < b.incident.start;
    });
    return judged;
}

} // namespace ns3
