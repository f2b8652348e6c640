// SPDX-License-Identifier: MIT
#include "measurement-file.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"

#include <cmath>

namespace ns3
{

namespace
{

std::string
MeasurementHeader()
{
    std::string header = "time_s,observer,target";
    for (const neural::Measurement& measurement : neural::Measurements())
    {
        header += "," + measurement.Column();
    }
    return header;
}

} // namespace

MeasurementFile::MeasurementFile(const ChosenFiles& files)
    : m_file(files.Open("measurements.csv", MeasurementHeader()))
{
}

void
MeasurementFile::Watch(Ptr<NeuralObserver> observer)
{
    using Row = const std::vector<float>&;
    const auto take = [this, own = PeekPointer(observer)](Time time,
                                                          uint32_t /* observer */,
                                                          uint32_t target,
                                                          Row row) {
        Take(*own, time, target, row);
    };
    if (m_file)
    {
        observer->TraceConnectWithoutContext("Observation",
                                             Callback<void, Time, uint32_t, uint32_t, Row>(take));
    }
}

void
MeasurementFile::Take(const NeuralObserver& observer,
                      Time time,
                      uint32_t target,
                      const std::vector<float>& row)
{
    constexpr std::chrono::milliseconds INTERVAL{500};
    const neural::Readings readings = neural::ReadingsOf(row,
                                                         observer.GetVitals(target),
                                                         ToNanos(observer.GetHeartbeatInterval()));
    const auto highest = m_highest.try_emplace({observer.GetObserver(), target}, readings).first;
    highest->second = neural::Highest(highest->second, readings);
    if (ToNanos(time) % INTERVAL >= ToNanos(observer.GetTickInterval()))
    {
        return;
    }
    std::string cells;
    for (const float value : highest->second)
    {
        cells += std::isnan(value) ? "," : value == 0 ? "0," : Format("{:.5g},", value);
    }
    cells.pop_back();
    m_file->Add(time, observer.GetObserver(), target, cells);
    m_highest.erase(highest);
}

void
MeasurementFile::Commit()
{
    if (m_file)
    {
        m_file->Commit();
    }
}

} // namespace ns3
