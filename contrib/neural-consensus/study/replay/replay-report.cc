#include "replay-report.h"

#include "study/files/atomic-file.h"
#include "study/files/qos-file.h"
#include "study/files/row-writer.h"
#include "study/options/pass-progress.h"

#include <algorithm>
#include <cstdio>
#include <memory>

namespace ns3
{

using detection::QosStatistics;

namespace
{

/** levels.csv or suspicions.csv, as it grows: what detectors thought. */
class OpinionsFile
{
  public:
    OpinionsFile(const std::string& path, const std::vector<detection::DetectorSpec>& detectors)
        : m_file(path)
    {
        m_file.Stream() << "time_s,observer,target,detector,parameters,level,suspected\n";
        for (const auto& spec : detectors)
        {
            m_names.push_back(',' + spec.name + ',' + FormatFileText(ToText(spec.parameters)) +
                              ',');
        }
    }

    void Add(detection::Nanos time,
             const RecordingReplay::Pair& pair,
             std::size_t detector,
             const RecordingReplay::Opinion& opinion)
    {
        m_file.Stream() << FormatFileTime(NanoSeconds(time.count())) << ','
                        << ServerField(pair.observer) << ',' << ServerField(pair.target)
                        << m_names[detector] << FormatFileNumber(opinion.level) << ','
                        << (opinion.suspected ? 1 : 0) << '\n';
    }

    void Commit()
    {
        m_file.Commit();
    }

  private:
    AtomicFile m_file;
    std::vector<std::string> m_names; //!< detector and parameters, between commas
};

void
AddRows(QosFile& file,
        const RecordingReplay& replay,
        const std::vector<detection::DetectorSpec>& detectors)
{
    for (const auto& pair : replay.Pairs())
    {
        for (std::size_t i = 0; i < detectors.size(); ++i)
        {
            file.Add({pair.observer, pair.target, detectors[i], pair.replay->Heartbeats()},
                     replay.Qos(pair, i));
        }
    }
}

/** A number of four digits, or a dash. */
std::string
Short(std::optional<double> number)
{
    char text[32];
    std::snprintf(text, sizeof(text), "%.4g", number.value_or(0));
    return number ? text : "-";
}

std::string
Fixed(std::optional<double> number, int decimals)
{
    char text[64];
    std::snprintf(text, sizeof(text), "%.*f", decimals, number.value_or(0));
    return number ? text : "-";
}

std::vector<std::string>
TableRow(const detection::DetectorSpec& spec, const QosStatistics& qos)
{
    const auto bound = qos.MistakesPerHourBound();
    return {spec.name,
            ToText(spec.parameters),
            Short(qos.Hours()),
            std::to_string(qos.mistakes.Count()),
            bound ? "<" + Short(bound) : Short(qos.MistakesPerHour()),
            Short(qos.recurrences.MeanSeconds()),
            Short(qos.mistakes.MeanSeconds()),
            Fixed(qos.QueryAccuracy(), 7),
            Fixed(qos.detections.MeanSeconds(), 4),
            Fixed(qos.detections.QuantileSeconds(0.5), 4),
            Fixed(qos.detections.QuantileSeconds(0.99), 4),
            Fixed(qos.detections.MaxSeconds(), 4)};
}

void
PrintTable(const std::vector<std::vector<std::string>>& rows, std::ostream& out)
{
    std::vector<std::size_t> widths(rows.front().size(), 0);
    for (const auto& row : rows)
    {
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    for (const auto& row : rows)
    {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            // Names on the left, numbers on the right.
            const std::string blank(widths[i] - row[i].size(), ' ');
            line += (i == 0 ? "" : "  ") + (i < 2 ? row[i] + blank : blank + row[i]);
        }
        out << line << '\n';
    }
}

void
PrintQos(const RecordingReplay& replay,
         const HeartbeatSurvey& survey,
         const std::vector<detection::DetectorSpec>& detectors,
         std::ostream& out)
{
    out << survey.heartbeats << (survey.heartbeats == 1 ? " heartbeat" : " heartbeats") << " of "
        << replay.Pairs().size() << (replay.Pairs().size() == 1 ? " pair" : " pairs")
        << "; times in s, mistakes per hour of a pair (< is 3/H where none was seen)\n\n";
    std::vector<std::vector<std::string>> rows{{"detector",
                                                "parameters",
                                                "hours",
                                                "mistakes",
                                                "per hour",
                                                "T_MR",
                                                "T_M",
                                                "P_A",
                                                "T_D mean",
                                                "p50",
                                                "p99",
                                                "max"}};
    for (std::size_t i = 0; i < detectors.size(); ++i)
    {
        QosStatistics pooled;
        for (const auto& pair : replay.Pairs())
        {
            pooled.Merge(replay.Qos(pair, i));
        }
        rows.push_back(TableRow(detectors[i], pooled));
    }
    PrintTable(rows, out);
    out << "\nT_MR: time between mistakes; T_M: length of one; P_A: share of the time without one\n"
           "T_D: time to notice a crash, with its median, 99th percentile and maximum\n";
}

} // namespace

void
ReplayDetectors(const ReplayOptions& options, std::ostream& out)
{
    const auto& detectors = options.setup.detectors;
    const HeartbeatSurvey survey =
        SurveyHeartbeats(options.trace, WatchPass(options.quiet, "read"));
    std::unique_ptr<QosFile> qosFile;
    std::unique_ptr<OpinionsFile> levelsFile;
    std::unique_ptr<OpinionsFile> suspicionsFile;
    if (!options.qos.empty())
    {
        qosFile = std::make_unique<QosFile>(options.qos);
    }
    RecordingReplay replay(options.trace, survey, options.setup);
    if (!options.levels.empty())
    {
        levelsFile = std::make_unique<OpinionsFile>(options.levels, detectors);
        replay.OnLook([&](detection::Nanos time) {
            for (const auto& pair : replay.Pairs())
            {
                for (std::size_t i = 0; i < detectors.size(); ++i)
                {
                    levelsFile->Add(time, pair, i, replay.Look(pair, i, time));
                }
            }
        });
    }
    if (!options.suspicions.empty())
    {
        suspicionsFile = std::make_unique<OpinionsFile>(options.suspicions, detectors);
        replay.OnSuspicion([&](const auto& pair, auto i, auto time, bool suspected, double level) {
            suspicionsFile->Add(time, pair, i, {level, suspected});
        });
    }
    replay.Run(WatchPass(options.quiet, "replayed"));
    if (qosFile)
    {
        AddRows(*qosFile, replay, detectors);
        qosFile->Commit();
    }
    for (OpinionsFile* file : {levelsFile.get(), suspicionsFile.get()})
    {
        if (file)
        {
            file->Commit();
        }
    }
    if (!options.quiet)
    {
        PrintQos(replay, survey, detectors, out);
    }
}

} // namespace ns3
