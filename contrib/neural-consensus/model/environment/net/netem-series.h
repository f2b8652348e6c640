#ifndef NETEM_SERIES_H
#define NETEM_SERIES_H

#include "netem-process.h"

#include "ns3/ptr.h"
#include "ns3/random-variable-stream.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace ns3
{

/** What a way was like from a moment on, until the next sample. */
struct NetemSample
{
    Time at;          //!< since the series began, below its period
    Time delay;       //!< one way, at least 0
    double loss{0.0}; //!< share of packets, 0 to 1
};

/**
 * Samples in order of time, which copies share. A recording of a day has millions: they are kept as
 * plain numbers, since ns-3 notes the address of every Time until a simulation begins.
 */
class NetemSamples
{
  public:
    /** A sample whose times are in time steps. */
    struct Plain
    {
        int64_t at;
        int64_t delay;
        double loss;
    };

    NetemSamples() = default;
    explicit NetemSamples(std::vector<Plain> samples);

    std::size_t size() const;
    bool empty() const;
    NetemSample operator[](std::size_t i) const;

    std::vector<Plain>::const_iterator begin() const;
    std::vector<Plain>::const_iterator end() const;

  private:
    std::shared_ptr<const std::vector<Plain>> m_samples;
};

/**
 * A way as it was measured. Each packet meets the latest sample before it; after its period the
 * series begins anew, and before the first sample the last one holds.
 */
class NetemSeries : public NetemProcess
{
  public:
    /**
     * @param samples at least one, in order of time
     * @param period of the series, longer than any sample's time
     * @param start where in the series the simulation begins, below the period
     * @throws std::invalid_argument where they are not so
     */
    NetemSeries(const std::vector<NetemSample>& samples, Time period, Time start = Time(0));

    /**
     * The same, for long ones.
     * @param samples as above
     * @param period of the series
     * @param start where the simulation begins
     * @param constant part of each delay that packets meet elsewhere, at most the least delay
     */
    NetemSeries(NetemSamples samples, Time period, Time start, Time constant);

    Effect Meet(Time now) override;
    Time Deviation() const override; //!< of packets that arrive, as Bound()
    Time Bound(double share) const override;
    double Loss() const override;
    int64_t AssignStreams(int64_t stream) override;

  private:
    /** Packets that meet one sample and arrive. */
    struct Part
    {
        int64_t delay;
        double share; //!< of all packets
    };

    std::vector<Part> Arriving() const;
    void Summarise();

    NetemSamples m_samples;
    int64_t m_period; //!< in time steps, as the next two
    int64_t m_start;
    int64_t m_constant;
    double m_arriving{0.0}; //!< share of packets
    Time m_deviation;
    mutable std::map<double, Time> m_bounds; //!< what Bound() has found, by share
    Ptr<UniformRandomVariable> m_loss;
};

} // namespace ns3

#endif /* NETEM_SERIES_H */
