// SPDX-License-Identifier: MIT
#ifndef CLUSTER_VIEW_H
#define CLUSTER_VIEW_H

#include "contact-log.h"
#include "report-log.h"

namespace ns3::neural
{

/** A shorter report is a flicker. */
constexpr std::chrono::milliseconds SHORTEST_REPORT{400};
/** A fact that comes back within this time belongs to the same incident. */
constexpr std::chrono::seconds LONGEST_BREAK{2};

/** The state of each server over a run, as its observers know it together. */
class ClusterView
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /** Stands for `crashed` and `partitioned`, which the contacts tell apart better. */
    static constexpr Finding MISSING{FailureClass::CRASHED, FailureCause::NONE};

    struct Server
    {
        std::vector<ContactLog::Absence> absences;
        TimeSet absent; //!< during any of them
        TimeSet away;   //!< the same without brief pauses
        //! By observer, while that was not away. A warning also counts as `slow`.
        std::map<uint32_t, ReportLog::Findings> reports;
    };

    /** The contacts have to live as long as this. */
    ClusterView(const ContactLog& contacts, const ReportLog& reports, TimeSpan run);

    const ContactLog& Contacts() const;
    /** @return by id */
    const std::map<uint32_t, Server>& Servers() const;

    /** @return how long a change may take to show on all paths: a second, and five periods */
    Nanos SettlingTime() const;
    /** @return the part of a gap or an absence in which a heartbeat is overdue */
    TimeSpan OverduePart(TimeSpan gap) const;
    /** @return the span in which observers may report an absence, or its backlog */
    TimeSpan WithAftermath(const ContactLog::Absence& absence) const;

    const TimeSet& Reported(uint32_t observer, uint32_t target, Finding finding) const;
    /** @return when half of the running observers reported it, and two if there were so many */
    TimeSet Agreed(uint32_t target, Finding finding) const;
    /** @return when no running observer took the target for healthy */
    TimeSet Undisputed(uint32_t target) const;

  private:
    ReportLog::Findings Interpret(const ReportLog::Findings& reported,
                                  const Server& observer,
                                  const Server& target) const;
    std::vector<TimeSet> AbsencesOfObservers(uint32_t target) const;

    const ContactLog& m_contacts;
    std::map<uint32_t, Server> m_servers;
};

/** @return the crashes, restarts and pauses (outage-incidents.cc) */
std::vector<Incident> FindOutages(const ClusterView& view, const ReportLog& reports);

/** @return the cuts between running servers (cut-incidents.cc) */
std::vector<Incident> FindCuts(const ClusterView& view, const std::map<Path, TimeSet>& gaps);

/** @return the slow links, and the servers that are slow, fail or lie (reported-incidents.cc) */
std::vector<Incident> FindReported(const ClusterView& view, const ReportLog& reports);

} // namespace ns3::neural

#endif /* CLUSTER_VIEW_H */
