// SPDX-License-Identifier: MIT
#ifndef EVALUATION_PICTURES_H
#define EVALUATION_PICTURES_H

#include "evaluation.h"

#include <iosfwd>

namespace ns3::neural
{

/** Draws as SVG which share of each true class gets which class of the model. */
void DrawConfusionMatrix(const Evaluation& evaluation, std::ostream& out);

/** Draws as SVG how often the likeliest class is right, against its probability. */
void DrawReliability(const Evaluation& evaluation, std::ostream& out);

} // namespace ns3::neural

#endif /* EVALUATION_PICTURES_H */
