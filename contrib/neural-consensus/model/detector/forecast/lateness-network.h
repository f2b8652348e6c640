// SPDX-License-Identifier: MIT
#ifndef LATENESS_NETWORK_H
#define LATENESS_NETWORK_H

#include "lateness-distribution.h"
#include "path-record.h"

#include <array>
#include <cstddef>
#include <vector>

namespace ns3::forecast
{

/**
 * The network that forecasts how late the next heartbeat may be: two layers of 48 units, and
 * connections past them. 10,000 weights, in plain C++.
 */
class LatenessNetwork
{
  public:
    static constexpr std::size_t UNITS = 48;
    static constexpr std::size_t OUTPUTS = LatenessDistribution<double>::PARAMETERS;

    /** Weights by layer, each by output and then by input. */
    struct Weights
    {
        std::array<float, INPUTS> mean;
        std::array<float, INPUTS> scale;
        std::array<std::array<float, INPUTS>, UNITS> first;
        std::array<float, UNITS> firstBias;
        std::array<std::array<float, UNITS>, UNITS> second;
        std::array<float, UNITS> secondBias;
        std::array<std::array<float, UNITS>, OUTPUTS> last;
        std::array<float, OUTPUTS> lastBias;
        std::array<std::array<float, INPUTS>, OUTPUTS> past;
    };

    static constexpr std::size_t SIZE = sizeof(Weights) / sizeof(float);

    /** @return all weights, in the order in which they are declared */
    static std::vector<float> Flat(const Weights& weights);

    /**
     * @param flat as Flat() returns them
     * @throws std::invalid_argument where they are not as many, or a scale is not above 0
     */
    static Weights Shaped(const std::vector<float>& flat);

    /**
     * @param flat the weights of a smaller network, as in older model files
     * @param inputs the first ones, which it had
     * @param units in each of its layers
     * @return weights that give the same forecast, and ignore the other inputs
     * @throws std::invalid_argument as Shaped()
     */
    static Weights Widened(const std::vector<float>& flat, std::size_t inputs, std::size_t units);

    /** The activations of the layers, for training. */
    struct Trace
    {
        std::array<float, INPUTS> inputs{};
        std::array<float, UNITS> first{};
        std::array<float, UNITS> second{};
        std::array<float, OUTPUTS> outputs{};
    };

    /** @param weights of the network */
    explicit LatenessNetwork(const Weights& weights);

    const Weights& GetWeights() const
    {
        return m_weights;
    }

    /** @return the forecast for what is known */
    LatenessDistribution<double> Forecast(const Inputs& inputs) const;

    /** Likewise, keeping the activations. */
    void Run(const Inputs& inputs, Trace& trace) const;

  private:
    Weights m_weights;
};

} // namespace ns3::forecast

#endif /* LATENESS_NETWORK_H */
