// SPDX-License-Identifier: MIT
#ifndef ELECTION_TIMEOUT_OPTION_H
#define ELECTION_TIMEOUT_OPTION_H

#include <string>
#include <vector>

namespace ns3
{

/**
 * Sets the defaults of the two attributes that --election-timeout stands for.
 * @param text TIME or TIME..TIME
 * @param serverType the name of the TypeId that has these attributes
 * @param forNs3 arguments that ns-3 has been given; warns of those that this replaces
 * @throws std::exception with one line that says what was expected
 */
void ReadElectionTimeout(const std::string& text,
                         const std::string& serverType,
                         const std::vector<std::string>& forNs3);

} // namespace ns3

#endif /* ELECTION_TIMEOUT_OPTION_H */
