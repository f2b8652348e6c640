#include "replay-report.h"

#include "deadlines-file.h"
#include "equal-rates.h"
#include "forecast-inputs.h"
#include "model/detector/neural/decider.h"
#include "programs/files/atomic-file.h"
#include "programs/files/qos-file.h"
#include "programs/files/row-writer.h"
#include "programs/options/pass-progress.h"
#include "replay-tables.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <optional>
#include <set>
#include <utility>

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
            m_names.push_back(',' + spec.name + ',' + FormatFileText(KeysText(spec)) + ',');
        }
    }

    void Add(Nanos time,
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

/** @return how each detector did over all pairs */
std::vector<QosStatistics>
Pool(const RecordingReplay& replay, std::size_t detectors)
{
    std::vector<QosStatistics> pooled(detectors);
    for (const auto& pair : replay.Pairs())
    {
        for (std::size_t i = 0; i < detectors; ++i)
        {
            pooled[i].Merge(replay.Qos(pair, i));
        }
    }
    return pooled;
}

/** Whoever names a model of their own would take the results for those of its classifier. */
void
WarnOfBorrowedForecasts(const std::vector<detection::DetectorSpec>& detectors)
{
    std::set<std::string> seen{""};
    for (const auto& spec : detectors)
    {
        const std::string file = ForecastFileOf(spec);
        if (seen.insert(file).second && neural::BorrowsForecast(file))
        {
            std::cerr << "replay-detectors: a replay evaluates only the forecast of " << file
                      << ", which is a pretrained one; train-forecast trains another" << std::endl;
        }
    }
}

/** Replays the recording and writes the files that were asked for. @return as Pool() */
std::vector<QosStatistics>
ReplayIntoFiles(const ReplayOptions& options, const HeartbeatSurvey& survey, ReplaySetup setup)
{
    const std::vector<detection::DetectorSpec> detectors = setup.detectors;
    std::unique_ptr<ForecastInputsFile> inputsFile;
    if (!options.inputs.empty())
    {
        inputsFile = std::make_unique<ForecastInputsFile>(options.inputs, survey.hasPairs);
        setup.listener = [&](const HeartbeatSurvey::Pair& pair) {
            return inputsFile->Listen(pair);
        };
    }
    std::unique_ptr<QosFile> qosFile;
    std::unique_ptr<OpinionsFile> levelsFile;
    std::unique_ptr<OpinionsFile> suspicionsFile;
    if (!options.qos.empty())
    {
        qosFile = std::make_unique<QosFile>(options.qos);
    }
    RecordingReplay replay(survey, std::move(setup));
    if (!options.levels.empty())
    {
        levelsFile = std::make_unique<OpinionsFile>(options.levels, detectors);
        replay.OnLook([&](Nanos time) {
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
    if (inputsFile)
    {
        inputsFile->Commit();
    }
    return Pool(replay, detectors.size());
}

std::vector<AtRate>
Compare(const ReplayOptions& options, const HeartbeatSurvey& survey, const ReplaySetup& setup)
{
    Nanos period = survey.pairs.empty() ? detection::DEFAULT_HEARTBEAT_PERIOD : Nanos::max();
    for (const HeartbeatSurvey::Pair& pair : survey.pairs)
    {
        period = std::min(period, pair.period);
    }
    int round = 0;
    return CompareAtEqualRates(
        setup.detectors,
        options.equalRates,
        period,
        [&](const auto& settings) {
            ReplaySetup trial = setup;
            trial.detectors = settings;
            trial.at.clear();
            RecordingReplay replay(survey, std::move(trial));
            replay.Run(WatchPass(options.quiet, "tuned in round " + std::to_string(++round)));
            return Pool(replay, settings.size());
        });
}

/** @return the settings that were found, each once */
std::vector<detection::DetectorSpec>
SettingsOf(const std::vector<AtRate>& found)
{
    std::vector<detection::DetectorSpec> settings;
    std::set<std::pair<std::string, detection::DetectorParameters>> known;
    for (const AtRate& each : found)
    {
        if (each.best && known.emplace(each.best->spec.name, each.best->spec.parameters).second)
        {
            settings.push_back(each.best->spec);
        }
    }
    return settings;
}

} // namespace

void
ReplayDetectors(const ReplayOptions& options, std::ostream& out)
{
    WarnOfBorrowedForecasts(options.setup.detectors);
    const HeartbeatSurvey survey =
        SurveyHeartbeats(options.trace, WatchPass(options.quiet, "read"));
    if (!options.heartbeats.empty())
    {
        WriteHeartbeats(survey, options.heartbeats);
    }
    if (!options.Replays())
    {
        return;
    }
    ReplaySetup setup = options.setup;
    std::optional<DeadlinesFile> deadlines;
    if (!options.deadlines.empty())
    {
        deadlines.emplace(options.deadlines, survey.hasPairs).Complete(setup.detectors);
        setup.ofPair = [&](const detection::DetectorSpec& spec, const HeartbeatSurvey::Pair& pair) {
            return spec.name == DeadlinesFile::DETECTOR ? deadlines->Make(spec, pair) : nullptr;
        };
    }
    std::vector<AtRate> atRates;
    if (!options.equalRates.empty())
    {
        atRates = Compare(options, survey, setup);
        const bool hasFiles = !(options.qos + options.levels + options.suspicions).empty();
        setup.detectors = SettingsOf(hasFiles ? atRates : std::vector<AtRate>());
    }
    const std::vector<QosStatistics> pooled = ReplayIntoFiles(options, survey, setup);
    if (options.quiet)
    {
        return;
    }
    if (!atRates.empty())
    {
        PrintEqualRates(survey, atRates, out);
    }
    else if (!pooled.empty())
    {
        std::vector<TriedSetting> settings;
        settings.reserve(pooled.size());
        for (std::size_t i = 0; i < pooled.size(); ++i)
        {
            settings.push_back({setup.detectors[i], pooled[i]});
        }
        PrintQos(survey, settings, out);
    }
}

} // namespace ns3
