// SPDX-License-Identifier: MIT
// Makes the detector `neural` known, which judges by the forecast of a model file.

#include "forecast-factory.h"

#include "model-file.h"
#include "model/detector/classical/detector-parameter-reader.h"
#include "model/detector/classical/own-detectors.h"
#include "model/detector/forecast/control-forecasts.h"
#include "model/detector/forecast/forecast-detector.h"

#include <cmath>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>

namespace ns3::neural
{

namespace
{

using forecast::ForecastDetector;
using forecast::Forecaster;
using forecast::SuspicionCore;

std::string_view&
BuiltInModel()
{
    static std::string_view bytes;
    return bytes;
}

ForeignForecasts&
Foreign()
{
    static ForeignForecasts load = nullptr;
    return load;
}

StoredModel
Read(const std::string& path)
{
    return path == PRETRAINED_FORECAST && !BuiltInModel().empty()
               ? DecodeModelFile(std::string(BuiltInModel()), path)
               : ReadModelFile(path);
}

/** What the detectors of one observer share. In a recording, each peer has its own period. */
struct LoneObserver
{
    std::shared_ptr<forecast::ObserverRecord> paths{std::make_shared<forecast::ObserverRecord>()};
    std::map<Nanos, std::shared_ptr<SuspicionCore>> cores; //!< by period
};

std::unique_ptr<detection::FailureDetector>
MakeNeural(detection::DetectorParameterReader& keys,
           Nanos period,
           detection::ObserverMemory& memory)
{
    const std::string model = ForecastFileIn(keys);
    SuspicionCore::Config config;
    config.period = period;
    config.falsePositives = keys.PositiveNumber("false-positives", USUAL_MISTAKES);
    const Nanos timeout = keys.Duration("timeout", Nanos(0), false);
    if (timeout > Nanos(0))
    {
        config.timeout = timeout;
    }
    const double cost = keys.PositiveNumber("cost", HUGE_VAL);
    if (cost < HUGE_VAL)
    {
        config.fixedCost = cost;
    }
    if (!memory.kept)
    {
        memory.kept = std::make_shared<LoneObserver>();
    }
    LoneObserver& observer = *std::static_pointer_cast<LoneObserver>(memory.kept);
    std::shared_ptr<SuspicionCore>& core = observer.cores[period];
    if (!core)
    {
        core = std::make_shared<SuspicionCore>(config, ForecasterOf(model), observer.paths);
    }
    return std::make_unique<ForecastDetector>(core);
}

/** Before main(), as ns-3 registers its types. */
[[maybe_unused]] const bool REGISTERED = [] {
    detection::AddOwnDetector("neural", MakeNeural);
    return true;
}();

} // namespace

std::shared_ptr<Forecaster>
ForecasterOf(const std::string& path)
{
    static std::map<std::string, std::weak_ptr<Forecaster>> known;
    std::shared_ptr<Forecaster> forecaster = known[path].lock();
    if (!forecaster)
    {
        forecaster = forecast::MakeControlForecast(path);
    }
    if (!forecaster && Foreign())
    {
        forecaster = Foreign()(path);
    }
    if (!forecaster)
    {
        const StoredModel model = Read(path);
        if (!model.forecast)
        {
            throw std::invalid_argument("model file " + path +
                                        ": has no forecast, expected one of version 5 or later");
        }
        forecaster = std::make_shared<Forecaster>(*model.forecast);
    }
    known[path] = forecaster;
    return forecaster;
}

std::string
ForecastFileIn(detection::DetectorParameterReader& keys)
{
    return keys.Text("forecast", keys.Text("model", PRETRAINED_FORECAST));
}

void
SetForeignForecasts(ForeignForecasts load)
{
    Foreign() = load;
}

void
SetBuiltInModel(std::string_view bytes)
{
    BuiltInModel() = bytes;
}

} // namespace ns3::neural
