// SPDX-License-Identifier: MIT
#include "nearest-option.h"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <utility>

namespace ns3
{

namespace
{

/** @return the name in lower case and without separators, in which people differ most */
std::string
Letters(const std::string& name)
{
    std::string letters;
    for (const unsigned char each : name)
    {
        if (std::isalnum(each) != 0)
        {
            letters += static_cast<char>(std::tolower(each));
        }
    }
    return letters;
}

/** @return Levenshtein's distance */
std::size_t
Edits(const std::string& a, const std::string& b)
{
    std::vector<std::size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    for (const char letter : a)
    {
        std::size_t diagonal = row[0]++;
        for (std::size_t j = 1; j <= b.size(); ++j)
        {
            const std::size_t replaced = diagonal + (letter == b[j - 1] ? 0 : 1);
            diagonal = std::exchange(row[j], std::min({replaced, row[j] + 1, row[j - 1] + 1}));
        }
    }
    return row.back();
}

} // namespace

std::vector<std::string>
NamesOf(const boost::program_options::options_description& options)
{
    std::vector<std::string> names;
    for (const auto& option : options.options())
    {
        names.push_back(option->long_name());
    }
    return names;
}

std::string
SuggestOption(const std::string& misspelt, const std::vector<std::string>& names)
{
    const std::string given = Letters(misspelt);
    const std::size_t typos = std::clamp<std::size_t>((given.size() + 1) / 3, 1, 4);
    const std::string* nearest = nullptr;
    std::size_t least = 0;
    for (const std::string& name : names)
    {
        const std::string letters = Letters(name);
        const std::size_t edits = Edits(given, letters);
        const bool isPart = given.size() > 3 && letters.find(given) != std::string::npos;
        if ((edits <= typos || isPart) && (nearest == nullptr || edits < least))
        {
            nearest = &name;
            least = edits;
        }
    }
    if (nearest != nullptr && given == "warmup")
    {
        return "did you mean --" + *nearest +
               "? --warm-up=TIME is simulated before a scenario, while "
               "--warmup=N is the heartbeats that a replay does not score; ";
    }
    return nearest != nullptr ? "did you mean --" + *nearest + "? " : "";
}

} // namespace ns3
