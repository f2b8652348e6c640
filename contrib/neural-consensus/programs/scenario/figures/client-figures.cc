// SPDX-License-Identifier: MIT
#include "client-figures.h"

#include "cluster-outages.h"
#include "model/environment/host/nanos.h"

#include <algorithm>

namespace ns3
{

namespace
{

std::optional<double>
Share(uint64_t part, uint64_t whole)
{
    return whole == 0 ? std::nullopt
                      : std::optional(static_cast<double>(part) / static_cast<double>(whole));
}

/** @return when the first answer came, before which clients look for a leader and a session */
std::optional<Time>
FirstAnswer(const RunRecord& record)
{
    std::optional<Time> first;
    record.requests.ForEach([&first](const RequestRecord& request) {
        if (request.isAnswered && !first)
        {
            first = ToTime(request.call + request.waited);
        }
    });
    return first;
}

} // namespace

ClientFigures
MeasureClients(const RunRecord& record,
               const faults::FaultLog& log,
               const RunSpan& span,
               const RunSetting& setting,
               const WaitListener& listener)
{
    const faults::Nanos from = ToNanos(EndOfStartUp(FirstAnswer(record), log, span, setting));
    const faults::Nanos end = ToNanos(span.end);
    const faults::Nanos longest = ToNanos(setting.latencyLimit);
    ClientFigures figures;
    uint64_t answered = 0;
    uint64_t givenUp = 0;
    uint64_t lost = 0; // by weight
    uint64_t all = 0;
    record.requests.ForEach([&](const RequestRecord& request) {
        if (request.call < ToNanos(span.begin) || request.call > end)
        {
            return;
        }
        ++figures.operations;
        figures.answered += request.isAnswered ? 1 : 0;
        const bool isOpen =
            !request.isAnswered && (request.isCutOff || request.call + request.waited >= end);
        figures.underWay += isOpen ? 1 : 0;
        const faults::Nanos waited =
            isOpen ? std::min(request.waited, end - request.call) : request.waited;
        if (request.call < from || (isOpen && waited <= longest))
        {
            return;
        }
        figures.latencies.Add(ToTime(waited));
        answered += request.isAnswered ? 1 : 0;
        givenUp += request.isAnswered || isOpen ? 0 : 1;
        // Requests at random moments are a sample of the time. In a closed loop, a client that
        // waits sends nothing, so its time counts.
        const uint64_t weight = setting.thinkTime ? waited.count() : 1;
        const bool isLate = !request.isAnswered || waited > longest;
        lost += isLate ? weight : 0;
        all += weight + ToNanos(setting.thinkTime.value_or(Time(0))).count();
        if (listener)
        {
            listener(request.call, waited, isLate);
        }
    });
    figures.availability = Share(answered, answered + givenUp);
    figures.lostShare = Share(lost, all);
    return figures;
}

} // namespace ns3
