// SPDX-License-Identifier: MIT
#include "retired-options.h"

#include "model/codec/text-table.h"
#include "model/codec/text-values.h"

#include <boost/algorithm/string/replace.hpp>
#include <iostream>
#include <map>

namespace ns3
{

void
MigrateRetiredOptions(std::vector<boost::program_options::option>& options,
                      const boost::program_options::options_description& known,
                      const std::string& path)
{
    // In lower case, each with its default.
    static const std::map<std::string, std::string> retired{
        {"all-layers", "true"},
        {"all-windows", "true"},
        {"average-with", ""},
        {"weights-only", "true"},
        {"label-strategy", "plan"},
        {"silence-trace", "false"},
        {"ns3::neuralfailuredetector::slownessalarm", "false"},
        {"ns3::neuralobserver::windowlength", "20"}};
    std::vector<boost::program_options::option> kept;
    for (auto& option : options)
    {
        std::string& value = option.value.at(0);
        const std::string name = codec::LowerCase(option.string_key);
        if ((name == "trace" || name == "heartbeats") && known.find_nothrow("recording", false))
        {
            option.string_key = "recording";
            option.unregistered = false;
        }
        if (name == "detector")
        {
            boost::replace_all(value, ":worth=", ":cost=");
            boost::replace_all(value, ",worth=", ",cost=");
        }
        const auto found = retired.find(name);
        if (found == retired.end() || known.find_nothrow(name, false))
        {
            kept.push_back(option);
        }
        else if (value != found->second)
        {
            std::cerr << "configuration " << path << ": runs without " << option.string_key
                      << ", which no longer exists (CHANGES.md)" << std::endl;
        }
    }
    options = kept;
}

} // namespace ns3
