// SPDX-License-Identifier: MIT
#include "model/forecast/forecast-detector.h"
#include "model/neural/forecast-factory.h"
#include "neural-suspicion-rule.h"

#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"

#include <algorithm>
#include <sstream>

namespace ns3
{

namespace
{

std::string
ToText(double number)
{
    std::ostringstream text;
    text.precision(17);
    text << number;
    return text.str();
}

/** @return how many of those who watch a peer have to doubt it: most, so that no liar decides */
std::size_t
QuorumOf(std::size_t watchers)
{
    return std::max<std::size_t>(2, (3 * watchers + 1) / 4);
}

} // namespace

NeuralFailureDetector::ForecastRule::ForecastRule(NeuralFailureDetector& detector,
                                                  const std::string& model)
    : m_detector(detector),
      m_bank(CreateObject<FailureDetectorBank>())
{
    const NeuralObserver& observer = *detector.m_observer;
    // As many servers watch a peer as it watches itself.
    const std::size_t watchers = observer.GetWatched().size();
    if (detector.m_service->GetProfile() != neural::Profile::CORE && watchers > 1)
    {
        m_votes = observer.GetVotes();
    }
    const double mistakes = detector.m_mistakes > 0 ? detector.m_mistakes : neural::USUAL_MISTAKES;
    detection::DetectorSpec spec{"neural", {{"model", model}}};
    spec.parameters["mistakes"] = ToText(m_votes ? mistakes / 2 : mistakes);
    if (!detector.m_hardTimeout.IsZero())
    {
        spec.parameters["timeout"] = ToText(detector.m_hardTimeout.GetSeconds());
    }
    m_bank->Setup(observer.GetObserver(),
                  observer.GetClock(),
                  detector.m_cpu,
                  observer.GetWatched(),
                  detection::Nanos(observer.GetHeartbeatInterval().GetNanoSeconds()));
    m_sources.push_back(AddTo(*m_bank, spec));
    if (m_votes)
    {
        m_votes->SetUp(false); // another detector of the node may have started it
        spec.parameters["gossip"] = std::to_string(QuorumOf(watchers));
        m_sources.push_back(AddTo(*m_votes, spec));
    }
}

NeuralFailureDetector::ForecastRule::~ForecastRule()
{
    m_bank->Dispose();
}

detection::SuspicionSource*
NeuralFailureDetector::ForecastRule::AddTo(FailureDetectorBank& bank,
                                           const detection::DetectorSpec& spec)
{
    const auto shared = std::make_shared<forecast::SharedForecast>();
    shared->record = m_detector.m_paths;
    bank.AddDetector(m_detector.Label(), spec, shared);
    detection::SuspicionSource* source = bank.GetSources().back();
    source->Listen([this](uint32_t target, const detection::Opinion&) { Revise(target); });
    return source;
}

void
NeuralFailureDetector::ForecastRule::SetUp(bool up)
{
    m_bank->SetUp(up);
    if (m_votes)
    {
        m_votes->SetUp(up);
    }
}

void
NeuralFailureDetector::ForecastRule::OnArrival(std::size_t /* index */,
                                               const detection::PeerArrival& arrival)
{
    m_bank->OnArrival(arrival);
    if (arrival.kind == detection::PeerArrival::Kind::HEARTBEAT)
    {
        m_detector.m_deadlineTrace(arrival.peer, m_bank->DeadlineReason(arrival.peer));
    }
}

void
NeuralFailureDetector::ForecastRule::Revise(uint32_t host)
{
    const bool suspected = std::any_of(m_sources.begin(), m_sources.end(), [host](auto* source) {
        return source->OpinionOf(host).suspected;
    });
    const detection::Opinion own = m_sources.front()->OpinionOf(host);
    Target& target = m_detector.m_targets[m_detector.IndexOf(host)];
    if (suspected)
    {
        m_detector.Suspect(target,
                           own.suspected ? m_bank->DeadlineReason(host)
                                         : detection::Reason::OTHER_OBSERVERS,
                           1);
    }
    else
    {
        m_detector.Trust(target, std::min(own.level, 1.0));
    }
}

} // namespace ns3
