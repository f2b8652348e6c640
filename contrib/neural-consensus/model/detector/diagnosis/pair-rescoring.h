// SPDX-License-Identifier: MIT
#ifndef PAIR_RESCORING_H
#define PAIR_RESCORING_H

#include "counterfactual.h"
#include "model/detector/neural/peer-scorer.h"
#include "pair-history.h"

namespace ns3::neural
{

/** A model that judges each pair, as far as an explanation needs it. */
struct PairModel
{
    /** Takes the rows of the pairs at each tick, the oldest first, and scores the last tick. */
    using Score = std::function<std::vector<Scores>(const std::vector<PeerPair>& pairs,
                                                    const std::vector<std::vector<float>>& ticks)>;

    /** @return for how many ticks it sees a pair again */
    std::size_t Ticks() const;

    ModelConfig config;
    Score score;
};

/** @return the log odds of a class, where `slow` and `pre-failure` count together */
float OddsIn(const Scores& scores, FailureClass failureClass);

/**
 * The model sees the last rows again, from an empty state. If it then does not report, it first
 * sees usual rows for a while, since it may learn a baseline.
 *
 * @param model has to live as long as the result
 * @param histories of the pairs whose observers run
 * @param incident of slowness or of a lie
 * @param usualRows as in a Counterfactual
 * @return what gives the mean log odds of the incident's observers, or for a lie the highest; null
 *         if the model does not report the incident again
 */
Rescore RescoreOfPairs(const PairModel& model,
                       std::map<Path, const PairHistory*> histories,
                       const Incident& incident,
                       const std::map<Path, std::vector<float>>& usualRows);

} // namespace ns3::neural

#endif /* PAIR_RESCORING_H */
