#ifndef SILENCE_HISTORY_H
#define SILENCE_HISTORY_H

#include "histogram-bins.h"
#include "neural-silence.h"

#include "ns3/peer-arrival.h"

#include <array>
#include <cstddef>
#include <vector>

/**
 * @file
 * How long healthy peers were silent, as an observer met it itself.
 */
namespace ns3::neural
{

/**
 * Counts silences by length, in steps of a sixteenth of an octave from 1 ms to 16 s. What was seen
 * fades: after `memory` a silence counts for a third.
 */
class SilenceHistogram
{
  public:
    using Nanos = detection::Nanos;

    /** @param memory above 0 */
    explicit SilenceHistogram(Nanos memory);

    /**
     * @param now not before the last one
     * @param seconds how long the silence was that ends now
     * @param weight how many silences it counts for
     */
    void Add(Nanos now, double seconds, double weight = 1);

    /**
     * @return the length in s that fewer than `count` silences exceed, to within a step; 1 ms where
     *         there are not so many
     */
    double ExceededBy(double count) const;

  private:
    static constexpr std::size_t BINS = 224;

    Nanos m_memory;
    Nanos m_faded{};              //!< when counts were last lowered
    HistogramBins<double> m_bins; //!< counts, by length
};

/** The silences of all peers of one observer. Pure: time comes with the calls. */
class SilenceHistory
{
  public:
    using Nanos = detection::Nanos;

    /**
     * @param peers how many there are
     * @param interval their heartbeat period
     */
    SilenceHistory(std::size_t peers, Nanos interval);

    /**
     * Takes a silence that ends now. One of 2 s and more is none of a healthy peer, and counts for
     * nothing. One of more than three times the longest so far (and three periods) may be either,
     * and counts a tenth: a link that fails for a second at a time must not make the observer
     * patient, and a network that has changed is learnt after ten. Those of several peers at one
     * time count once, as it may be the observer that was cut off.
     */
    void Add(std::size_t peer, Nanos now, double seconds);

    /** @return what to compare a silence of this peer with that begins now */
    SilenceScales ScalesOf(std::size_t peer) const;

  private:
    /** Over twenty minutes, and over one. */
    struct Pair
    {
        SilenceHistogram usual;
        SilenceHistogram recent;
    };

    static Pair MakePair();

    double m_interval;                      //!< s
    Nanos m_outage{std::chrono::hours(-1)}; //!< when the last one ended that may be one
    Pair m_all;
    std::vector<Pair> m_peers;
};

} // namespace ns3::neural

#endif /* SILENCE_HISTORY_H */
