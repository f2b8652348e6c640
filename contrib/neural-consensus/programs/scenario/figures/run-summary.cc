#include "run-summary.h"

#include "model/environment/host/nanos.h"
#include "model/faults/fault-kind.h"
#include "programs/truth/fault-history.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

namespace ns3
{

using detection::SuspicionChange;

namespace
{

FaultNotice
Summarise(std::vector<Time> times, std::size_t observers)
{
    FaultNotice notice;
    notice.observers = observers;
    notice.noticed = times.size();
    if (!times.empty())
    {
        std::ranges::sort(times);
        notice.first = times.front();
        notice.median = times[(times.size() - 1) / 2];
    }
    return notice;
}

/** @return the changes of mind in [start, end), after the last one before them */
std::vector<SuspicionChange>
ChangesDuring(const std::vector<SuspicionChange>& mind, Nanos start, Nanos end)
{
    const auto firstFrom = [&mind](Nanos time) {
        return std::ranges::partition_point(mind, [time](const SuspicionChange& change) {
            return change.time < time;
        });
    };
    const auto first = firstFrom(start);
    return {first == mind.begin() ? first : std::prev(first), firstFrom(end)};
}

/** @return whether a suspicion from before `start` stands until `end` */
bool
SuspectsThroughout(const std::vector<SuspicionChange>& mind, Nanos start, Nanos end)
{
    const std::vector<SuspicionChange> changes = ChangesDuring(mind, start, end);
    return !changes.empty() && changes.front().time < start &&
           std::ranges::all_of(changes, std::mem_fn(&SuspicionChange::suspected));
}

/** A link concerns both of its ends, whichever way it is hurt; other faults a node's observers. */
bool
Concerns(const faults::FaultRecord& fault, ObserverPair pair)
{
    const auto joinsPair = [pair](const faults::Cut& link) {
        return pair == ObserverPair{link.from, link.to} || pair == ObserverPair{link.to, link.from};
    };
    return fault.links.empty() ? pair.second == fault.node
                               : std::ranges::any_of(fault.links, joinsPair);
}

bool
Silences(const faults::FaultRecord& fault)
{
    return faults::Describe(fault.kind).isUnreachable || fault.kind == faults::FaultKind::PAUSE;
}

bool
Slows(const faults::FaultRecord& fault)
{
    return fault.kind == faults::FaultKind::DEGRADE ||
           faults::TruthOf(fault).failureClass == "slow";
}

/** @return whether a suspicion of a pair is rather due to another fault, while that one is felt */
bool
TakesOver(const faults::FaultRecord& other, const faults::FaultRecord& fault, ObserverPair pair)
{
    if (other.span.start <= fault.span.start)
    {
        return false;
    }
    if (Silences(other))
    {
        return Concerns(other, pair) || other.node == pair.first;
    }
    return Concerns(other, pair) && Slows(other) && !Slows(fault) && !Silences(fault);
}

} // namespace

RunSummary::RunSummary(const RunRecord& record,
                       const faults::FaultLog& log,
                       const RunQos& qos,
                       std::vector<std::string> classifiers,
                       uint32_t voters)
    : m_record(record),
      m_log(log),
      m_qos(qos),
      m_classifiers(std::move(classifiers)),
      m_reports(record.classes),
      m_voters(voters)
{
    for (const faults::DownSpan& down : m_log.downs)
    {
        m_downs[down.node].Add(judge::Until(ToNanos(m_qos.GetSpan().end), down.span));
    }
    for (std::size_t place = 0; place < m_log.faults.size(); ++place)
    {
        JudgeFault(place);
    }
    for (const auto& detector : m_qos.GetDetectors())
    {
        m_detectors[detector] = JudgeDetector(detector);
    }
}

void
RunSummary::SetModels(std::map<std::string, ModelInUse> models)
{
    m_models = std::move(models);
}

const RunRecord&
RunSummary::GetRecord() const
{
    return m_record;
}

const faults::FaultLog&
RunSummary::GetLog() const
{
    return m_log;
}

const RunQos&
RunSummary::GetQos() const
{
    return m_qos;
}

const std::vector<std::string>&
RunSummary::GetClassifiers() const
{
    return m_classifiers;
}

const std::map<std::string, ModelInUse>&
RunSummary::GetModels() const
{
    return m_models;
}

const RunSetting&
RunSummary::GetSetting() const
{
    return m_setting;
}

const std::vector<FaultOutcome>&
RunSummary::GetFaults() const
{
    return m_faults;
}

const std::vector<FaultOutcome>&
RunSummary::GetPartitions() const
{
    return m_partitions;
}

const std::map<std::string, DetectorOutcome>&
RunSummary::GetDetectors() const
{
    return m_detectors;
}

void
RunSummary::SetIncidents(std::vector<IncidentTable> tables)
{
    m_incidents = std::move(tables);
}

const std::vector<IncidentTable>&
RunSummary::GetIncidents() const
{
    return m_incidents;
}

const IncidentTable*
RunSummary::DiagnosisOf(const std::string& detector) const
{
    const auto table = std::ranges::find_if(m_incidents, [&](const auto& each) {
        return each.detector == detector;
    });
    return table == m_incidents.end() ? nullptr : &*table;
}

void
RunSummary::SetSetting(RunSetting setting)
{
    m_setting = std::move(setting);
    const RunSpan& span = m_qos.GetSpan();
    m_outages = MeasureOutages(m_record, m_log, span, m_setting, m_voters);
    m_clients = MeasureClients(m_record, m_log, span, m_setting);
    m_eachClient = MeasureEachClient(m_record, m_log, span, m_setting);
}

void
RunSummary::SetSafety(SafetyVerdict verdict)
{
    m_safety = std::move(verdict);
}

const SafetyVerdict&
RunSummary::GetSafety() const
{
    return m_safety;
}

const ClusterOutages&
RunSummary::GetOutages() const
{
    return m_outages;
}

const ClusterOutages*
RunSummary::GetOutagesOfLeaders() const
{
    return m_setting.protocol.kind == ProtocolTraits::Kind::LOG ? &m_outages : nullptr;
}

const ClientFigures&
RunSummary::GetClients() const
{
    return m_clients;
}

const std::map<uint32_t, ClientFigures>&
RunSummary::GetEachClient() const
{
    return m_eachClient;
}

void
RunSummary::JudgeFault(std::size_t place)
{
    const faults::FaultRecord& fault = m_log.faults[place];
    FaultOutcome outcome;
    outcome.fault = fault;
    outcome.place = place;
    outcome.expectedClass = faults::TruthOf(fault).failureClass;
    for (const ObserverPair& pair : m_qos.GetPairs())
    {
        if (Concerns(fault, pair))
        {
            outcome.pairs.push_back(pair);
        }
    }
    for (const auto& detector : m_qos.GetDetectors())
    {
        outcome.suspected[detector] = Notice(outcome, detector);
        if (fault.span.end && *fault.span.end < ToNanos(m_qos.GetSpan().end))
        {
            outcome.trusted[detector] = NoticeOfEnd(outcome, detector);
        }
    }
    for (const auto& detector : m_classifiers)
    {
        if (!outcome.expectedClass.empty())
        {
            JudgeClass(outcome, detector);
        }
    }
    (fault.ofNetwork ? m_partitions : m_faults).push_back(std::move(outcome));
}

/** @param cutOff after which the observer's mind does not count */
std::optional<Nanos>
RunSummary::TimeToSuspicion(const faults::FaultRecord& fault,
                            ObserverPair pair,
                            const std::vector<SuspicionChange>& mind,
                            Nanos cutOff) const
{
    const auto start = fault.span.start;
    const auto end = std::min(fault.span.end.value_or(cutOff) - fault.endLag, cutOff);
    if (end < start)
    {
        return std::nullopt;
    }
    const std::vector<SuspicionChange> changes = ChangesDuring(mind, start, end);
    if (faults::Describe(fault.kind).isUnreachable)
    {
        const auto qos = detection::MeasureQos(changes, {{start, end}}, Nanos(0), end);
        return qos.detectionTimes.empty() ? std::nullopt : qos.detectionTimes.front();
    }
    const Nanos grace = ToNanos(m_qos.GetSpan().grace);
    const auto isDueToAnother = [&](Nanos time) {
        return std::ranges::any_of(m_log.faults, [&](const auto& other) {
            return other.span.start <= time && time <= other.span.end.value_or(time) + grace &&
                   TakesOver(other, fault, pair);
        });
    };
    const auto first = std::ranges::find_if(changes, [&](const SuspicionChange& change) {
        return change.suspected && change.time >= start && !isDueToAnother(change.time);
    });
    return first == changes.end() ? std::nullopt : std::make_optional(first->time - start);
}

/** @return when the observer is next down, which may be at once, or else the end of the run */
Nanos
RunSummary::RunsUntil(uint32_t observer, Nanos from) const
{
    const Nanos end = ToNanos(m_qos.GetSpan().end);
    const auto downs = m_downs.find(observer);
    if (downs == m_downs.end())
    {
        return end;
    }
    const std::vector<judge::TimeSpan>& spans = downs->second.Spans();
    const auto next =
        std::ranges::partition_point(spans, [from](const auto& span) { return span.end <= from; });
    return next == spans.end() ? end : std::max(next->start, from);
}

/** Leaves out the observers that had nothing to notice, or no time for it. */
FaultNotice
RunSummary::Notice(const FaultOutcome& outcome, const std::string& detector) const
{
    const faults::FaultRecord& fault = outcome.fault;
    const Nanos start = fault.span.start;
    std::vector<Time> times;
    std::size_t observers = 0;
    for (const auto& pair : outcome.pairs)
    {
        const auto& mind = m_record.MindOf(detector, pair);
        const Nanos cutOff = RunsUntil(pair.first, start);
        const Nanos end = std::min(fault.span.end.value_or(cutOff), cutOff);
        if (cutOff <= start || SuspectsThroughout(mind, start, std::max(end - fault.endLag, start)))
        {
            continue;
        }
        const auto time = TimeToSuspicion(fault, pair, mind, cutOff);
        if (time)
        {
            times.push_back(ToTime(*time));
        }
        observers += time || !judge::IsCutShort(fault, start, cutOff) ? 1 : 0;
    }
    return Summarise(std::move(times), observers);
}

/** @return when the pair is next kept from seeing each other, `from` where it is so then */
Nanos
RunSummary::UndisturbedUntil(ObserverPair pair, Nanos from) const
{
    const auto& excused = m_qos.ExcusedOf(pair);
    const auto next = std::ranges::partition_point(excused, [from](const auto& time) {
        return time.end && *time.end <= from;
    });
    const Nanos end = ToNanos(m_qos.GetSpan().end);
    return next == excused.end() ? end : std::clamp(next->start, from, end);
}

FaultNotice
RunSummary::NoticeOfEnd(const FaultOutcome& outcome, const std::string& detector) const
{
    const auto end = *outcome.fault.span.end;
    std::vector<Time> times;
    std::size_t observers = 0;
    for (const auto& pair : outcome.pairs)
    {
        const auto& mind = m_record.MindOf(detector, pair);
        const auto until = UndisturbedUntil(pair, end);
        if (until <= end ||
            !TimeToSuspicion(outcome.fault, pair, mind, ToNanos(m_qos.GetSpan().end)))
        {
            continue; // something else is wrong still, or nothing was ever noticed
        }
        ++observers;
        if (const auto time = detection::TimeToTrust(mind, end, until))
        {
            times.push_back(ToTime(*time));
        }
    }
    return Summarise(std::move(times), observers);
}

void
RunSummary::JudgeClass(FaultOutcome& outcome, const std::string& detector) const
{
    const auto& span = outcome.fault.span;
    const Time start = ToTime(span.start);
    const Time end =
        span.end ? std::min(ToTime(*span.end), m_qos.GetSpan().end) : m_qos.GetSpan().end;
    const auto isNewAndRight = [&](const ClassReports::Report& report) {
        return report.start >= start &&
               detection::FailureClassName(report.failureClass) == outcome.expectedClass;
    };
    std::vector<Time> times;
    for (const ObserverPair& pair : outcome.pairs)
    {
        const auto reports = m_reports.During(detector, pair, start, end);
        const auto first = std::ranges::find_if(reports, isNewAndRight);
        if (first != reports.end())
        {
            times.push_back(first->start - start);
        }
    }
    outcome.named[detector] = Summarise(std::move(times), outcome.pairs.size());
    // Until shortly before its crash, a server that runs out of a resource is only slow.
    const Time from = outcome.expectedClass == "pre-failure"
                          ? Max(start, end - ToTime(faults::LabelOptions().horizon))
                          : start;
    outcome.reported[detector] =
        detection::FailureClassName(m_reports.Longest(detector, outcome.pairs, from, end));
}

/** @return the mistakes that began while a fault made the target or its path slow or byzantine */
std::size_t
RunSummary::CountMistakesOfImpaired(const std::string& detector) const
{
    std::set<const detection::Mistake*> found; // faults may overlap
    for (const FaultOutcome& outcome : m_faults)
    {
        const std::string& state = outcome.expectedClass;
        if (state != "slow" && state != "pre-failure" && state != "byzantine")
        {
            continue;
        }
        faults::Span span = outcome.fault.span;
        if (span.end)
        {
            *span.end += ToNanos(m_qos.GetSpan().grace);
        }
        const auto isEarlier = [&span](const auto& mistake) { return mistake.start < span.start; };
        for (const ObserverPair& pair : outcome.pairs)
        {
            const auto& mistakes = m_qos.Of(detector, pair).mistakes;
            for (auto at = std::ranges::partition_point(mistakes, isEarlier);
                 at != mistakes.end() && span.Contains(at->start);
                 ++at)
            {
                found.insert(&*at);
            }
        }
    }
    return found.size();
}

DetectorOutcome
RunSummary::JudgeDetector(const std::string& detector) const
{
    constexpr double NANOS_PER_HOUR = 3600e9;
    DetectorOutcome outcome;
    for (const ObserverPair& pair : m_qos.GetPairs())
    {
        const detection::QosReport& qos = m_qos.Of(detector, pair);
        outcome.pairHours += static_cast<double>(qos.healthyTime.count()) / NANOS_PER_HOUR;
        outcome.wrongHours += static_cast<double>(qos.wrongTime.count()) / NANOS_PER_HOUR;
        outcome.mistakes += qos.mistakes.size();
    }
    outcome.mistakesOfImpaired = CountMistakesOfImpaired(detector);
    std::vector<Time> times;
    for (const std::vector<FaultOutcome>* outcomes : {&m_faults, &m_partitions})
    {
        for (const FaultOutcome& each : *outcomes)
        {
            const FaultNotice& notice = each.suspected.at(detector);
            if (faults::Describe(each.fault.kind).isUnreachable && notice.observers > 0)
            {
                ++outcome.outages;
                if (notice.median)
                {
                    times.push_back(*notice.median);
                }
            }
        }
    }
    for (const FaultOutcome& each : m_faults)
    {
        if (const auto reported = each.reported.find(detector); reported != each.reported.end())
        {
            ++outcome.classifiable;
            outcome.classesRight += reported->second == each.expectedClass ? 1 : 0;
        }
    }
    outcome.detected = times.size();
    outcome.medianDetection = Summarise(std::move(times), outcome.outages).median;
    return outcome;
}

} // namespace ns3
