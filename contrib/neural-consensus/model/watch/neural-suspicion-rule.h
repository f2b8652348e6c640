// SPDX-License-Identifier: MIT
#ifndef NEURAL_SUSPICION_RULE_H
#define NEURAL_SUSPICION_RULE_H

#include "neural-failure-detector.h"
#include "neural-observer.h"

#include "ns3/failure-detector-bank.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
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
 * Suspects a peer when its forecast says so (forecast::ForecastDetector). Beyond the profile CORE
 * also when most observers doubt, each by a forecast that waits less; with half of the promise
 * each.
 */
class NeuralFailureDetector::ForecastRule : public Rule
{
  public:
    /**
     * @param detector that asks, set up
     * @param model file with the forecast
     */
    ForecastRule(NeuralFailureDetector& detector, const std::string& model);
    ~ForecastRule() override;

    void SetUp(bool up) override;
    void OnArrival(std::size_t index, const detection::PeerArrival& arrival) override;

  private:
    detection::SuspicionSource* AddTo(FailureDetectorBank& bank,
                                      const detection::DetectorSpec& spec);
    void Revise(uint32_t target);

    NeuralFailureDetector& m_detector;
    Ptr<FailureDetectorBank> m_bank; //!< decides alone
    Ptr<FailureDetectorBank>
        m_votes; //!< decides with others, for all detectors of the node; or null
    std::vector<detection::SuspicionSource*> m_sources; //!< what each of them says
};

/**
 * The rules that models of version 4 and earlier were made for, by the classes that a model sees
 * and by records of silences. Also for models from elsewhere, which have no forecast.
 *
 * The level is the summed probability of SuspectClasses, and a peer is suspected from
 * SuspicionThreshold on. For that the row of the moment is scored in place of the last tick's, too:
 * - when a heartbeat is overdue (OverdueFactor mean intervals and OverdueDeviations standard
 *   deviations after the last one), and every OverdueRepeat from then on until a heartbeat arrives
 *   or the peer is suspected;
 * - when a message arrives from a suspected peer.
 * With Mistakes, they suspect a peer after a silence that is rare by a record of silences instead
 * (neural::ToleratedSilence()). Silence for HardTimeout is suspicion at level 1 whatever the
 * network says.
 */
class NeuralFailureDetector::ClassRule : public Rule
{
  public:
    explicit ClassRule(NeuralFailureDetector& detector);
    ~ClassRule() override;

    void SetUp(bool up) override;
    void OnArrival(std::size_t index, const detection::PeerArrival& arrival) override;
    void OnRow(std::size_t index) override;
    void OnScores(std::size_t index, const Request& request, const neural::Scores& scores) override;

  private:
    /** What it knows of one peer. */
    struct Watch
    {
        bool silent{false}; //!< the hard timeout has struck
        uint64_t ticks{0};  //!< rows in this life
        EventId overdue;    //!< the next look at an overdue heartbeat
        std::array<std::chrono::nanoseconds, 2> patience{}; //!< with silences, by SilenceScope
        std::chrono::nanoseconds patienceMade{};            //!< own clock when it was
        EventId hard;                                       //!< when it may have run out
    };

    /** @return whether there is little yet that a silence could be compared with */
    bool IsYetToLearn() const;

    /** @return whether a message of the peer is missing */
    bool IsSilent(std::size_t index) const;

    /** @return own clock when the peer is to be suspected for its silence */
    std::chrono::nanoseconds EndOfPatience(std::size_t index);
    void MakePatience(std::size_t index);

    /** Has the peer scored as of this moment. @return whether the model has seen enough of it */
    bool LookAt(std::size_t index);
    void OnOverdueTimer(std::size_t index);
    void OnOverdue(std::size_t index);
    void OnHardTimer(std::size_t index);
    void OnHard(std::size_t index);

    NeuralFailureDetector& m_detector;
    double m_threshold;                //!< from which a summed probability is suspicion
    Time m_longest;                    //!< silence that is ever tolerated
    std::vector<Watch> m_watches;      //!< by index
    std::chrono::nanoseconds m_born{}; //!< own clock when this life began
};

} // namespace ns3

#endif /* NEURAL_SUSPICION_RULE_H */
