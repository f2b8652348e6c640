#include "fault-oracle.h"

#include <cstdio>
#include <string_view>
#include <utility>

namespace ns3::faults
{

FaultOracle::FaultOracle(const FaultLabeller& labels)
    : m_labels(labels)
{
}

double
FaultOracle::CrashProbability(Nanos t, uint32_t server, Nanos horizon) const
{
    return m_labels.History().CrashProbability(t, server, horizon);
}

bool
FaultOracle::ShowsDanger(Nanos t, uint32_t observer, uint32_t target) const
{
    const bool shows = m_labels.History().Symptoms().Any(t, [&](const SymptomSpan& symptom) {
        return symptom.cause && symptom.span.Contains(t) &&
               FaultVisibility::Feels(symptom, observer, target) &&
               m_labels.Visibility().IsVisible(t, symptom);
    });
    return shows && CrashProbability(t, target, m_labels.History().Options().horizon) >= 0.5;
}

const char*
FaultOracle::At(Nanos t, uint32_t observer, uint32_t target) const
{
    const FaultLabel truth = m_labels.At(t, observer, target);
    const std::string_view label = truth.label;
    if (label == "partitioned" || label == "crashed")
    {
        // Not `identifiable`: that a cut will be brief is in the future.
        const bool isTold =
            truth.identifiableV2 ||
            (label == "partitioned" && m_labels.History().WentWithOthers(t, observer, target));
        return isTold ? truth.label : "crashed";
    }
    if (label == "byzantine")
    {
        return truth.identifiable ? truth.label : "healthy";
    }
    if (m_labels.History().StandsStill(t, target) && (label == "slow" || label == "pre-failure"))
    {
        return "crashed"; // as silent, and not known to come back
    }
    if (label == "slow" || label == "pre-failure")
    {
        const FaultLabel present = m_labels.SlowAt(t, observer, target);
        return !present.identifiable              ? "healthy"
               : ShowsDanger(t, observer, target) ? "pre-failure"
                                                  : "slow";
    }
    return truth.label;
}

TruthColumns
OracleColumns(const FaultOracle& oracle)
{
    return {"class,p_crash", [&oracle](const LabelKey& key, std::string& line) {
                constexpr Nanos horizon = std::chrono::seconds(5);
                char cell[16] = ",0.000000"; // as in most rows
                if (const double chance = oracle.CrashProbability(key.at, key.target, horizon);
                    chance != 0)
                {
                    std::snprintf(cell, sizeof(cell), ",%.6f", chance);
                }
                line.append(oracle.At(key.at, key.observer, key.target)).append(cell);
            }};
}

void
WriteOracle(std::ostream& out, const FaultOracle& oracle, std::vector<LabelKey> rows)
{
    TruthTable(out, OracleColumns(oracle)).AddAll(std::move(rows));
}

} // namespace ns3::faults
