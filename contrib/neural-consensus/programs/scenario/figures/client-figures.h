// SPDX-License-Identifier: MIT
#ifndef CLIENT_FIGURES_H
#define CLIENT_FIGURES_H

#include "programs/files/latency-record.h"
#include "programs/files/run-record.h"
#include "run-qos.h"
#include "run-setting.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

namespace ns3
{

/** How clients fared (doc/results/method.md). Only the counts include the start-up. */
struct ClientFigures
{
    uint64_t operations{0};
    uint64_t answered{0};
    uint64_t underWay{0};               //!< when the run ended, or their client stopped
    std::optional<double> availability; //!< share of the requests that ended which were answered
    std::optional<double> lostShare;    //!< of the time, by requests that wait over the limit
    LatencyRecord latencies;            //!< of one without an answer, for how long it waited
};

/** Hears of a request that the latencies count, and whether it failed or waited over the limit. */
using WaitListener = std::function<void(Nanos call, Nanos waited, bool isLate)>;

/** A request that is cut off under way before the latency limit is left out. */
ClientFigures MeasureClients(const RunRecord& record,
                             const faults::FaultLog& log,
                             const RunSpan& span,
                             const RunSetting& setting,
                             const WaitListener& listener = {});

/** @return the same for each client that has made a request, by its host's id */
std::map<uint32_t, ClientFigures> MeasureEachClient(const RunRecord& record,
                                                    const faults::FaultLog& log,
                                                    const RunSpan& span,
                                                    const RunSetting& setting);

} // namespace ns3

#endif /* CLIENT_FIGURES_H */
