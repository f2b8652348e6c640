#ifndef CALIBRATE_H
#define CALIBRATE_H

#include "model/detector/neural/calibration.h"

#include <vector>

namespace ns3::neural
{

class PeerScorer;    // peer-scorer.h
struct TrainingData; // training.h
class WindowDataset; // window-dataset.h

/**
 * @param scorer the network, without offsets
 * @param data whose validation windows are judged
 */
Calibration Calibrate(PeerScorer& scorer, const TrainingData& data);

/**
 * Measures anew what a healthy peer looks like: the rates of false alarms and what is anomalous.
 * @param scorer the network, without offsets
 * @param data whose validation windows are all of healthy peers
 * @param calibration gets both
 */
void CalibrateHealthy(PeerScorer& scorer, const TrainingData& data, Calibration& calibration);

/**
 * As CalibrateHealthy(), for a model that has learned on from these labels. Also fits its report
 * rules. Without such rules, it fits the naming offsets of the classes that occur, and if all
 * occur, the offsets of the logits.
 */
void CalibrateLabels(PeerScorer& scorer, const TrainingData& data, Calibration& calibration);

/**
 * @param dataset runs that a model was not trained on
 * @param scores of the model, with its offsets, for each window
 * @param calibration of the model
 * @param price of FitNewReports()
 * @return the calibration with new report rules
 */
Calibration CalibrateRules(const WindowDataset& dataset,
                           const std::vector<Scores>& scores,
                           const Calibration& calibration,
                           double price);

/**
 * Expects classes as often as they seem to occur, where nobody knows the truth: EstimateShares().
 * @param scorer the network, without offsets
 * @param data whose validation windows are judged
 * @param calibration gets other shares and offsets
 */
void CalibrateShares(PeerScorer& scorer, const TrainingData& data, Calibration& calibration);

} // namespace ns3::neural

#endif /* CALIBRATE_H */
