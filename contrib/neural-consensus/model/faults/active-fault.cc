#include "active-fault.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ns3::faults
{

ActiveFault::ActiveFault(const FaultScene& scene)
    : m_scene(scene)
{
}

void
ActiveFault::OnCrash(uint32_t /* node */)
{
}

const FaultParameters&
ActiveFault::Parameters() const
{
    return m_scene.spec.parameters;
}

FaultHost&
ActiveFault::Host() const
{
    return m_scene.site.Host(m_scene.node);
}

SymptomSpan&
ActiveFault::OpenSymptom(const char* subtype, Time delay, double loss)
{
    SymptomSpan symptom;
    symptom.span.start = FaultSite::Now();
    symptom.node = m_scene.node;
    symptom.peers = Parameters().to;
    symptom.subtype = subtype;
    symptom.delay = ToNanos(delay);
    symptom.loss = loss;
    symptom.ramp = Parameters().ramp;
    auto& symptoms = m_scene.site.Log().symptoms;
    m_symptoms.push_back(symptoms.size());
    symptoms.push_back(symptom);
    return symptoms.back();
}

void
ActiveFault::OpenSymptomsOfLinks(const char* subtype, Time delay, double loss)
{
    for (const Cut& way : Parameters().cuts)
    {
        SymptomSpan& symptom = OpenSymptom(subtype, delay, loss);
        symptom.node = way.from;
        symptom.peers = {way.to};
        symptom.link = true;
    }
}

void
ActiveFault::ImpairLinks(const NetemParameters& netem) const
{
    std::map<uint32_t, std::vector<uint32_t>> receivers; // by sender
    for (const Cut& way : Parameters().cuts)
    {
        receivers[way.from].push_back(way.to);
    }
    for (const auto& [sender, own] : receivers)
    {
        m_scene.site.Host(sender).Impair(m_scene.key, own, netem);
    }
}

void
ActiveFault::CloseSymptoms()
{
    for (const std::size_t symptom : m_symptoms)
    {
        m_scene.site.Log().symptoms[symptom].span.end = FaultSite::Now();
    }
    m_symptoms.clear();
}

Time
ActiveFault::DrawSpan(Nanos mean) const
{
    const double draw = -std::log1p(-m_scene.random->GetValue(0, 1));
    return NanoSeconds(
        std::max<int64_t>(1, std::llround(draw * static_cast<double>(mean.count()))));
}

} // namespace ns3::faults
