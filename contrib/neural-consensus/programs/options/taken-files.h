// SPDX-License-Identifier: MIT
#ifndef TAKEN_FILES_H
#define TAKEN_FILES_H

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/** Keeps an output of a program from replacing an input or another output. Empty paths are ignored.
 */
class TakenFiles
{
  public:
    /**
     * @param paths of files or folders that the program reads
     * @param extensions of the files that it reads in these folders and below them
     */
    void Read(const std::vector<std::string>& paths, const std::set<std::string>& extensions = {});

    /** @throws std::invalid_argument in one line if an earlier call has taken the option's file */
    void Write(const std::string& option, const std::string& path);

  private:
    std::set<std::filesystem::path> m_files; //!< absolute, and with links resolved
};

} // namespace ns3

#endif /* TAKEN_FILES_H */
