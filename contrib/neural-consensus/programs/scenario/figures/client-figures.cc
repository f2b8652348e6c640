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

/** Sums up the requests of one client, or of all. */
class RequestTally
{
  public:
    /** @param from the end of the start-up */
    RequestTally(Nanos from, const RunSpan& span, const RunSetting& setting)
        : m_from(from),
          m_run{ToNanos(span.begin), ToNanos(span.end)},
          m_longest(ToNanos(setting.latencyLimit)),
          m_thinkTime(setting.thinkTime.transform([](Time time) { return ToNanos(time); }))
    {
    }

    void Add(const RequestRecord& request, const WaitListener& listener = {});

    ClientFigures Finish()
    {
        m_figures.availability = Share(m_answered, m_answered + m_givenUp);
        m_figures.lostShare = Share(m_lost, m_all);
        return std::move(m_figures);
    }

  private:
    Nanos m_from;
    neural::TimeSpan m_run;
    Nanos m_longest;
    std::optional<Nanos> m_thinkTime;
    ClientFigures m_figures;
    uint64_t m_answered{0};
    uint64_t m_givenUp{0};
    uint64_t m_lost{0}; //!< by weight
    uint64_t m_all{0};  //!< likewise
};

void
RequestTally::Add(const RequestRecord& request, const WaitListener& listener)
{
    if (request.call < m_run.start || request.call > m_run.end)
    {
        return;
    }
    ++m_figures.operations;
    m_figures.answered += request.isAnswered ? 1 : 0;
    const bool isOpen =
        !request.isAnswered && (request.isCutOff || request.call + request.waited >= m_run.end);
    m_figures.underWay += isOpen ? 1 : 0;
    const Nanos waited =
        isOpen ? std::min(request.waited, m_run.end - request.call) : request.waited;
    if (request.call < m_from || (isOpen && waited <= m_longest))
    {
        return;
    }
    m_figures.latencies.Add(ToTime(waited));
    m_answered += request.isAnswered ? 1 : 0;
    m_givenUp += request.isAnswered || isOpen ? 0 : 1;
    // Requests at random moments are a sample of the time. In a closed loop, a client that waits
    // sends nothing, so its time counts.
    const uint64_t weight = m_thinkTime ? waited.count() : 1;
    const bool isLate = !request.isAnswered || waited > m_longest;
    m_lost += isLate ? weight : 0;
    m_all += weight + m_thinkTime.value_or(Nanos{}).count();
    if (listener)
    {
        listener(request.call, waited, isLate);
    }
}

} // namespace

ClientFigures
MeasureClients(const RunRecord& record,
               const faults::FaultLog& log,
               const RunSpan& span,
               const RunSetting& setting,
               const WaitListener& listener)
{
    const Nanos from = ToNanos(EndOfStartUp(FirstAnswer(record), log, span, setting));
    RequestTally tally(from, span, setting);
    record.requests.ForEach([&](const RequestRecord& request) { tally.Add(request, listener); });
    return tally.Finish();
}

std::map<uint32_t, ClientFigures>
MeasureEachClient(const RunRecord& record,
                  const faults::FaultLog& log,
                  const RunSpan& span,
                  const RunSetting& setting)
{
    const Nanos from = ToNanos(EndOfStartUp(FirstAnswer(record), log, span, setting));
    std::map<uint32_t, RequestTally> tallies;
    record.requests.ForEach([&](const RequestRecord& request) {
        tallies.try_emplace(request.client, from, span, setting).first->second.Add(request);
    });
    std::map<uint32_t, ClientFigures> figures;
    for (auto& [client, tally] : tallies)
    {
        figures[client] = tally.Finish();
    }
    return figures;
}

} // namespace ns3
