// SPDX-License-Identifier: MIT
#include "detector-list.h"

#include <sstream>

namespace ns3::detection
{

bool
AppendDetectors(const std::string& list, std::vector<std::string>& detectors)
{
    std::istringstream parts(list);
    for (std::string part; std::getline(parts, part, ',');)
    {
        const auto equals = part.find('=');
        const bool isKey = equals != std::string::npos && part.find(':') > equals;
        if (!isKey)
        {
            detectors.push_back(part);
        }
        else if (detectors.empty())
        {
            return false;
        }
        else
        {
            detectors.back() += "," + part;
        }
    }
    return true;
}

} // namespace ns3::detection
