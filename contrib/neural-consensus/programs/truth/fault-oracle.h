#ifndef FAULT_ORACLE_H
#define FAULT_ORACLE_H

#include "fault-labeller.h"

#include <ostream>
#include <vector>

namespace ns3::faults
{

/**
 * Knows the injected faults but not the future, and reports those that fixed rules call
 * identifiable. It is no upper bound: a detector can find faults that these rules leave out.
 */
class FaultOracle
{
  public:
    /** @param labels has to live as long as the oracle */
    explicit FaultOracle(const FaultLabeller& labels);

    /**
     * It is the label, but for two things: pre-failure is what has a symptom that shows and a
     * chance of .5 or more to crash within the horizon, whatever comes; and where the label is not
     * identifiable, it is what is likelier by itself: crashed for the silent (crashes are more
     * frequent than cuts from everybody), healthy for all else.
     * @return the class of the pair at time t, empty where the observer can't see
     */
    const char* At(Nanos t, uint32_t observer, uint32_t target) const;

    /** @return the chance that a degradation crashes the server in (t, t + horizon] */
    double CrashProbability(Nanos t, uint32_t server, Nanos horizon) const;

  private:
    bool ShowsDanger(Nanos t, uint32_t observer, uint32_t target) const;

    const FaultLabeller& m_labels;
};

/** @return the columns of oracle.csv: class,p_crash (within 5 s); the oracle has to outlive them */
TruthColumns OracleColumns(const FaultOracle& oracle);

/** Writes oracle.csv, as WriteLabels() does. */
void WriteOracle(std::ostream& out, const FaultOracle& oracle, std::vector<LabelKey> rows);

} // namespace ns3::faults

#endif /* FAULT_ORACLE_H */
