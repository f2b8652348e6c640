#ifndef FEATURE_COLUMNS_H
#define FEATURE_COLUMNS_H

#include "neural-types.h"

#include <cstddef>
#include <string>
#include <vector>

/**
 * @file
 * Features by name: models see some of those that a recording has, and earlier recordings lack some
 * of those that there are today.
 */
namespace ns3::neural
{

/**
 * @param features that are known
 * @return their places in a row, which are the same in each profile that has them
 */
std::vector<std::size_t> ColumnsOf(const std::vector<std::string>& features);

/** @return features that recordings of earlier versions do not have */
const std::vector<std::string>& LaterFeatures();

/**
 * @param names of the features that a recording has
 * @param profile that it is of
 * @return what is missing of the profile, in its order
 * @throws std::invalid_argument naming one that every recording has
 */
std::vector<std::string> MissingFeatures(const std::vector<std::string>& names, Profile profile);

/**
 * @param rows of a recording, one after the other
 * @param names of their features
 * @param profile that they are to be of
 * @return the rows in the order of FeatureNames(profile), with 0 for what is missing
 */
std::vector<float> ArrangeRows(const std::vector<float>& rows,
                               const std::vector<std::string>& names,
                               Profile profile);

} // namespace ns3::neural

#endif /* FEATURE_COLUMNS_H */
