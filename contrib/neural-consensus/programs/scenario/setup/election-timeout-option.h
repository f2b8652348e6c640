// SPDX-License-Identifier: MIT
#ifndef ELECTION_TIMEOUT_OPTION_H
#define ELECTION_TIMEOUT_OPTION_H

#include <string>

namespace ns3
{

/**
 * Sets the defaults of the two attributes that --election-timeout stands for.
 * @param text TIME or TIME..TIME
 * @param serverType the name of the TypeId that has these attributes
 * @throws std::exception with one line that says what was expected
 */
void ReadElectionTimeout(const std::string& text, const std::string& serverType);

} // namespace ns3

#endif /* ELECTION_TIMEOUT_OPTION_H */
