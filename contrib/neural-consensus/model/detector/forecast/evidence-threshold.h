// SPDX-License-Identifier: MIT
#ifndef EVIDENCE_THRESHOLD_H
#define EVIDENCE_THRESHOLD_H

#include "periods.h"

#include <array>
#include <cstddef>

namespace ns3::forecast
{

/**
 * Learns the sum of surprises that one healthy peer reaches as often as the false-positive target
 * allows. It is low where paths fail one by one, and high where they fail together.
 *
 * So rare a sum has hardly been seen yet. An exponential tail is therefore fitted to the highest
 * peaks (peaks over threshold; Davison and Smith, 1990). The peaks fade within about half an hour.
 */
class EvidenceThreshold
{
  public:
    struct Config
    {
        double target{0};     //!< false positives an hour, above 0
        Nanos period{};       //!< of the heartbeats
        std::size_t terms{0}; //!< surprises in a sum, at most
        int leastSurprise{0}; //!< that an observer tells
    };

    explicit EvidenceThreshold(const Config& config);

    /**
     * A heartbeat has ended a silence of the healthy peer.
     * @param silence its length
     * @param peak the highest sum during it, from 0 up
     */
    void Add(Nanos silence, int peak);

    /** @return the sum at which the peer is suspected, in nats */
    int Get() const;

  private:
    static constexpr int HIGHEST_PEAK = 127;

    void Fade();
    void Fit();
    double Extrapolate(double allowed) const;
    double ReachedBy(double peaks) const;

    Config m_config;
    std::array<float, HIGHEST_PEAK + 1> m_counts{}; //!< of silences, by their peak
    double m_hours{0};                              //!< exposure, which fades like the counts
    Nanos m_age{};                                  //!< sum of all silences
    Nanos m_faded{};                                //!< age at the last Fade()
    Nanos m_burstEnd{};                             //!< age until which peaks count as one
    int m_burstPeak{0};
    int m_threshold{0};
};

} // namespace ns3::forecast

#endif /* EVIDENCE_THRESHOLD_H */
