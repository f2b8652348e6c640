#ifndef WINDOW_SCORES_H
#define WINDOW_SCORES_H

#include "model/detector/neural/peer-scorer.h"

#include <cstdint>
#include <vector>

namespace ns3::neural
{

class WindowDataset;

/**
 * Shows a model whole runs, as it would see them live, and notes its scores.
 * @param scorer the model; what it remembers is lost
 * @param dataset with the features that it sees
 * @param runs indices of runs in the dataset
 * @param wanted of the scores
 * @return a score for each window of the dataset, left as it is made for those of other runs and
 * those that are past the cap of their stretch
 */
std::vector<Scores> ScoreWindows(PeerScorer& scorer,
                                 const WindowDataset& dataset,
                                 const std::vector<uint32_t>& runs,
                                 PeerScorer::Wanted wanted);

} // namespace ns3::neural

#endif /* WINDOW_SCORES_H */
