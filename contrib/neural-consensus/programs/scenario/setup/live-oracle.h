#ifndef LIVE_ORACLE_H
#define LIVE_ORACLE_H

#include "programs/truth/fault-history.h"
#include "programs/truth/recent-faults.h"

#include "ns3/failure-class.h"
#include "ns3/fault-injector.h"
#include "ns3/ptr.h"
#include "ns3/suspicion-source.h"

#include <memory>
#include <vector>

namespace ns3
{

/**
 * What no detector can beat: on each server somebody who knows what is broken right now, but not
 * the future (faults::FaultOracle). Looks every 10 ms. Servers learn of their own
 * state, too.
 */
class LiveOracle
{
  public:
    /**
     * @param injector what breaks things; lives as long as the run
     * @param options the cluster
     */
    LiveOracle(Ptr<const FaultInjector> injector, const faults::LabelOptions& options);
    ~LiveOracle();

    /** @return what server `observer` hears; lives as long as this */
    detection::SuspicionSource& At(uint32_t observer) const;

  private:
    class Voice;

    /** What a server hears of a peer. */
    struct Sight
    {
        uint32_t observer;
        uint32_t peer;
        detection::FailureClass truth;
    };

    void Look();
    /** @return all at once: whoever is told something may make the log of faults grow */
    std::vector<Sight> LookAround();

    Ptr<const FaultInjector> m_injector;
    faults::LabelOptions m_options;
    faults::RecentFaults m_recent;
    std::vector<std::unique_ptr<Voice>> m_voices; //!< by server id - 1
};

} // namespace ns3

#endif /* LIVE_ORACLE_H */
