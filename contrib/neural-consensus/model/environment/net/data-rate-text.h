#ifndef DATA_RATE_TEXT_H
#define DATA_RATE_TEXT_H

#include "ns3/data-rate.h"

#include <optional>
#include <string>

namespace ns3
{

/** @return the data rate above 0 that the text is, a number with its unit as 100Mbps, 10Mbit/s or
 * 5MB/s */
std::optional<DataRate> ParseDataRate(const std::string& text);

} // namespace ns3

#endif /* DATA_RATE_TEXT_H */
