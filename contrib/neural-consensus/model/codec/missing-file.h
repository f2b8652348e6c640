// SPDX-License-Identifier: MIT
#ifndef MISSING_FILE_H
#define MISSING_FILE_H

#include <string>

namespace ns3::codec
{

/** @return the end of a message on a file that cannot be read: that it is missing, or nothing */
std::string IfMissing(const std::string& path);

} // namespace ns3::codec

#endif /* MISSING_FILE_H */
