// SPDX-License-Identifier: MIT
#ifndef INCIDENT_TABLE_H
#define INCIDENT_TABLE_H

#include "programs/judge/incident-judge.h"

#include "ns3/cluster-diagnosis.h"

#include <map>

namespace ns3
{

/** One spell of an incident, beside the truth. */
struct JudgedSpell : judge::JudgedIncident
{
    neural::TimeSpan open;  //!< as in IncidentSpell
    uint32_t addedTimes{0}; //!< likewise

    /** @return for how long it was open as a false incident, or has outlasted its cause */
    Nanos FalseTime() const
    {
        return isBaseless ? open.Length() : std::min(overstay, open.Length());
    }
};

/** The diagnosis of one detector, beside the truth. */
struct IncidentTable
{
    std::string detector;
    std::vector<IncidentEvent> events;
    std::vector<judge::JudgedIncident> rows; //!< in their final words
    std::vector<JudgedSpell> spells;         //!< by their start
    std::vector<ScoreEvent> scores{};        //!< if the run writes them
};

/** How a diagnosis has fared. Faults that cannot be missed are left out. */
struct DiagnosisCounts
{
    std::size_t faults{0};
    std::size_t correct{0};
    std::size_t faint{0};          //!< of the others, those that were too faint to be identified
    std::size_t lookAlike{0};      //!< and those that look like another fault
    std::size_t right{0};          //!< openings that are right, or repeat a right one
    std::size_t partlyRight{0};    //!< openings
    std::size_t falseIncidents{0}; //!< openings that nothing explains
    Nanos falseTime{};             //!< of all openings, summed up
    std::size_t congested{0};      //!< openings that congestion or natural slowness explains
    std::size_t openings{0};
    Nanos overstay{}; //!< the part of `falseTime` in which incidents outlasted their causes
};

/** @return by its place in the log, the best outcome of each fault that can be missed */
std::map<std::size_t, std::string> OutcomesOfFaults(const IncidentTable& table);

DiagnosisCounts CountsOf(const IncidentTable& table);

/**
 * @param detector its label
 * @param events of its incidents, in their order
 * @param truth of the run
 * @param end of the run, up to which open incidents last
 */
IncidentTable TableOf(const std::string& detector,
                      std::vector<IncidentEvent> events,
                      const judge::ClusterTruth& truth,
                      Nanos end);

} // namespace ns3

#endif /* INCIDENT_TABLE_H */
