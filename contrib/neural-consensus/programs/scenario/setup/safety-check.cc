// SPDX-License-Identifier: MIT
#include "safety-check.h"

#include "model/environment/host/nanos.h"
#include "programs/files/row-writer.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <functional>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

/** @return a value with a hash in place of the part that no explanation quotes, to save memory */
std::string
Shortened(const std::string& value)
{
    constexpr std::size_t QUOTED = 64;
    return value.size() <= QUOTED
               ? value
               : value.substr(0, QUOTED) + std::to_string(std::hash<std::string>()(value));
}

} // namespace

void
SafetyCheck::Watch(Ptr<FaultInjector> injector, const ApplicationContainer& clients)
{
    m_injector = injector;
    injector->TraceConnectWithoutContext("FaultStart",
                                         MakeCallback(&SafetyCheck::OnFaultStart, this));
    injector->TraceConnectWithoutContext("FaultEnd", MakeCallback(&SafetyCheck::OnFaultEnd, this));
    for (auto client = clients.Begin(); client != clients.End(); ++client)
    {
        (*client)->TraceConnectWithoutContext("Operation",
                                              MakeCallback(&SafetyCheck::OnOperation, this));
    }
}

void
SafetyCheck::Require()
{
    m_isRequired = true;
}

void
SafetyCheck::Skip(std::string reason)
{
    m_isActive = false;
    m_verdict.whyUnchecked = std::move(reason);
}

bool
SafetyCheck::IsAtRisk() const
{
    const auto isRisky = [](const faults::FaultSpec& fault) {
        return faults::IsByzantine(fault.kind) ||
               static_cast<std::size_t>(fault.kind) >= faults::FAULT_KIND_COUNT;
    };
    const faults::FaultPlan& plan = m_injector->GetPlan();
    return m_isRequired || std::ranges::any_of(plan, isRisky);
}

bool
SafetyCheck::IsActive()
{
    if (!m_isActive)
    {
        m_isActive = IsAtRisk();
    }
    return *m_isActive;
}

void
SafetyCheck::OnFaultStart(const faults::FaultRecord& fault)
{
    m_lies[fault.node] += faults::IsByzantine(fault.kind) ? 1 : 0;
}

void
SafetyCheck::OnFaultEnd(const faults::FaultRecord& fault)
{
    m_lies[fault.node] -= faults::IsByzantine(fault.kind) ? 1 : 0;
}

void
SafetyCheck::OnCommit(uint32_t server,
                      const char* what,
                      uint64_t position,
                      std::string_view content)
{
    if (!IsActive() || m_lies[server] > 0)
    {
        return;
    }
    OnComparison();
    if (const auto other = m_agreement.Add(server, position, content))
    {
        OnDisagreement(server, *other, what, position);
    }
}

void
SafetyCheck::OnComparison()
{
    m_verdict.agreement = m_verdict.agreement.value_or(true);
}

std::string
SafetyCheck::OnDisagreement(uint32_t server, uint32_t other, const char* what, uint64_t position)
{
    std::string text =
        std::string(what) + " " + std::to_string(position) + " of server " +
        std::to_string(server) + " at " + FormatFileTime(Simulator::Now()) + " s differs from " +
        (other == server ? "its own before a restart" : "that of server " + std::to_string(other));
    m_verdict.agreement = false;
    m_verdict.evidence = {Simulator::Now(), text};
    return text;
}

void
SafetyCheck::OnOperation(const ClientOperation& operation)
{
    if (IsActive() && (operation.known || operation.put))
    {
        m_history.push_back(
            {operation.client,
             operation.put,
             operation.key,
             Shortened(operation.value),
             ToNanos(operation.call),
             operation.known ? std::optional(ToNanos(operation.ret)) : std::nullopt});
    }
}

void
SafetyCheck::CheckHistory()
{
    const auto isAnswered = [](const auto& operation) { return operation.ret.has_value(); };
    if (std::ranges::none_of(m_history, isAnswered))
    {
        return;
    }
    std::optional<store::LinearizabilityViolation> violation;
    try
    {
        violation = store::CheckLinearizability(m_history).violation;
    }
    catch (const std::invalid_argument&)
    {
        return; // two clients of one host have written the same value, so reads are ambiguous
    }
    m_verdict.linearizable = !violation;
    if (violation)
    {
        const Time time = ToTime(m_history[violation->operation].ret.value());
        if (!m_verdict.evidence || time < m_verdict.evidence->time)
        {
            m_verdict.evidence = {time, violation->explanation};
        }
    }
}

SafetyVerdict
SafetyCheck::Finish()
{
    CheckHistory();
    m_verdict.isAtRisk = IsAtRisk();
    if (!m_verdict.IsChecked() && m_verdict.whyUnchecked.empty())
    {
        m_verdict.whyUnchecked = !m_verdict.isAtRisk
                                     ? "the run has no byzantine fault and no leases"
                                 : IsActive() ? "nothing was committed or answered"
                                              : "the faults were installed after the first commit";
    }
    return m_verdict;
}

} // namespace ns3
