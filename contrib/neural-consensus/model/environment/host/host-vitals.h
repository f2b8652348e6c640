#ifndef HOST_VITALS_H
#define HOST_VITALS_H

#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>

namespace ns3
{

class Node;
class NodeCpu;
class NodeDisk;

/** What a host can run out of, and where a tool shows how much is left. */
enum class HostGauge : uint8_t
{
    HEAP,  //!< free after a collection, as its log says
    QUOTA, //!< of processor time that is not used
    LINK,  //!< receive power above what the link needs, against that of a clean one
    DISK   //!< the worst of its self-monitoring values, which go from 100 to 1
};

constexpr std::size_t HOST_GAUGES = 4;

/** What monitoring software on a host reads of its machine, once a second. */
struct HostReading
{
    Time writeTime;        //!< mean time of a synced write
    Time lateness;         //!< of the latest timer
    double frameErrors{0}; //!< share of frames with errors at the NIC
    double queueLength{0}; //!< pieces of work that waited for the processor, in the mean
    std::array<double, HOST_GAUGES> left{}; //!< by HostGauge: a share, to a hundredth
};

/**
 * The instruments of a host. What they show is what NodeCpu and NodeDisk really did in the last
 * whole second, its gauges and the NIC as faults leave them, and the life of a healthy host on top:
 * other programs write and compute, the live part of the heap wanders, links have errors. The
 * source has the figures, doc/design/neural-detector.md says where they are from. Nothing here
 * knows of a fault, how strong it is, or what comes of it.
 *
 * Looking at them costs no event: the seconds that passed are made up for.
 *
 * Attributes: Noise (default 1), times the strength of that life; 0 for exact instruments.
 */
class HostVitals : public Object
{
  public:
    static TypeId GetTypeId();

    HostVitals();
    ~HostVitals() override;

    /** @return the instruments of a node; aggregated to it if it has none */
    static Ptr<HostVitals> Of(Ptr<Node> node);

    /** @return the reading of the last whole second */
    const HostReading& Read();

    /**
     * @param gauge of what is consumed
     * @param consumed yields the share of it that something takes away; empty for nothing
     */
    void SetConsumed(HostGauge gauge, std::function<double()> consumed);

    /** @param source is asked once a second in place of the simulated instruments; for real hosts
     */
    void SetSource(std::function<HostReading()> source);

    /** @param share of frames that the NIC spoils from now on */
    void SetFrameErrors(double share);

    /** @return streams used, 2 */
    int64_t AssignStreams(int64_t stream);

  protected:
    void DoDispose() override;

  private:
    /** What a gauge shows on a healthy host. */
    struct GaugeLife
    {
        double used{0};     //!< share in use in the long run
        double wander{0};   //!< how far it is from there, in deviations
        bool isMute{false}; //!< whether it shows nothing of what is consumed
    };

    void Live(int64_t seconds);
    void Measure();
    void ReadGauges();
    double Normal();
    bool Happens(double chance);
    double SpoiltUntil(Time now);
    double CountOf(double expected);

    double m_noise;                                              //!< attribute Noise
    Ptr<NodeCpu> m_cpu;                                          //!< of the same host
    Ptr<NodeDisk> m_disk;                                        //!< likewise
    Ptr<NormalRandomVariable> m_normal;                          //!< standard normal
    Ptr<UniformRandomVariable> m_uniform;                        //!< from 0 to 1
    std::array<std::function<double()>, HOST_GAUGES> m_consumed; //!< may be empty
    std::function<HostReading()> m_source;                       //!< may be empty
    int64_t m_second{-1}; //!< that m_reading is of; -1 before the first
    HostReading m_reading;
    // The life of a healthy host.
    std::array<GaugeLife, HOST_GAUGES> m_gauges;
    double m_load{0};          //!< of other programs, in deviations of its logarithm
    double m_chronicErrors{0}; //!< share of frames, for good
    double m_busyDisk{1};      //!< times that writes take as long while others write, too
    // Errors of the NIC since the last reading.
    double m_spoils{0}; //!< share at present
    double m_spoilt{0}; //!< integral of the share up to m_spoiltAt, s
    Time m_spoiltAt;
    double m_readSpoilt{0}; //!< what the integral was at the last reading
    Time m_readAt;
};

} // namespace ns3

#endif /* HOST_VITALS_H */
