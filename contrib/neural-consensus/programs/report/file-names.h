// SPDX-License-Identifier: MIT
#ifndef FILE_NAMES_H
#define FILE_NAMES_H

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace ns3
{

/**
 * Takes the folders off the names of files in a report, since a report gets published. Files of
 * one name in several folders stay apart, as net.csv and net.csv#2.
 */
class FileNames
{
  public:
    /** Notes the files of the options and the models in the summary of a run. */
    void AddFilesOfRun(const nlohmann::ordered_json& summary);

    /** Notes the files in the value of an option, such as radios:FILE or neural:model=FILE. */
    void AddFilesIn(std::string value);

    /** Replaces each path that was noted by its name, in all texts and keys. */
    void Shorten(nlohmann::ordered_json& data) const;

  private:
    void AddPath(std::string_view path);
    std::string Shortened(std::string text) const;

    /** One path may be the end of another. */
    struct LongestFirst
    {
        bool operator()(const std::string& a, const std::string& b) const
        {
            return a.size() != b.size() ? a.size() > b.size() : a < b;
        }
    };

    std::map<std::string, std::string, LongestFirst> m_names; //!< by path
    std::map<std::string, unsigned> m_counts;                 //!< of the paths that end in a name
};

} // namespace ns3

#endif /* FILE_NAMES_H */
