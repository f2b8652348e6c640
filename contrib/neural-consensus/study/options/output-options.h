// SPDX-License-Identifier: MIT
#ifndef OUTPUT_OPTIONS_H
#define OUTPUT_OPTIONS_H

#include <boost/program_options/variables_map.hpp>

namespace ns3
{

/**
 * Only --out may name the model that a program starts from, and so change it in place.
 * @throws std::invalid_argument if an output would replace an input or another output
 */
void RefuseClashingOutputs(const boost::program_options::variables_map& values);

} // namespace ns3

#endif /* OUTPUT_OPTIONS_H */
