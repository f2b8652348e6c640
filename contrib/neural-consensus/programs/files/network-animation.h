// SPDX-License-Identifier: MIT
#ifndef NETWORK_ANIMATION_H
#define NETWORK_ANIMATION_H

#include "atomic-file.h"

#include "ns3/consensus-server.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector.h"
#include "ns3/ipv4-header.h"
#include "ns3/mobility-model.h"
#include "ns3/nstime.h"
#include "ns3/packet.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{

/**
 * Writes a trace for NetAnim: the NetworkLayout, the movement of nodes, and every packet as an
 * arrow from host to host. A server has the colour of its role, or of a fault that it suffers, and
 * both in words.
 *
 * NetAnim crashes unless there is a node 0, and unless each node is declared before any line that
 * names it. So ids are 0 to N-1, and host 1 has the id 0.
 *
 * ns-3's AnimationInterface would not see the packets of networks that are made of other links than
 * ns-3's, and it brings half of ns-3's modules with it, which slows the start of every program.
 */
class NetworkAnimation
{
  public:
    /**
     * @param path of the file, which appears with Commit()
     * @param topology whose hosts are shown
     * @param injector of their faults
     */
    NetworkAnimation(const std::string& path,
                     const ConsensusTopology& topology,
                     Ptr<FaultInjector> injector);

    /** Shows what a server of the topology is. */
    void WatchServer(Ptr<ConsensusServer> server);

    /** Ends the file, after the run. */
    void Commit();

  private:
    /** What is known of a server. */
    struct Server
    {
        std::string role;
        bool coordinates{false};
        bool up{false};
        std::multiset<std::string> faults; //!< that last
        std::string shown;                 //!< the latest lines about it, without their time
    };

    /** A node's straight course, since its last change. */
    struct Course
    {
        Time since;
        Vector position;
        Vector velocity;
    };

    struct Sending
    {
        uint32_t host;
        Time time;
    };

    /** Sender, receiver, protocol and number of an IPv4 packet. */
    using Key = std::tuple<uint32_t, uint32_t, uint8_t, uint16_t>;

    static Key KeyOf(const Ipv4Header& header);
    static void OnSent(NetworkAnimation* self,
                       uint32_t host,
                       const Ipv4Header& header,
                       Ptr<const Packet> packet,
                       uint32_t interface);
    static void OnDelivered(NetworkAnimation* self,
                            uint32_t host,
                            const Ipv4Header& header,
                            Ptr<const Packet> packet,
                            uint32_t interface);
    void Draw(const ConsensusTopology& topology);
    void OnCourseChange(std::size_t symbol, const MobilityModel& mobility);
    void ShowCourse(std::size_t symbol, const Course& course);
    void OnStanding(uint32_t server, const ConsensusStanding& standing);
    void OnLife(uint32_t server, bool up);
    void OnFaultStart(const faults::FaultRecord& fault);
    void OnFaultEnd(const faults::FaultRecord& fault);
    void Show(uint32_t id);

    AtomicFile m_file;
    std::vector<Server> m_servers;           //!< by id - 1
    std::map<std::size_t, Course> m_courses; //!< of nodes with a position, by their id in the file
    std::map<Key, Sending> m_underWay;       //!< lost ones stay until their number comes again
};

} // namespace ns3

#endif /* NETWORK_ANIMATION_H */
