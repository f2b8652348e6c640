// SPDX-License-Identifier: MIT
#ifndef REPORT_PAGE_H
#define REPORT_PAGE_H

#include <string>
#include <vector>

namespace ns3
{

/** @throws std::runtime_error where a part of the pages is missing, before a long run */
void CheckReportParts();

/**
 * Writes a page that shows runs in a browser and needs nothing but itself
 * (doc/reference/report.md).
 *
 * @param folders of one run, or of two to compare, as consensus-scenario left them
 * @param file to write
 * @throws std::runtime_error in one line, where a run, or a part that comes with the project, is
 *         missing
 */
void WriteReport(const std::vector<std::string>& folders, const std::string& file);

/**
 * The same for a run that is about to move to the folder which names it.
 *
 * @param folder of the run
 * @param future folder of the run
 * @param file to write
 * @param quiet whether a terminal shows no progress
 */
void WriteReportOf(const std::string& folder,
                   const std::string& future,
                   const std::string& file,
                   bool quiet);

/**
 * Writes such a page over a study or a sweep: its pictures, tables and runs.
 *
 * @param folder of the study
 * @param file to write
 * @throws std::runtime_error as WriteReport()
 */
void WriteStudyReport(const std::string& folder, const std::string& file);

} // namespace ns3

#endif /* REPORT_PAGE_H */
