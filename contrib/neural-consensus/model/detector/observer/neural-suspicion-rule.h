// SPDX-License-Identifier: MIT
#ifndef NEURAL_SUSPICION_RULE_H
#define NEURAL_SUSPICION_RULE_H

#include "neural-failure-detector.h"
#include "neural-observer.h"

#include <chrono>
#include <cstdint>
#include <vector>

namespace ns3
{

/** Decides when a NeuralFailureDetector suspects a peer. Peers are known by their index there. */
class NeuralFailureDetector::Rule
{
  public:
    virtual ~Rule() = default;

    /** The observing process starts, or dies. */
    virtual void SetUp(bool up) = 0;

    /** A message of the peer arrived. */
    virtual void OnArrival(std::size_t index, const detection::PeerArrival& arrival) = 0;

    /** The row of a tick was submitted. */
    virtual void OnRow(std::size_t /* index */)
    {
    }

    /** The model scored a row, after the verdict on it if it was a tick's. */
    virtual void OnScores(std::size_t /* index */, const Request&, const neural::Scores&)
    {
    }
};

/**
 * Suspects a peer when the classifier says so: the level is the summed probability of
 * SuspectClasses, and SuspicionThreshold is its limit. Silence for HardTimeout is suspicion at
 * level 1 whatever the classifier says.
 *
 * A model that can be asked between ticks also scores the row of the moment:
 * - when a heartbeat is overdue (OverdueFactor mean intervals and OverdueDeviations standard
 *   deviations after the last one), and every OverdueRepeat from then on until a heartbeat arrives
 *   or the peer is suspected;
 * - when a message arrives from a suspected peer.
 * With other models, a peer that ends a silence of two periods is trusted until the next tick.
 */
class NeuralFailureDetector::ClassifierRule : public Rule
{
  public:
    explicit ClassifierRule(NeuralFailureDetector& detector);

    void SetUp(bool up) override;
    void OnArrival(std::size_t index, const detection::PeerArrival& arrival) override;
    void OnRow(std::size_t index) override;
    void OnScores(std::size_t index, const Request& request, const neural::Scores& scores) override;

  private:
    /** What it knows of one peer. */
    struct Watch
    {
        bool silent{false};                     //!< the hard timeout has struck
        uint64_t ticks{0};                      //!< rows in this life
        EventId overdue;                        //!< the next look at an overdue heartbeat
        EventId hard;                           //!< when the hard timeout may strike
        std::chrono::nanoseconds lastArrival{}; //!< own clock; only without looks between ticks
    };

    /** Has the peer scored if its heartbeat is overdue, and waits for the next such moment. */
    void CheckOverdue(std::size_t index);

    /** Suspects the peer if its silence has lasted for m_longest, and otherwise waits for that. */
    void CheckSilence(std::size_t index);

    /** Has the peer scored as of this moment. @return whether the model has seen enough of it */
    bool LookAt(std::size_t index);
    void OnOverdueTimer(std::size_t index);
    void OnHardTimer(std::size_t index);

    NeuralFailureDetector& m_detector;
    Time m_longest;                    //!< silence that is ever tolerated
    std::vector<Watch> m_watches;      //!< by index
    std::chrono::nanoseconds m_born{}; //!< own clock when this life began
};

} // namespace ns3

#endif /* NEURAL_SUSPICION_RULE_H */
