#ifndef HOST_NETWORK_H
#define HOST_NETWORK_H

#include "netem-queue-disc.h"

#include "ns3/ipv4-address.h"
#include "ns3/net-device.h"
#include "ns3/object.h"
#include "ns3/ptr.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{

class HostDirectory;
class HostPort;
class IpGate;

/**
 * A host's view of the network, aggregated to its Node: the addresses of the other hosts, and the
 * switches by which faults work on what the host sends and hears. Hosts have ids from 1.
 *
 * BuildTopology() gives each host one, whose faults act in the queue discs of its devices. The
 * helpers give one to any other node with an IP address. Such an *adopted* host keeps its devices,
 * queue discs and routing, and its faults act at the IP layer (doc/how-to/your-network.md).
 *
 * Trace sources: Lost, a packet that this host sent was lost by a rule, a cut or by being down; and
 * Down.
 */
class HostNetwork : public Object
{
  public:
    /**
     * TracedCallback signature of Lost.
     * @param from this host
     * @param to the host it was for, 0 where unknown (not IPv4, say)
     * @param item the packet
     * @param reason one of the constants of NetemQueueDisc
     */
    typedef void (*LostCallback)(uint32_t from,
                                 uint32_t to,
                                 Ptr<const QueueDiscItem> item,
                                 const char* reason);

    /** TracedCallback signature of Down. @param down whether the machine is silent from now on */
    typedef void (*DownCallback)(bool down);

    /** @return the TypeId */
    static TypeId GetTypeId();

    HostNetwork();
    ~HostNetwork() override;

    /** @param id this host's id, from 1 */
    void SetHostId(uint32_t id);

    /** @return this host's id */
    uint32_t GetHostId() const;

    /** Says that a ConsensusTopologyBuilder has made this host, so that no helper adopts it. */
    void SetBuilt();

    /** @return whether a ConsensusTopologyBuilder has made this host */
    bool IsBuilt() const;

    /** Makes this an adopted host, which finds the others in a directory. For the helpers. */
    void SetDirectory(std::shared_ptr<HostDirectory> directory);

    /** @return the directory of an adopted host, null for others */
    const std::shared_ptr<HostDirectory>& GetDirectory() const;

    /** Takes charge of a device of this host and of its root queue disc. */
    void AddDevice(Ptr<NetDevice> device, Ptr<NetemQueueDisc> disc);

    /**
     * Makes another host known.
     * @param id its id
     * @param address the address under which this host reaches it
     * @param disc the queue disc, already added, through which packets for it leave
     */
    void AddHost(uint32_t id, Ipv4Address address, Ptr<NetemQueueDisc> disc);

    /**
     * @param host a host that is linked to this one, or this host itself (the loopback address)
     * @return the IPv4 address under which this host reaches it; aborts if there is none
     */
    Ipv4Address AddressOf(uint32_t host) const;

    /** @return whether AddressOf() has an answer. */
    bool Knows(uint32_t host) const;

    /** @return the host with this address, 0 if unknown */
    uint32_t HostOf(Ipv4Address address) const;

    /** @return whether the hosts talk to each other over IPv6 */
    bool UsesIpv6() const;

    /** @return as AddressOf(), an Ipv4Address or an Ipv6Address */
    Address IpAddressOf(uint32_t host) const;

    /** @return the host with this Ipv4Address or Ipv6Address, 0 if unknown */
    uint32_t HostWithIp(const Address& ip) const;

    /** @return what a socket sends to, to reach a port of a host */
    Address SocketAddressOf(uint32_t host, uint16_t port) const;

    /** @return the host that a socket has received from, 0 if unknown */
    uint32_t HostAt(const Address& socket) const;

    /** @return what a socket binds to, to listen on a port of all interfaces */
    Address AnyAddress(uint16_t port) const;

    /** Takes a message from a server or client on this host, whose id is given. */
    using LocalReceiver = std::function<void(uint32_t from, Ptr<Packet> message)>;

    /** @return the receiver of a server or client on this host, empty while it does not listen */
    LocalReceiver& LocalReceiverOf(uint16_t port, uint32_t id);

    /**
     * Silences the machine, or lets it speak again. While it is down it sends nothing, what waited
     * for its device is gone, and what arrives is lost before the stack could see it, so that
     * nothing is answered then or later. What has left it arrives: a frame that is being
     * serialised, and packets that wait in a queue disc for the delay of their path. Addresses,
     * routes and neighbour caches stay, and so does a Wi-Fi station's association: it hears
     * beacons, and only those.
     *
     * A Wi-Fi station is silenced at its radio, which takes the packets with it that wait for a
     * delay of their path; there is none unless an impairment adds one.
     */
    void SetDown(bool down);

    /** @return whether the machine is silenced. */
    bool IsDown() const;

    /** Cuts or mends the way from this host to another; the way back is that host's affair. */
    void SetCut(uint32_t toHost, bool cut);

    /**
     * Impairs the way from this host to another, on top of the topology's own impairment.
     * @param toHost the host, or 0 for all without an impairment of their own
     * @param parameters in place of an earlier impairment
     * @throws std::invalid_argument if a parameter is out of range
     */
    void SetImpairment(uint32_t toHost, const NetemParameters& parameters);

    /** Takes back what SetImpairment() set for the same host (0: for all). */
    void ClearImpairment(uint32_t toHost);

    /** Impairs all that an adopted host sends as a part of its network, beside any fault. */
    void SetNetworkImpairment(const NetemParameters& parameters);

    /** @return this host's queue discs, one per device; none on an adopted host. */
    const std::vector<Ptr<NetemQueueDisc>>& GetDiscs() const;

    /**
     * Fixes the random streams of all queue discs. Call it when all hosts are known.
     * @return the number of streams in use
     */
    int64_t AssignStreams(int64_t stream);

    /** Traces a packet as Lost, with one of the reasons of NetemQueueDisc. */
    void ReportLoss(Ptr<const QueueDiscItem> item, const char* reason);

  protected:
    void DoInitialize() override;
    void DoDispose() override;

  private:
    struct Route
    {
        Ipv4Address address;
        Ptr<NetemQueueDisc> disc;
    };

    const Route& RouteTo(uint32_t host) const;
    /** @return the queue disc that has the faults of the path to a host, and their key there */
    Route FaultsTo(uint32_t host);
    /** @return the gate of an adopted host, which is in the path of its packets from now on */
    IpGate& InsertGate();
    void AddMissingPorts();

    uint32_t m_id;
    bool m_down;
    bool m_built{false};
    std::shared_ptr<HostDirectory> m_directory; //!< of an adopted host
    Ptr<IpGate> m_gate;                         //!< likewise
    std::map<std::pair<uint16_t, uint32_t>, LocalReceiver> m_localReceivers;
    std::vector<std::unique_ptr<HostPort>> m_ports;
    std::vector<Ptr<NetemQueueDisc>> m_discs;
    std::unordered_map<uint32_t, Route> m_routes; //!< by host
    /** By the address as an integer; it also keeps the answers of the directory. */
    mutable std::unordered_map<uint32_t, uint32_t> m_hostByAddress;
    TracedCallback<uint32_t, uint32_t, Ptr<const QueueDiscItem>, const char*> m_lost;
    TracedCallback<bool> m_downTrace;
};

} // namespace ns3

#endif /* HOST_NETWORK_H */
