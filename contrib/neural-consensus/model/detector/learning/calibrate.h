#ifndef CALIBRATE_H
#define CALIBRATE_H

#include "adaptation.h"
#include "model/detector/neural/calibration.h"

#include <optional>
#include <vector>

namespace ns3::neural
{

class PeerScorer; // peer-scorer.h

/** The mean F1 that twice as many wrong reports have to buy. */
constexpr double USUAL_REPORT_PRICE = 0.02;

/**
 * Measures a new network, and fits its report rules.
 * @param scorer the network, without offsets
 * @param data whose validation windows are judged
 * @param offsets of its logits, if they are not to be fitted
 */
Calibration Calibrate(PeerScorer& scorer,
                      const TrainingData& data,
                      std::optional<ClassOffsets> offsets);

/**
 * Calibrates a network for another deployment. Labels fit its report rules, healthy runs raise
 * their thresholds, and both say what is anomalous. Other runs tell how often each class occurs.
 * @param scorer the network, without offsets
 * @param data whose validation windows are judged
 * @param known what is known about the data
 * @param calibration of the network, which is changed
 */
void Recalibrate(PeerScorer& scorer,
                 const TrainingData& data,
                 Known known,
                 Calibration& calibration);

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

} // namespace ns3::neural

#endif /* CALIBRATE_H */
