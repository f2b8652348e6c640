// SPDX-License-Identifier: MIT
#ifndef PROVENANCE_H
#define PROVENANCE_H

#include <string>

/**
 * @file
 * Which sources and which files a result comes from.
 */
namespace ns3
{

/**
 * @return the commit that was built, with `-dirty` where files had changed since; nothing where the
 *         sources were no checkout of git
 */
std::string BuiltCommit();

/**
 * @param path of a file, or of one that came with the module (neural::OwnOrShippedFile())
 * @return its SHA-256 in hexadecimal digits
 * @throws std::runtime_error in one line where it cannot be read
 */
std::string Sha256Of(const std::string& path);

} // namespace ns3

#endif /* PROVENANCE_H */
