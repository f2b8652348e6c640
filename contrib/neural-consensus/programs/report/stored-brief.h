// SPDX-License-Identifier: MIT
#ifndef STORED_BRIEF_H
#define STORED_BRIEF_H

#include <nlohmann/json.hpp>

namespace ns3
{

/**
 * Gives a stored run whose summary has no key `brief` the verdicts and rows that its files hold.
 * It judges nothing anew, so the rows lack what a fault cost the clients.
 *
 * @param run as ReadRunData() has it
 * @param incidents of incidents.csv, in the form of the run's spells
 * @return what that key would have
 */
nlohmann::ordered_json BriefOfStoredRun(const nlohmann::ordered_json& run,
                                        const nlohmann::ordered_json& incidents);

} // namespace ns3

#endif /* STORED_BRIEF_H */
