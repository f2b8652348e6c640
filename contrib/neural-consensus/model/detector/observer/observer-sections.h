#ifndef OBSERVER_SECTIONS_H
#define OBSERVER_SECTIONS_H

#include "heartbeat-section.h"
#include "model/detector/classical/witness-report.h"
#include "neural-observer.h"

#include "ns3/consensus-server.h"
#include "ns3/host-vitals.h"
#include "ns3/ptr.h"

#include <string>
#include <string_view>

namespace ns3
{

/** Tells peers what an observer hears of the others, and hears what theirs do. */
class WitnessSection : public HeartbeatSection
{
  public:
    /**
     * @param observer of the profile WITNESS or more
     * @param server on the same node, which may be null
     */
    WitnessSection(Ptr<NeuralObserver> observer, Ptr<ConsensusServer> server);

    Id GetId() const override;
    void Write(uint32_t to, std::string& out) override;
    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override;

  private:
    Ptr<NeuralObserver> m_observer;
    Ptr<ConsensusServer> m_server;
    detection::WitnessReports m_reports; //!< keeps the memory of the last ones
};

/** Tells peers how this host's resources are, and hears how theirs are. */
class VitalsSection : public HeartbeatSection
{
  public:
    /**
     * @param observer of the profile VITALS
     * @param vitals of the same node
     */
    VitalsSection(Ptr<NeuralObserver> observer, Ptr<HostVitals> vitals);

    Id GetId() const override;
    void Write(uint32_t to, std::string& out) override;
    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override;

  private:
    Ptr<NeuralObserver> m_observer;
    Ptr<HostVitals> m_vitals;
};

} // namespace ns3

#endif /* OBSERVER_SECTIONS_H */
