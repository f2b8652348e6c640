// SPDX-License-Identifier: MIT
#ifndef CLUSTER_VIEW_H
#define CLUSTER_VIEW_H

#include "reports.h"

namespace ns3::neural
{

/** The time between two steps of the diagnosis. */
constexpr std::chrono::milliseconds DIAGNOSIS_STEP{100};
/** A shorter report is a flicker. */
constexpr std::chrono::milliseconds SHORTEST_REPORT{400};
/** From this length on, a report needs no second observer. */
constexpr std::chrono::seconds LASTING_REPORT{2};
/** A fact that comes back within this time has not ended. */
constexpr std::chrono::seconds LONGEST_BREAK{2};
/** Slowness that comes back within this time reopens its incident. */
constexpr std::chrono::seconds LONGEST_RECOVERY{15};
/** Congestion comes and goes, so slow links reopen theirs for longer, with a higher count. */
constexpr std::chrono::minutes LONGEST_RECOVERY_OF_LINKS{10};

/**
 * The state of the cluster at one moment, as its observers know it together. A server is *absent*
 * once its silence counts, and *away* once that is more than a brief pause. One that the operator
 * has removed is both. No time that the view gives lies before the beginning of the diagnosis.
 */
class ClusterView
{
  public:
    /**
     * @param contacts have to live as long as this
     * @param reports likewise
     * @param run from the beginning of the diagnosis up to now
     */
    ClusterView(const Contacts& contacts, const Reports& reports, TimeSpan run);

    const Contacts& GetContacts() const;
    const Reports& GetReports() const;
    Nanos Begin() const;
    Nanos Now() const;

    /** @return the time since the server's last sign of life */
    TimeSpan SilenceOf(uint32_t server) const;
    bool IsRemoved(uint32_t server) const;
    bool IsAbsent(uint32_t server) const;
    bool IsAway(uint32_t server) const;
    /** @return when a heartbeat is overdue in a gap or an absence */
    Nanos OverdueFrom(Nanos silentSince) const;
    /** @return up to when observers may report an absence, or its backlog */
    Nanos EndOfAftermath(const Absence& absence) const;

    /** @return the round trips between the ends of a path, which one of them has to watch */
    const DelayLevel& RoundTripsOn(Path path) const;

    /** @return what the receiver of a path makes of its sender; nothing if it cannot tell */
    std::optional<Slowness> SlownessOn(Path path) const;
    /** @return since when the receiver of a path reports this of its sender, unless it is away */
    std::optional<Nanos> ReportedSince(Path path, Finding finding) const;
    /** @return since when a running observer reports it, if that has been for LASTING_REPORT */
    std::optional<Nanos> LastingSince(Path path, Finding finding) const;
    /**
     * @return whether half of the running observers report it, and two if there are so many. The
     * time is that of the last of these reports, but not before the previous step.
     */
    std::optional<Nanos> AgreedSince(uint32_t target, Finding finding) const;

  private:
    bool IsAboutPause(uint32_t target, FailureCause cause, Nanos since) const;
    std::optional<Nanos> Since(Path path, const Reports::Report& report, Finding finding) const;

    const Contacts& m_contacts;
    const Reports& m_reports;
    TimeSpan m_run;
};

} // namespace ns3::neural

#endif /* CLUSTER_VIEW_H */
