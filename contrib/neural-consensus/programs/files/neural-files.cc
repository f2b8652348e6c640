// SPDX-License-Identifier: MIT
#include "neural-files.h"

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
        std::ranges::replace(name, '-', '_');
        header += ",p_" + name;
    }
    return header + ",detector,tick_class,cause,reason,proven_liar";
}

} // namespace

NeuralFiles::NeuralFiles(const ChosenFiles& files)
    : m_verdictFile(files.Open("verdicts.csv", VerdictHeader())),
      m_observationFile(files.Open("observations.csv", ObservationHeader(files.profile))),
      m_measurements(files),
      m_columns(neural::FeatureNames(files.profile).size())
{
}

void
NeuralFiles::Watch(Ptr<NeuralObserver> observer)
{
    m_measurements.Watch(observer);
    if (m_observationFile)
    {
        observer->TraceConnectWithoutContext("Observation",
                                             MakeCallback(&NeuralFiles::OnObservation, this));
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
    for (std::size_t i = 0; i < m_columns; ++i) // a later detector may extend the row
    {
        if (!m_row.empty())
        {
            m_row += ',';
        }
        m_row += FormatFileNumber(row[i]);
    }
    m_observationFile->Add(time, observer, target, m_row);
}

void
NeuralFiles::Commit()
{
    m_measurements.Commit();
    for (auto* file : {&m_verdictFile, &m_observationFile})
    {
        if (*file)
        {
            (*file)->Commit();
        }
    }
}

} // namespace ns3
