// SPDX-License-Identifier: MIT
#ifndef NAMING_OFFSETS_H
#define NAMING_OFFSETS_H

#include "model/detector/neural/class-offsets.h"

namespace ns3::neural
{

/**
 * The most probable class is right most often, but hardly ever a rare one, though F1 counts that as
 * much as any. Offsets on the logarithms of the probabilities make up for it.
 * @param rows that were not learnt from
 * @param offsets of FitClassOffsets(), which the rows are without
 * @return offsets with which the class that is named has the highest mean F1. `pre-failure` counts
 * half: it costs the F1 of `slow`
 */
ClassOffsets FitNamingOffsets(const std::vector<JudgedRow>& rows, const ClassOffsets& offsets);

} // namespace ns3::neural

#endif /* NAMING_OFFSETS_H */
