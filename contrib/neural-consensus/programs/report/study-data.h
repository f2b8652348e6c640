// SPDX-License-Identifier: MIT
#ifndef STUDY_DATA_H
#define STUDY_DATA_H

#include <nlohmann/json.hpp>
#include <string>

namespace ns3
{

/**
 * Reads what a report shows of a study or a sweep: the tables (CSV) and pictures (PNG) in its
 * folder, and the runs in the folders below.
 *
 * @param folder of the study
 * @param page folder of the page, from which it leads to the runs
 * @return the data; the first rows of long tables
 * @throws std::runtime_error in one line, where there is nothing of all that
 */
nlohmann::ordered_json ReadStudyData(const std::string& folder, const std::string& page);

} // namespace ns3

#endif /* STUDY_DATA_H */
