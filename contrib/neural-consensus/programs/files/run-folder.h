// SPDX-License-Identifier: MIT
#ifndef RUN_FOLDER_H
#define RUN_FOLDER_H

#include <set>
#include <string>
#include <vector>

namespace ns3
{

/**
 * The folder of a run, which holds one whole run or none.
 *
 * A run writes into a folder of its own within. Commit() then puts its files in the place of those
 * of the run before, as that run's summary.json lists them, and leaves all others alone.
 */
class RunFolder
{
  public:
    /**
     * @param path of the folder, made if missing
     * @param files that the run will leave, by the names in RunFiles()
     * @param inputs files that the run reads
     * @throws std::runtime_error in one line, before anything has changed: where one of the files
     *         stands there and is no run's, an input would be replaced, or another run is writing
     */
    RunFolder(std::string path,
              std::set<std::string> files,
              const std::vector<std::string>& inputs);
    /** Removes what was not committed. */
    ~RunFolder();

    RunFolder(const RunFolder&) = delete;
    RunFolder& operator=(const RunFolder&) = delete;

    /** @return folder to write into */
    std::string Unfinished() const;

    /** @return all files of the run: those written so far, summary.json and the report */
    std::vector<std::string> List() const;

    /**
     * Replaces the earlier run.
     * @throws std::runtime_error in one line where that is not possible
     */
    void Commit();

  private:
    std::set<std::string> Written() const;
    void RefuseStrangers() const;
    void RefuseForeignFolders() const;
    void MakeSureOfPlace() const;
    void RemoveReplaced() const;

    std::string m_path;
    std::set<std::string> m_files;
    std::set<std::string> m_replaced; //!< files of earlier runs, by their paths within the folder
    int m_lock{-1};
    bool m_isWhole{true}; //!< unless Commit() ended half-way
};

/** @return whether the programs of the project drew this page or picture, which say so in it */
bool IsDrawn(const std::string& file);

/**
 * @param file that a program is about to write
 * @throws std::runtime_error in one line where it holds data of a run, whose other files would then
 *         no longer fit; pages and pictures of a run may be drawn again
 */
void RefuseFileOfRun(const std::string& file);

} // namespace ns3

#endif /* RUN_FOLDER_H */
