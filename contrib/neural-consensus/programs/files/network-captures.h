#ifndef NETWORK_CAPTURES_H
#define NETWORK_CAPTURES_H

#include "capture-files.h"

#include "ns3/consensus-topology.h"
#include "ns3/flow-monitor-helper.h"
#include "ns3/flow-monitor.h"
#include "ns3/ptr.h"

#include <memory>
#include <string>

namespace ns3
{

class ClusterFlowProbe;

/**
 * Captures of a topology's hosts as files with fixed names below an output folder. Call what is
 * wanted after the topology is built and before the run starts.
 */
class NetworkCaptures
{
  public:
    /**
     * @param folder the output folder, made on first use
     */
    explicit NetworkCaptures(std::string folder);
    ~NetworkCaptures();

    /**
     * Captures every device of every host: pcap/server-1-0.pcap for server 1 and its first device.
     * Of other devices than point-to-point, CSMA and Wi-Fi, it captures the IP packets.
     * @throws std::runtime_error if the folder can't be made
     */
    void EnablePcap(const ConsensusTopology& topology);

    /**
     * Prints the packets of every device of every host, one a line: ascii/server-1-0.tr. In lan a
     * line is t (left the sender) or r (arrived at the receiver), the time in seconds, the packet.
     * A drop is a line that begins with d, between the hosts in ascii/network.tr.
     * @throws std::runtime_error if the folder can't be made
     */
    void EnableAscii(const ConsensusTopology& topology);

    /** Watches the flows between the hosts with ns-3's FlowMonitor. */
    void EnableFlowMonitor(const ConsensusTopology& topology);

    /**
     * Writes flowmon.xml, after the run and before Simulator::Destroy(). Does nothing unless
     * EnableFlowMonitor() was called.
     * @throws std::runtime_error if the folder can't be made
     */
    void WriteFlowMonitor();

    /**
     * Completes the captures and text traces, after the run.
     * @throws std::runtime_error that names the first one to which a write has failed
     */
    void Close();

    /** @return the flow monitor, null unless EnableFlowMonitor() was called. */
    Ptr<FlowMonitor> GetFlowMonitor() const;

  private:
    std::string SubFolder(const std::string& name) const;

    std::string m_folder;
    std::shared_ptr<CaptureFiles> m_files{std::make_shared<CaptureFiles>()};
    Ptr<ClusterFlowProbe> m_flows;
};

} // namespace ns3

#endif /* NETWORK_CAPTURES_H */
