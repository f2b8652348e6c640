#ifndef CONSENSUS_TOPOLOGY_H
#define CONSENSUS_TOPOLOGY_H

#include "topology-option.h"

#include "ns3/data-rate.h"
#include "ns3/net-device-container.h"
#include "ns3/netem-parameters.h"
#include "ns3/node-container.h"
#include "ns3/nstime.h"
#include "ns3/object-factory.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

struct TopologyFile;

/** What a topology is built from. */
struct TopologyOptions
{
    std::string name{"lan"};           ///< one of TopologyNames(), wan:REGION,... or a file
    uint32_t servers{5};               ///< at least 1
    uint32_t clients{1};               ///< at least 0
    TopologyOption<DataRate> linkRate; ///< of every link, where the family does not say otherwise
    TopologyOption<Time> linkDelay;    ///< one way, of every link; not for wan and wifi
    NetemParameters impairment;        ///< of all that a host sends
    TopologyOption<double> backgroundLoad; ///< of others' traffic, 0 to 1, where the family has it
    bool random{false}; ///< whether the family's parameters are drawn by the seed

    /** Impairments that hold as given, zero too, where the family would have others. */
    struct Fixed
    {
        bool jitter{false};
        bool loss{false};
        bool burstLoss{false};
    };

    Fixed fixed;
    std::shared_ptr<const TopologyFile> file; ///< that `name` means, if it was read already

    /// Of the first servers, where only these have a radio or dish and all other hosts are on
    /// wires.
    TopologyOption<uint32_t> radios{};

    /** What carries the hosts' messages (doc/reference/topologies.md). */
    enum class Stack : uint8_t
    {
        IP,    ///< ns-3's own protocols, queue discs and devices
        DIRECT ///< UDP alone and far faster; devices and channels see no packets
    };

    Stack stack{Stack::IP};
    TopologyOption<double>
        distanceMetres{}; ///< of wifi's stations from the access point, usually 5

    /// Mean number of TCP downloads by other hosts through the bottleneck of dumbbell.
    TopologyOption<double> tcpFlows{};
    /// Makes the QueueDisc at each end of that bottleneck. Without it, the devices hold the queue.
    TopologyOption<ObjectFactory> queueDisc{};
};

/**
 * A cluster's network, built by BuildTopology() or adopted from the user's program. Hosts 1..n are
 * the servers, and the clients' further nodes follow. Copies share the network.
 */
class ConsensusTopology
{
  public:
    /**
     * Takes nodes that the program has built, as they are (doc/how-to/your-network.md).
     * @param servers nodes with IPv4 or IPv6 addresses
     * @param clients likewise; they may be among the servers
     * @throws std::invalid_argument with the remedy, if a node has no address, or if a helper has
     *         numbered the servers in another order
     */
    static ConsensusTopology Adopt(const NodeContainer& servers, const NodeContainer& clients = {});

    /** @return whether the user's program has built the network */
    bool IsAdopted() const;

    /** Says when an adopted network is ready for traffic; by default at once. */
    void SetWarmUp(Time warmUp);

    /**
     * Says what PathLatency() and Jitter() of an adopted network are. Without it they are 10 ms and
     * 1 ms, and the files of a run take what its heartbeats have measured.
     */
    void SetDelay(Time pathLatency, Time jitter);

    /** The same for a network that stalls, whose UsualLatency() is shorter. */
    void SetDelay(Time pathLatency, Time jitter, Time usualLatency);

    /** @return whether PathLatency() and Jitter() are more than defaults */
    bool HasKnownDelay() const;

    /** @return the servers, host 1 first. */
    const NodeContainer& Servers() const;

    /** @return the clients' nodes; in a built topology, host n+1 first. */
    const NodeContainer& Clients() const;

    /** @return the routers, switches or access points between the hosts. */
    const NodeContainer& Infrastructure() const;

    /** @return the number of hosts. */
    uint32_t HostCount() const;

    /** @return the node of a host; aborts if there is none with this id. */
    Ptr<Node> Host(uint32_t id) const;

    /** @return the devices of a host. */
    NetDeviceContainer DevicesOf(uint32_t id) const;

    /** @return the host's name in file names: server-1, client-6. */
    std::string HostName(uint32_t id) const;

    /** @return the host's name, in wan with its region: server-1 (N_Virginia). */
    std::string HostLabel(uint32_t id) const;

    /** @return the family's name. */
    const std::string& Name() const;

