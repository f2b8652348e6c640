// SPDX-License-Identifier: MIT
#ifndef NATURAL_SILENCES_H
#define NATURAL_SILENCES_H

#include "programs/truth/fault-history.h"
#include "programs/truth/truth-table.h"
#include "time-set.h"

#include <map>
#include <vector>

namespace ns3::judge
{

using neural::Path;

/** The outages and pauses that no fault has caused. */
struct NaturalSilences
{
    std::map<Path, TimeSet> outages;
    std::map<uint32_t, TimeSet> pauses; //!< by server
    //! Gaps in the heartbeats that are too short for an outage, whatever their cause
    std::map<Path, TimeSet> briefGaps{};
};

/** @return from which length a silence counts: a second, and five heartbeat periods */
Nanos ShortestSilence(Nanos period);

/** @return a span of the log, which ends with the run at the latest */
TimeSpan Until(Nanos end, const faults::Span& span);

/**
 * @param gaps in which no heartbeat and no reply arrived, whatever the cause
 * @param stalls of healthy hosts
 * @param log of the faults
 * @param cluster with its heartbeat period and latency
 * @param end of the run
 */
NaturalSilences FindNaturalSilences(const std::map<Path, TimeSet>& gaps,
                                    const std::vector<faults::PauseSpan>& stalls,
                                    const faults::FaultLog& log,
                                    const faults::LabelOptions& cluster,
                                    Nanos end);

/** @return the columns with `natural_silence` behind them; the silences have to outlive them */
faults::TruthColumns WithSilenceColumn(const faults::TruthColumns& columns,
                                       const NaturalSilences& silences);

} // namespace ns3::judge

#endif /* NATURAL_SILENCES_H */
