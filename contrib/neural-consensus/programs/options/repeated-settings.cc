// SPDX-License-Identifier: MIT
#include "repeated-settings.h"

#include <iostream>
#include <map>
#include <set>

namespace ns3
{

void
WarnOfRepeatedSettings(const std::vector<std::string>& settings)
{
    static std::set<std::string> named; // a text may be read again for each device
    std::map<std::string, std::string> latest;
    for (const std::string& setting : settings)
    {
        const auto equals = setting.find('=');
        if (equals == std::string::npos)
        {
            continue;
        }
        std::string& earlier = latest[setting.substr(0, equals)];
        if (!earlier.empty() && earlier != setting && named.insert(earlier).second)
        {
            std::cerr << "neural-consensus: " << earlier << " has no effect: " << setting
                      << " follows it" << std::endl;
        }
        earlier = setting;
    }
}

} // namespace ns3
