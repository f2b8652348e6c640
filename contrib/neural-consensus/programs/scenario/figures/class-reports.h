// SPDX-License-Identifier: MIT
#ifndef CLASS_REPORTS_H
#define CLASS_REPORTS_H

#include "programs/files/run-record.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Which classes the detectors of a run reported of each pair, and when. */
class ClassReports
{
  public:
    /** A class that an observer reported without a break. */
    struct Report
    {
        Time start;
        Time end;
        detection::FailureClass failureClass;
    };

    /** @param changes in order of time */
    explicit ClassReports(const std::vector<ClassRecord>& changes);

    /** @return the reports of other classes than healthy that overlap [start, end), in order */
    std::vector<Report> During(const std::string& detector,
                               ObserverPair pair,
                               Time start,
                               Time end) const;

    /**
     * @return of the classes of faults that at least half of the pairs reported in [start, end),
     *         the one with the most time; healthy where there is none
     */
    detection::FailureClass Longest(const std::string& detector,
                                    const std::vector<ObserverPair>& pairs,
                                    Time start,
                                    Time end) const;

  private:
    std::map<std::pair<std::string, ObserverPair>, std::vector<Report>> m_reports;
};

} // namespace ns3

#endif /* CLASS_REPORTS_H */
