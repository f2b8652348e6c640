// SPDX-License-Identifier: MIT
#ifndef IDLE_SERVER_H
#define IDLE_SERVER_H

#include "ns3/consensus-server.h"

#include <vector>

namespace ns3
{

/**
 * Takes the place of the server on a host without a protocol. It sends and stores nothing, and only
 * tells the results of a run when its host's processes start, crash and stop.
 */
class IdleServer : public ConsensusServer
{
  public:
    static TypeId GetTypeId();

    /** Adds one to a host, which has its id already. */
    static Ptr<IdleServer> Install(Ptr<Node> node);

    /**
     * Makes it start with the first and stop with the last of the host's present detectors, or of
     * its applications if it has no detector.
     */
    void FollowApplications();

    uint32_t GetServerId() const override;
    ConsensusProgress Progress() const override;
    bool HandOver(uint32_t to) override;
    void Crash() override;
    void Restart() override;
    bool IsUp() const override;

  protected:
    void DoInitialize() override;
    void StartApplication() override;

  private:
    uint32_t m_id{0};
    std::vector<const Application*> m_followed; //!< kept by the node
    bool m_hasStarted{false};
    bool m_isUp{false};
};

} // namespace ns3

#endif /* IDLE_SERVER_H */
