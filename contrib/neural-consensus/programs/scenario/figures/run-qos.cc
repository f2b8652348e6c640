#include "run-qos.h"

#include "model/environment/host/nanos.h"
#include "programs/files/qos-file.h"
#include "programs/files/row-writer.h"
#include "programs/truth/excused-times.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace ns3
{

RunQos::RunQos(const RunRecord& record,
               const faults::FaultLog& log,
               std::vector<ObserverPair> pairs,
               std::vector<std::string> detectors,
               const RunSpan& span,
               const std::map<std::string, Time>& graces,
               std::vector<faults::PauseSpan> stalls)
    : m_record(record),
      m_log(log),
      m_pairs(std::move(pairs)),
      m_detectors(std::move(detectors)),
      m_span(span)
{
    stalls.append_range(m_log.pauses);
    for (const ObserverPair& pair : m_pairs)
    {
        const auto& excused = m_excused[pair] =
            faults::ExcusedTimes(m_log, pair.first, pair.second);
        for (const std::string& detector : m_detectors)
        {
            const auto& mind = m_record.MindOf(detector, pair);
            const Time grace =
                m_span.grace + (graces.contains(detector) ? graces.at(detector) : Time(0));
            m_reports[{detector, pair}] = detection::MeasureQos(
                mind,
                faults::WithFrozenSuspicions(excused, stalls, pair.first, mind),
                ToNanos(m_span.begin),
                ToNanos(m_span.end),
                ToNanos(grace));
        }
    }
}

const std::vector<ObserverPair>&
RunQos::GetPairs() const
{
    return m_pairs;
}

const std::vector<std::string>&
RunQos::GetDetectors() const
{
    return m_detectors;
}

const RunSpan&
RunQos::GetSpan() const
{
    return m_span;
}

const detection::QosReport&
RunQos::Of(const std::string& detector, ObserverPair pair) const
{
    return m_reports.at({detector, pair});
}

const std::vector<detection::FaultInterval>&
RunQos::ExcusedOf(ObserverPair pair) const
{
    return m_excused.at(pair);
}

void
RunQos::Write(const std::string& path, const std::vector<DetectorRequest>& detectors) const
{
    QosFile file(path);
    for (const ObserverPair& pair : m_pairs)
    {
        const auto silent = faults::SilentTimes(m_log, pair.first, pair.second);
        const auto sent = m_record.heartbeats.find(pair);
        for (const std::string& detector : m_detectors)
        {
            const auto asked = std::ranges::find_if(detectors, [&](const DetectorRequest& each) {
                return each.label == detector;
            });
            detection::QosReport report = Of(detector, pair);
            report.detectionTimes = detection::MeasureQos(m_record.MindOf(detector, pair),
                                                          silent,
                                                          ToNanos(m_span.begin),
                                                          ToNanos(m_span.end))
                                        .detectionTimes;
            file.Add({pair.first,
                      pair.second,
                      asked->spec,
                      sent == m_record.heartbeats.end() ? 0 : sent->second},
                     report.Statistics());
        }
    }
    file.Commit();
}

void
RunQos::WriteMistakes(const std::string& path) const
{
    struct Row
    {
        Time start;
        ObserverPair pair;
        const std::string* detector;
        Time end;
    };

    std::vector<Row> rows;
    for (const auto& [key, report] : m_reports)
    {
        for (const detection::Mistake& mistake : report.mistakes)
        {
            rows.push_back({ToTime(mistake.start),
                            key.second,
                            &key.first,
                            ToTime(mistake.start + mistake.duration)});
        }
    }
    std::ranges::stable_sort(rows, [](const Row& a, const Row& b) {
        return std::tie(a.start, a.pair) < std::tie(b.start, b.pair);
    });
    AtomicFile file(path);
    file.Stream() << "start_s,end_s,observer,target,detector\n";
    for (const Row& row : rows)
    {
        file.Stream() << FormatFileTime(row.start) << ',' << FormatFileTime(row.end) << ','
                      << row.pair.first << ',' << row.pair.second << ','
                      << FormatFileText(*row.detector) << '\n';
    }
    file.Commit();
}

} // namespace ns3
