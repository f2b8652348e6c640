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
 * @param model sees the last rows again, from an empty state
 * @param histories of the pairs whose observers run
 * @param incident of slowness or of a lie
 * @param cases as for Rescore
 * @return for each case, the mean log odds of the incident's observers
 */
std::vector<float> RescorePairs(const PairModel& model,
                                const std::map<Path, const PairHistory*>& histories,
                                const Incident& incident,
                                std::span<const Counterfactual> cases);

} // namespace ns3::neural

#endif /* PAIR_RESCORING_H */
