// SPDX-License-Identifier: MIT
#include "file-names.h"

#include "model/codec/text-values.h"

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>

namespace ns3
{

using Json = nlohmann::ordered_json;

void
FileNames::AddFilesOfRun(const Json& summary)
{
    for (const Json& option : summary.at("options"))
    {
        for (const Json& value : option) // one, or those of a list
        {
            AddFilesIn(value.is_string() ? value.get<std::string>() : "");
        }
    }
    const Json models = summary.value("models", Json::object());
    for (const auto& model : models.items())
    {
        AddPath(model.key());
    }
}

void
FileNames::AddFilesIn(std::string value)
{
    constexpr std::string_view RADIOS = "radios:";
    const std::size_t equals = value.find('=');
    const bool startsWithKey = equals < value.find('/');
    if (boost::starts_with(value, RADIOS))
    {
        AddPath(value.substr(RADIOS.size()));
    }
    else if (startsWithKey && value.find_first_not_of("0123456789") == equals) // ID=FILE
    {
        AddPath(value.substr(equals + 1));
    }
    else if (startsWithKey && value.find(':') < equals) // NAME:KEY=VALUE,... or TYPE[KEY=VALUE|...]
    {
        boost::replace_all(value, "|", ",");
        boost::replace_all(value, "]", ",");
        for (const std::string_view key : codec::Split(value, ','))
        {
            AddPath(key.substr(key.find('=') + 1));
        }
    }
    else
    {
        AddPath(value);
    }
}

void
FileNames::AddPath(std::string_view path)
{
    const std::size_t slash = path.rfind('/');
    const bool isRate = boost::iends_with(path, "b/s") || boost::iends_with(path, "bit/s");
    if (slash == std::string_view::npos || isRate || m_names.contains(std::string(path)))
    {
        return;
    }
    std::string name(path.substr(slash + 1));
    if (const unsigned count = ++m_counts[name]; count > 1)
    {
        name += "#" + std::to_string(count);
    }
    m_names.emplace(path, name);
    const auto inCommand = [](const std::string& text) {
        return boost::replace_all_copy(text, "'", "'\\''");
    };
    m_names.emplace(inCommand(std::string(path)), inCommand(name));
}

std::string
FileNames::Shortened(std::string text) const
{
    for (auto at = m_names.begin(); at != m_names.end() && text.find('/') != std::string::npos;
         ++at)
    {
        boost::replace_all(text, at->first, at->second);
    }
    return text;
}

void
FileNames::Shorten(Json& data) const
{
    if (data.is_string())
    {
        data = Shortened(data.get<std::string>());
    }
    else if (data.is_array())
    {
        for (Json& each : data)
        {
            Shorten(each);
        }
    }
    else if (data.is_object())
    {
        Json shortened = Json::object();
        for (auto& [key, value] : data.items())
        {
            Shorten(value);
            shortened[Shortened(key)] = std::move(value);
        }
        data = std::move(shortened);
    }
}

} // namespace ns3
