// SPDX-License-Identifier: MIT
#ifndef SHIPPED_FILE_H
#define SHIPPED_FILE_H

#include <set>
#include <string>

/**
 * @file
 * Finds the models and named scenarios that come with the module: in share/neural-consensus of the
 * nearest folder above the module's library that has it. An installation copies them there, and a
 * build links them there.
 */
namespace ns3::neural
{

/** @return the file that the code or data at `address` was loaded from, links resolved; or nothing
 */
std::string FileOf(const void* address);

/**
 * @param path as in the repository, such as `models/core.ncm`
 * @return where that file is; `path` as it stands where no such file came with the module
 */
std::string ShippedFile(const std::string& path);

/**
 * @param folder as in the repository, such as `configs/presets`
 * @param extension such as `.ini`
 * @return the names of such files that came with the module, without the extension
 */
std::set<std::string> ShippedNames(const std::string& folder, const std::string& extension);

/** @return the path that ShippedFile() finds a file by, such as `models/core.ncm`; others as they
 * are */
std::string NameOfShippedFile(const std::string& file);

/** @return `path` where the user has such a file, otherwise ShippedFile() */
std::string OwnOrShippedFile(const std::string& path);

} // namespace ns3::neural

#endif /* SHIPPED_FILE_H */