    /** @return when the network is ready for traffic: 0, but for wifi, whose stations associate. */
    Time WarmUp() const;

    /**
     * @return the one-way delay within which at least 99 of 100 packets arrive, those lost apart,
     *         between the two hosts that are farthest from each other. It is a sum of the parts'
     *         99th percentiles and so errs on the far side; queues that the cluster itself fills
     *         don't count, nor does cross traffic in dumbbell and csma. In edge lists, whose links
     *         may be slow, the time of a full frame on each link does.
     */
    Time PathLatency() const;

    /**
     * @return PathLatency() without stalls, in which packets wait many times as long as the median.
     *         Grace periods and the clients' latency limit follow it.
     */
    Time UsualLatency() const;

    /**
     * @return the standard deviation of the one-way delay between the two hosts where it is
     * largest; 0 where only queues that the cluster itself fills vary it
     */
    Time Jitter() const;

    /**
     * @return the share of packets that is lost in the long run between the two hosts where it is
     *         largest: by impairments, by links, and by the processes on the way, as if each lost
     *         by itself. What is lost in full queues (leaf-spine) and on the air (wifi) is not in
     *         it.
     */
    double Loss() const;

    /** @return name (with the unit at its end) and value of what the network was made with. */
    const std::vector<std::pair<std::string, double>>& Parameters() const;

    /** @return after which time what was measured begins anew, 0 s where nothing was */
    Time Repetition() const;

    /** @return "A > B" for each way that a file of latencies leaves out and the way back stands
     * for. */
    const std::vector<std::string>& Gaps() const;

    /**
     * Fixes every random variable of the network; of an adopted one, only those of the module.
     * @param stream the first stream
     * @return the number of streams in use
     */
    int64_t AssignStreams(int64_t stream);

  private:
    friend class ConsensusTopologyBuilder;
    friend ConsensusTopology BuildTopology(const TopologyOptions& options);

    /** Adds what all hosts suffer to latency, jitter and loss. */
    void NoteImpairment(const NetemParameters& impairment);

    bool m_isAdopted{false};
    bool m_hasKnownDelay{true};
    NodeContainer m_hosts; //!< by host id - 1
    std::string m_name;
    NodeContainer m_servers;
    NodeContainer m_clients;
    NodeContainer m_infrastructure;
    std::vector<NetDeviceContainer> m_devices; //!< by host id - 1
    std::vector<std::string> m_labels;         //!< by host id - 1
    NetDeviceContainer m_otherDevices;         //!< of the infrastructure
    Time m_warmUp;
    Time m_pathLatency;
    Time m_usualLatency;
    Time m_jitter;
    double m_loss{0.0};
    std::vector<std::function<int64_t(int64_t)>> m_random; //!< parts that draw, by AssignStreams()
    std::vector<std::string> m_gaps;
    Time m_repetition;
    std::vector<std::pair<std::string, double>> m_parameters;
};

/**
 * Builds a network. In dumbbell rate and delay are the bottleneck's, behind access links of
 * 1 Gbit/s and 0.1 ms each.
 *
 * The families, their defaults and the ranges of random networks stand in
 * doc/reference/topologies.md; a name with a dot or a slash is a file with a network.
 *
 * @throws std::invalid_argument naming an unknown family or a value out of range, and what was
 *         expected
 */
ConsensusTopology BuildTopology(const TopologyOptions& options);

/** Makes a network of the user's for `options.servers` and `options.clients`. */
using TopologyFactory = std::function<ConsensusTopology(const TopologyOptions& options)>;

/**
 * Makes a network known to BuildTopology(), and so to the option --topology of
 * ConsensusScenarioMain(), whose default the first such network is. Where `build` adopts its nodes,
 * the options' impairment is added at the IP layer; the other options are for `build` to use, and
 * ConsensusScenarioMain() refuses those that it does not read.
 * The name consists of letters, digits, '-' and '_'.
 * @throws std::invalid_argument if the name has other characters, or is taken
 */
void RegisterTopology(const std::string& name, TopologyFactory build);

/** @return the names of RegisterTopology(), in its order */
std::vector<std::string> RegisteredTopologyNames();

/** @return whether a topology can be built with TopologyOptions::Stack::DIRECT */
bool HasDirectStack(const std::string& name);

/** @return the names of the built-in families, in the order of their documentation. */
const std::vector<std::string>& TopologyNames();

} // namespace ns3

#endif /* CONSENSUS_TOPOLOGY_H */
