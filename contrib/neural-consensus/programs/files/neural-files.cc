// SPDX-License-Identifier: MIT
#include "neural-files.h"

#include "model/detector/features/silence-watch.h"
#include "model/detector/features/symptom-label.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

std::string
ObservationHeader(neural::Profile profile)
{
    std::string header = "time_s,observer,target";
    for (const auto& name : neural::FeatureNames(profile))
    {
        header += "," + name;
    }
    return header;
}

std::string
VerdictHeader()
{
    std::string header = "time_s,observer,target,class,confidence,anomaly";
    for (std::string name : neural::FailureClassNames())
    {
        std::replace(name.begin(), name.end(), '-', '_');
        header += ",p_" + name;
    }
    return header + ",detector,tick_class,cause,reason,proven_liar";
}

std::string
SilenceHeader()
{
    std::string header = "time_s,observer,target,hearing,seconds,stands_for";
    for (std::size_t i = 1; i <= std::tuple_size_v<neural::SilenceScales>; ++i)
    {
        header += ",scale_" + std::to_string(i);
    }
    return header;
}

} // namespace

NeuralFiles::NeuralFiles(const ChosenFiles& files)
    : m_verdictFile(files.Open("verdicts.csv", VerdictHeader())),
      m_observationFile(files.Open("observations.csv", ObservationHeader(files.profile))),
      m_symptomFile(files.Open("labels-symptom.csv", "time_s,observer,target,label")),
      m_silenceFile(files.Open("silences.csv", SilenceHeader()))
{
}

void
NeuralFiles::Watch(Ptr<NeuralObserver> observer)
{
    if (m_observationFile)
    {
        observer->TraceConnectWithoutContext("Observation",
                                             MakeCallback(&NeuralFiles::OnObservation, this));
    }
    if (m_silenceFile)
    {
        observer->TraceConnectWithoutContext("Silence",
                                             MakeCallback(&NeuralFiles::OnSilence, this));
    }
}

void
NeuralFiles::AddVerdict(const std::string& detector, const NeuralVerdict& verdict)
{
    if (!m_verdictFile)
    {
        return;
    }
    m_row = detection::FailureClassName(verdict.failureClass);
    m_row += ',';
    m_row += FormatFileNumber(static_cast<float>(verdict.confidence));
    m_row += ',';
    m_row += FormatFileNumber(verdict.scores.anomaly);
    for (const float probability : verdict.scores.probability)
    {
        m_row += ',';
        m_row += FormatFileNumber(probability);
    }
    m_row += ',';
    m_row += FormatFileText(detector);
    m_row += ',';
    m_row += detection::FailureClassName(verdict.tickClass);
    m_row += ',';
    m_row += neural::FailureCauseName(verdict.cause);
    m_row += ',';
    m_row += neural::ReportReasonName(verdict.reason);
    m_row += verdict.isProvenLiar ? ",1" : ",0";
    m_verdictFile->Add(verdict.time, verdict.observer, verdict.target, m_row);
}

void
NeuralFiles::OnObservation(Time time,
                           uint32_t observer,
                           uint32_t target,
                           const std::vector<float>& row)
{
    m_row.clear();
    for (const float feature : row)
    {
        if (!m_row.empty())
        {
            m_row += ',';
        }
        m_row += FormatFileNumber(feature);
    }
    m_observationFile->Add(time, observer, target, m_row);
    if (m_symptomFile)
    {
        neural::FeatureRow core;
        std::copy_n(row.begin(), core.size(), core.begin());
        const auto label = static_cast<std::size_t>(neural::LabelBySymptoms(core));
        m_symptomFile->Add(time, observer, target, neural::FailureClassNames()[label]);
    }
}

void
NeuralFiles::OnSilence(uint32_t observer,
                       uint32_t target,
                       NeuralObserver::SilenceScope scope,
                       const neural::Silence& silence)
{
    // Of the short ones, of which there are most, one in so many is written.
    constexpr uint64_t THINNING = 500;
    constexpr std::size_t EIGHTH = 3; // scale that eight silences exceeded
    const bool isLong = silence.seconds > silence.scales[EIGHTH];
    if (!isLong && ++m_shortSilences % THINNING != 0)
    {
        return;
    }
    m_row = scope == NeuralObserver::SilenceScope::ALONE ? "alone" : "together";
    m_row += ',' + FormatFileNumber(silence.seconds) + ',' + std::to_string(isLong ? 1 : THINNING);
    for (const double scale : silence.scales)
    {
        m_row += ',' + FormatFileNumber(scale);
    }
    m_silenceFile->Add(Simulator::Now(), observer, target, m_row);
}

void
NeuralFiles::Commit()
{
    for (auto* file : {&m_verdictFile, &m_observationFile, &m_symptomFile, &m_silenceFile})
    {
        if (*file)
        {
            (*file)->Commit();
        }
    }
}

} // namespace ns3
