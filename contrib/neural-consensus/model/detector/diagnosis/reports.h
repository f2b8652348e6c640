// SPDX-License-Identifier: MIT
#ifndef REPORTS_H
#define REPORTS_H

#include "resource-trend.h"

#include <map>
#include <optional>

namespace ns3::neural
{

/** A class, with its cause. */
using Finding = std::pair<FailureClass, FailureCause>;

constexpr Finding NO_FINDING{FailureClass::HEALTHY, FailureCause::NONE};
/** Stands for `crashed` and `partitioned`, which the contacts tell apart better. */
constexpr Finding MISSING{FailureClass::CRASHED, FailureCause::NONE};

/** No observer says more than these log odds, since a sure classifier may be wrong all the same. */
constexpr float CERTAIN_ODDS = 6;

/** How strongly an observer takes a peer for slow or about to crash, whatever it reports. */
struct Slowness
{
    float odds{-CERTAIN_ODDS};
    FailureCause cause{FailureCause::NONE};
};

/** What the observers of one detector say of their peers now. */
class Reports
{
  public:
    struct Report
    {
        Finding finding{NO_FINDING};
        Nanos since{};
        Slowness slowness{};
    };

    /** Enough servers have accused another one of a lie. */
    struct Charge
    {
        Nanos time{}; //!< of the last accusation
        std::set<uint32_t> accusers;
    };

    using ByObserver = std::map<uint32_t, Report>;

    /**
     * The finding stands until the next one. An observer counts from its first finding on. Without
     * `slowness`, it is certain of its finding.
     */
    void Take(Nanos time, Path path, Finding finding, std::optional<Slowness> slowness = {});
    /** A server that starts again has forgotten its findings, and has all of its resources. */
    void TakeStart(Nanos time, uint32_t server);
    /** An observer has begun to suspect the target. */
    void TakeSuspicion(Nanos time, uint32_t target);
    void TakeProof(Nanos time, uint32_t liar);
    /** The protocol on a server has caught a peer. Of `needed` servers, one tells the truth. */
    void TakeAccusation(Nanos time, uint32_t accuser, uint32_t accused, uint32_t needed);
    /** @return where the caller keeps the readings of a server up to date */
    ResourceTrends& TrendsOf(uint32_t server);

    const ByObserver& About(uint32_t target) const;
    /** @return when the first suspicion in the span began; its end if none did */
    Nanos FirstSuspicion(uint32_t target, TimeSpan span) const;
    /** @return the time of the first proof against a server */
    std::optional<Nanos> ProofAgainst(uint32_t server) const;
    /** @return the latest charge against a server; null if there has been none */
    const Charge* ChargeAgainst(uint32_t server) const;
    /** @return how long the resource of a cause lasts, if it is running out */
    std::optional<Nanos> TimeLeft(Nanos now, uint32_t server, FailureCause cause) const;

  private:
    std::map<uint32_t, ByObserver> m_reports;          //!< by target
    std::set<std::pair<uint32_t, Nanos>> m_suspicions; //!< target and time
    std::map<uint32_t, Nanos> m_proofs;
    std::map<uint32_t, std::map<uint32_t, Nanos>> m_accusations; //!< latest, by accused and accuser
    std::map<uint32_t, Charge> m_charges;
    std::map<uint32_t, ResourceTrends> m_trends;
};

} // namespace ns3::neural

#endif /* REPORTS_H */
