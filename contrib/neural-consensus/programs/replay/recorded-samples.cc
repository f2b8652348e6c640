// SPDX-License-Identifier: MIT
#include "recorded-samples.h"

#include "recording-replay.h"

#include <algorithm>
#include <map>
#include <memory>

namespace ns3
{

forecast::ForecastSamples
ReadSamples(const std::string& path,
            std::size_t most,
            uint64_t seed,
            const ReadingProgress& progress)
{
    forecast::ForecastSamples samples(most, seed);
    std::map<uint32_t, std::shared_ptr<forecast::ObserverRecord>> observers;
    ReplaySetup setup;
    setup.listener = [&](const HeartbeatSurvey::Pair& pair) {
        std::shared_ptr<forecast::ObserverRecord>& observer = observers[pair.observer];
        if (!observer)
        {
            observer = std::make_shared<forecast::ObserverRecord>();
        }
        return std::make_unique<forecast::SampleCollector>(
            pair.period,
            observer,
            [&samples](const forecast::PathRecord&) -> forecast::ForecastSamples& {
                return samples;
            });
    };
    RecordingReplay replay(SurveyHeartbeats(path, progress), std::move(setup));
    replay.Run(progress);
    samples.Finish();
    return samples;
}

std::vector<forecast::Observed>
ReadPaths(const std::string& path)
{
    std::vector<forecast::Observed> paths;
    const HeartbeatSurvey survey = SurveyHeartbeats(path, nullptr);
    for (const HeartbeatSurvey::Pair& pair : survey.pairs)
    {
        paths.push_back({pair.period, {}});
    }
    survey.recording->ForEach([&paths](const codec::Recording::Heartbeat& beat) {
        if (beat.arrived)
        {
            paths[beat.pair].heartbeats.push_back(
                {1, beat.sequence, beat.sent, *beat.arrived, HeapOf(beat)});
        }
    });
    for (forecast::Observed& each : paths)
    {
        std::ranges::stable_sort(each.heartbeats,
                                 [](auto& a, auto& b) { return a.arrived < b.arrived; });
    }
    return paths;
}

} // namespace ns3
