// SPDX-License-Identifier: MIT
#include "study-data.h"

#include "file-names.h"
#include "model/codec/text-table.h"
#include "programs/files/line-reader.h"
#include "run-data.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <openssl/evp.h>
#include <vector>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;
namespace fs = std::filesystem;

std::string
Base64Of(const fs::path& path)
{
    std::ifstream file(path, std::ios::binary);
    const std::string bytes{std::istreambuf_iterator<char>(file), {}};
    std::vector<unsigned char> text(4 * ((bytes.size() + 2) / 3) + 1);
    const int length = EVP_EncodeBlock(text.data(),
                                       reinterpret_cast<const unsigned char*>(bytes.data()),
                                       static_cast<int>(bytes.size()));
    return {text.begin(), text.begin() + length};
}

/** A cell may also be a ratio or a unit, such as 3/4.5 or ops/s. */
bool
EndsInExtension(const std::string& cell)
{
    const std::string extension = fs::path(cell).extension().string();
    return extension.size() > 1 && std::isalpha(static_cast<unsigned char>(extension[1])) != 0;
}

Json
ReadTable(const fs::path& path, FileNames& names)
{
    constexpr std::size_t MOST = 500;
    LineReader lines(path.string(), "a table");
    codec::TextTable table(lines.Lines());
    codec::TextTable::Row row;
    if (!table.ReadHeader([](const auto& /* cells */) { return true; }, row))
    {
        return nullptr;
    }
    Json header = row;
    Json rows = Json::array();
    std::size_t count = 0;
    for (; table.Next(row); ++count)
    {
        if (count < MOST)
        {
            rows.push_back(row);
            for (const auto& each : row)
            {
                const std::string cell(each);
                names.AddFilesIn(EndsInExtension(cell) ? cell : "");
            }
        }
    }
    return {{"name", path.filename().string()},
            {"header", std::move(header)},
            {"rows", std::move(rows)},
            {"count", count}};
}

/** @return the table, with what is wrong where it is no good; null of an empty file */
Json
TryToReadTable(const fs::path& path, FileNames& names)
{
    try
    {
        return ReadTable(path, names);
    }
    catch (const std::runtime_error& error)
    {
        names.AddFilesIn(path.string());
        return {{"name", path.filename().string()}, {"problem", error.what()}};
    }
}

Json
ReadRun(const fs::path& summary, const fs::path& study, const fs::path& page, FileNames& names)
{
    const Json run = ReadSummary(summary.string());
    names.AddFilesOfRun(run);
    const fs::path folder = summary.parent_path();
    const fs::path report = folder / "report.html";
    return {{"folder", folder.lexically_relative(study).generic_string()},
            {"report", fs::exists(report) ? fs::proximate(report, page).generic_string() : ""},
            {"command", run.value("command", "")},
            {"seed", run.at("seed").at("RngRun")},
            {"options", run.at("options")},
            {"safety", run.value("safety", Json())},
            {"clients", run.value("clients", Json())}};
}

} // namespace

Json
ReadStudyData(const std::string& folder, const std::string& page)
{
    std::vector<fs::path> files;
    if (fs::is_directory(folder))
    {
        files.assign(fs::recursive_directory_iterator(folder), fs::recursive_directory_iterator());
    }
    std::ranges::sort(files);
    Json study{{"name", fs::exists(folder) ? fs::canonical(folder).filename().string() : folder},
               {"pictures", Json::array()},
               {"tables", Json::array()},
               {"runs", Json::array()}};
    FileNames names;
    for (const fs::path& file : files)
    {
        const bool isAtTop = fs::equivalent(file.parent_path(), folder);
        if (isAtTop && file.extension() == ".png")
        {
            study["pictures"].push_back(
                {{"name", file.filename().string()}, {"base64", Base64Of(file)}});
        }
        else if (isAtTop && file.extension() == ".csv")
        {
            const Json table = TryToReadTable(file, names);
            if (!table.is_null())
            {
                study["tables"].push_back(table);
            }
        }
        else if (file.filename() == "summary.json")
        {
            study["runs"].push_back(ReadRun(file, folder, page, names));
        }
    }
    if (study["pictures"].empty() && study["tables"].empty() && study["runs"].empty())
    {
        throw std::runtime_error(folder +
                                 " has no summary.json, tables or pictures: expected a folder that "
                                 "consensus-scenario or a study wrote to the end");
    }
    names.Shorten(study["tables"]);
    for (Json& run : study["runs"])
    {
        names.Shorten(run["command"]);
        names.Shorten(run["options"]);
    }
    return study;
}

} // namespace ns3
