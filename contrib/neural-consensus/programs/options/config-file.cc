// SPDX-License-Identifier: MIT
#include "config-file.h"

#include "model/codec/input-file.h"
#include "model/codec/json-text.h"
#include "model/codec/missing-file.h"
#include "model/codec/text-table.h"

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>

namespace ns3
{

namespace po = boost::program_options;
using codec::Trimmed;

namespace
{

bool
IsQuote(char c)
{
    return c == '"' || c == '\'';
}

/** @return where a comment begins: with a # or, behind a blank, with a ; outside of quotes */
std::size_t
CommentIn(std::string_view line)
{
    char quote = '\0';
    for (std::size_t at = 0; at < line.size(); ++at)
    {
        const char c = line[at];
        const bool isBehindBlank = at == 0 || line[at - 1] == ' ' || line[at - 1] == '\t' ||
                                   (at > 1 && line.substr(at - 2, 2) == "\xc2\xa0"); // U+00A0
        if (quote == '\0' && (c == '#' || (c == ';' && isBehindBlank)))
        {
            return at;
        }
        if (IsQuote(c) && (quote == '\0' || quote == c))
        {
            quote = quote == '\0' ? c : '\0';
        }
    }
    return line.size();
}

std::string_view
WithoutQuotes(std::string_view value)
{
    const bool isQuoted =
        value.size() > 1 && IsQuote(value.front()) && value.back() == value.front();
    return isQuoted ? value.substr(1, value.size() - 2) : value;
}

/** Takes the first word off a line. */
std::string_view
TakeWord(std::string_view& line)
{
    const std::size_t end = std::min(line.find_first_of(" \t"), line.size());
    const std::string_view word = line.substr(0, end);
    line = Trimmed(line.substr(end));
    return word;
}

/** @return the name as the option is described, where only the letter case is another */
std::string
KnownName(std::string_view name, const po::options_description& known)
{
    const std::string lower = codec::LowerCase(name);
    for (const auto& option : known.options())
    {
        if (option->match(lower, false, true, false) == po::option_description::full_match)
        {
            return option->long_name();
        }
    }
    return std::string(name);
}

po::option
ToOption(const std::string& name, const std::string& value, const po::options_description& known)
{
    po::option option;
    option.string_key = KnownName(name, known);
    option.value.push_back(value);
    option.unregistered = known.find_nothrow(option.string_key, false) == nullptr;
    return option;
}

StoredRun
StoredRunOf(const nlohmann::ordered_json& summary)
{
    using Pointer = nlohmann::ordered_json::json_pointer;
    const auto textAt = [&summary](const Pointer& key) {
        return summary.contains(key) && summary[key].is_string() ? summary[key].get<std::string>()
                                                                 : "";
    };
    StoredRun stored;
    stored.commit = textAt(Pointer("/project/commit"));
    // The commit goes into a command for the user to paste. It may end in -dirty.
    stored.commit.resize(
        std::min(stored.commit.find_first_not_of("0123456789abcdef"), stored.commit.size()));
    for (const std::string part : {"models", "inputs"})
    {
        const auto files = summary.value(part, nlohmann::ordered_json::object());
        for (const auto& [name, file] : files.items())
        {
            if (const std::string hash = textAt(Pointer() / part / name / "sha256"); !hash.empty())
            {
                stored.hashes[name] = hash;
            }
        }
    }
    return stored;
}

/** @return the value of NAME=VALUE, if it has a # in the middle and is the name of a file */
std::optional<std::string>
PathWithHash(std::string_view line, const std::string& name, const po::options_description& known)
{
    std::string_view value = Trimmed(line.substr(line.find('=') + 1));
    for (const char* const comment : {" #", "\t#", " ;", "\t;", "# "})
    {
        value = Trimmed(value.substr(0, value.find(comment)));
    }
    if (!value.contains('#') || value.starts_with('#') || IsQuote(value.front()))
    {
        return std::nullopt;
    }
    const po::option_description* option = known.find_nothrow(KnownName(name, known), false);
    const std::string placeholder = option != nullptr ? option->semantic()->name() : "";
    std::error_code ignored;
    const bool isPath =
        placeholder == "DIR" || placeholder == "FILE" || std::filesystem::exists(value, ignored);
    return isPath ? std::optional<std::string>(value) : std::nullopt;
}

/** Takes the options and the seed from the summary of a run, whose first line is the next one. */
std::vector<po::option>
ReadSummary(codec::TextLines& lines,
            const std::string& path,
            const po::options_description& known,
            StoredRun* stored)
{
    using Json = nlohmann::ordered_json;
    Json summary = Json::parse(codec::ReadJsonText(lines), nullptr, false);
    if (!summary.is_object() || !summary.contains("options") || !summary.contains("seed"))
    {
        throw std::runtime_error("configuration " + path +
                                 ": expected lines NAME=VALUE, or the summary.json of a run");
    }
    if (stored != nullptr)
    {
        *stored = StoredRunOf(summary);
    }
    const std::string command = summary.value("command", Json()).dump();
    for (const auto& [name, zero] : IMPAIRMENTS_OF_TOPOLOGY)
    {
        Json& given = summary["options"];
        if (given.contains(name) && given[name] == zero &&
            command.find(std::string(" --") + name + "=") == std::string::npos)
        {
            given.erase(name);
        }
    }
    std::vector<po::option> options;
    const auto add = [&](const std::string& name, const Json& value) {
        const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
        options.push_back(ToOption(name, text, known));
    };
    for (const char* const part : {"options", "seed"})
    {
        for (const auto& [name, value] : summary[part].items())
        {
            if (value.is_array() && !value.empty() && !known.find_nothrow(name, false))
            {
                add(name, value.back()); // of an attribute, which has overridden the others
                continue;
            }
            for (const Json& each : value.is_array() ? value : Json::array({value}))
            {
                add(name, each);
            }
        }
    }
    return options;
}

} // namespace

std::vector<po::option>
ReadConfigFile(const std::string& path, const po::options_description& known, StoredRun* stored)
{
    codec::InputFile file(path);
    if (!file)
    {
        throw std::runtime_error("cannot read configuration " + path +
                                 ": expected an INI file with lines NAME=VALUE" +
                                 codec::IfMissing(path));
    }
    codec::TextLines lines(file, "configuration " + path);
    std::vector<po::option> options;
    bool hasSection = false;
    for (std::string_view whole; lines.Next(whole);)
    {
        const std::string_view line = Trimmed(whole.substr(0, CommentIn(whole)));
        if (line.empty())
        {
            continue;
        }
        if (line.front() == '{' && options.empty() && !hasSection)
        {
            lines.Again();
            return ReadSummary(lines, path, known, stored);
        }
        if (line.front() == '[' && line.back() == ']')
        {
            if (hasSection || !options.empty())
            {
                lines.Refuse("a section " + std::string(line) +
                             " below other options: expected the options of one run");
            }
            hasSection = true;
            continue;
        }
        const std::size_t equals = line.find('=');
        std::string_view rest = line;
        const std::string_view word = TakeWord(rest);
        std::string_view name = Trimmed(line.substr(0, equals));
        std::string_view value =
            equals == std::string_view::npos ? "" : Trimmed(line.substr(equals + 1));
        if ((word == "default" || word == "global") && !rest.empty() && rest.front() != '=')
        {
            name = TakeWord(rest);
            value = rest;
        }
        else if (equals == std::string_view::npos)
        {
            lines.Refuse("'" + std::string(line.substr(0, 80)) + "': expected a line NAME=VALUE");
        }
        if (name.substr(0, 2) == "--")
        {
            name.remove_prefix(2);
        }
        const auto uncut = PathWithHash(whole, std::string(name), known);
        options.push_back(
            ToOption(std::string(name), uncut.value_or(std::string(WithoutQuotes(value))), known));
    }
    return options;
}

} // namespace ns3
