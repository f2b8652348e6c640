#ifndef CLASS_DECISION_H
#define CLASS_DECISION_H

#include "class-offsets.h"

#include "ns3/neural-types.h"

#include <array>
#include <cstddef>
#include <vector>

/**
 * @file
 * How often the evidence against a healthy peer reaches a threshold of a ClassReporter.
 */
namespace ns3::neural
{

using Probabilities = std::array<float, CLASS_COUNT>;

/** @return the logarithm of the odds of one class against another, as far as a tick counts */
double LogOdds(const Probabilities& probability, std::size_t one, std::size_t other);

/**
 * What speaks for each class and against health: a sequential test for each (CUSUM, Page 1954) on
 * the logarithm of its probability over that of `healthy`, summed up tick by tick and never below
 * 0.
 */
class ClassEvidence
{
  public:
    /**
     * Takes the probabilities of a moment.
     * @param probability of each class
     * @param ticks that they stand for
     */
    void Add(const Probabilities& probability, double ticks = 1);

    /** @return from 0 */
    double Of(std::size_t failureClass) const;

  private:
    std::array<double, CLASS_COUNT> m_sums{};
};

/**
 * How often the evidence for a class reaches a threshold h though the peer is healthy:
 * exp(intercept - slope h) times an hour. Where the tail is exponential, rates can be promised that
 * are too low to be counted.
 */
struct AlarmRate
{
    double intercept{0};
    double slope{1}; //!< above 0

    /**
     * @return the threshold with this rate, from 0 to 20: a fault that is plain to see is named
     * after half a second, also where that breaks the promise
     */
    double ThresholdFor(double perHour) const;
};

/** By class; that of `healthy` means nothing. */
using AlarmRates = std::array<AlarmRate, CLASS_COUNT>;

/** Follows healthy peers, to learn how often they would raise an alarm. */
class AlarmCensus
{
  public:
    /** One peer on its way through a healthy stretch. */
    struct Stretch
    {
        ClassEvidence evidence;
        Probabilities peaks{}; //!< of the evidence since it was last 0
    };

    /**
     * Takes a tick of a healthy peer.
     * @param stretch of this peer
     * @param probability of each class
     * @param ticks that this one stands for
     */
    void Add(Stretch& stretch, const Probabilities& probability, float ticks);

    /**
     * The stretch is over.
     * @param stretch of the peer
     * @param ticks that its last one stood for
     */
    void End(Stretch& stretch, float ticks);

    /**
     * @param ticksPerHour of one peer
     * @return rates for each class
     */
    AlarmRates Fit(double ticksPerHour) const;

  private:
    /** Evidence that rose from 0 and fell back. */
    struct Excursion
    {
        float peak{0};
        float count{0}; //!< that it stands for
    };

    void Close(std::size_t failureClass, Stretch& stretch, float ticks);

    std::array<std::vector<Excursion>, CLASS_COUNT> m_excursions;
    double m_ticks{0};
};

} // namespace ns3::neural

#endif /* CLASS_DECISION_H */
