// SPDX-License-Identifier: MIT
#include "report-page.h"

#include "file-names.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/files/atomic-file.h"
#include "run-data.h"
#include "study-data.h"

#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <iterator>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return the content of a part of the page that comes with the project */
std::string
Part(const std::string& name)
{
    const std::string path = neural::ShippedFile(name);
    std::ifstream file(path, std::ios::binary);
    std::string content{std::istreambuf_iterator<char>(file), {}};
    if (content.empty())
    {
        throw std::runtime_error(
            "no " + name +
            (name.starts_with("d3/")
                 ? ": install Debian's package node-d3, and configure the build again"
                 : ": expected the files of the project"));
    }
    return content;
}

/** Replaces the comment `<!-- name -->` of the page. */
void
Insert(std::string& page, const std::string& name, const std::string& content)
{
    const std::string mark = "<!-- " + name + " -->";
    page.replace(page.find(mark), mark.size(), content);
}

/** @return JSON that ends no script element, whatever its texts are */
std::string
ForScript(const nlohmann::ordered_json& data)
{
    const std::string text = data.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    std::string safe;
    safe.reserve(text.size());
    for (const char c : text)
    {
        if (c == '<') // only inside of texts
        {
            safe += "\\u003c";
        }
        else
        {
            safe += c;
        }
    }
    return safe;
}

/**
 * Puts a page together from its parts in page/, which are shipped as report/, and writes it.
 * @param name of the page there
 * @param scripts that it runs
 * @param data for them
 * @param file to write
 */
void
WritePage(const std::string& name,
          std::initializer_list<const char*> scripts,
          const nlohmann::ordered_json& data,
          const std::string& file)
{
    std::string code;
    for (const char* script : scripts)
    {
        code += Part(std::string("report/") + script + ".js");
    }
    std::string page = Part("report/page.html");
    Insert(page, "body", Part("report/" + name + ".html"));
    Insert(page, "style", Part("report/page.css"));
    Insert(page, "licence of D3", Part("d3/copyright"));
    Insert(page, "D3", Part("d3/d3.min.js"));
    Insert(page, "code", code);
    Insert(page, "data", ForScript(data)); // last, since it may hold anything
    AtomicFile out(file);
    out.Stream() << page;
    out.Commit();
}

void
WriteRuns(nlohmann::ordered_json runs, const std::string& file)
{
    FileNames names;
    for (const auto& run : runs)
    {
        names.AddFilesOfRun(run.at("summary"));
    }
    names.Shorten(runs);
    WritePage("run",
              {"run", "table", "sheet", "timeline", "network", "why", "details", "story", "main"},
              runs,
              file);
}

/** @return the name of a run: that of its folder */
std::string
NameOfRun(const std::string& folder)
{
    return std::filesystem::weakly_canonical(folder).filename().string();
}

} // namespace

void
CheckReportParts()
{
    for (const char* part : {"report/page.html", "d3/copyright", "d3/d3.min.js"})
    {
        Part(part);
    }
}

void
WriteReport(const std::vector<std::string>& folders, const std::string& file)
{
    nlohmann::ordered_json runs = nlohmann::ordered_json::array();
    for (const std::string& folder : folders)
    {
        const std::string name = NameOfRun(folder);
        const bool isTaken = !runs.empty() && runs.front()["name"] == name;
        runs.push_back(ReadRunData(folder, isTaken ? name + "#2" : name, false));
    }
    WriteRuns(std::move(runs), file);
}

void
WriteReportOf(const std::string& folder,
              const std::string& future,
              const std::string& file,
              bool quiet)
{
    WriteRuns(nlohmann::ordered_json::array({ReadRunData(folder, NameOfRun(future), quiet)}), file);
}

void
WriteStudyReport(const std::string& folder, const std::string& file)
{
    WritePage("study",
              {"table", "study"},
              ReadStudyData(folder, std::filesystem::absolute(file).parent_path().string()),
              file);
}

} // namespace ns3
