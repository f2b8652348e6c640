#include "feature-columns.h"

#include "panel-columns.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

bool
Contains(const std::vector<std::string>& names, const std::string& name)
{
    return std::ranges::contains(names, name);
}

} // namespace

std::vector<std::size_t>
ColumnsOf(const std::vector<std::string>& features)
{
    const std::vector<std::string>& all = FeatureNames(Profile::VITALS);
    std::vector<std::size_t> columns;
    columns.reserve(features.size());
    for (const std::string& name : features)
    {
        columns.push_back(static_cast<std::size_t>(std::ranges::find(all, name) - all.begin()));
    }
    return columns;
}

const std::vector<std::string>&
LaterFeatures()
{
    static const std::vector<std::string> names = [] {
        const auto all = FeatureNames(Profile::VITALS).begin();
        std::vector<std::string> later(all + SILENCE_VS_LONGEST, all + WITNESS_FEATURES);
        later.insert(later.end(), all + DELAY_EXCESS, all + VITALS_FEATURES);
        return later;
    }();
    return names;
}

std::vector<std::string>
MissingFeatures(const std::vector<std::string>& names, Profile profile)
{
    std::vector<std::string> missing;
    for (const std::string& name : FeatureNames(profile))
    {
        if (Contains(names, name))
        {
            continue;
        }
        if (!Contains(LaterFeatures(), name))
        {
            throw std::invalid_argument("expected the feature " + name);
        }
        missing.push_back(name);
    }
    return missing;
}

std::vector<float>
ArrangeRows(const std::vector<float>& rows, const std::vector<std::string>& names, Profile profile)
{
    const std::size_t width = FeatureNames(profile).size();
    const std::vector<std::size_t> columns = ColumnsOf(names);
    std::vector<float> arranged(rows.size() / names.size() * width);
    for (std::size_t from = 0, to = 0; from < rows.size(); to += width)
    {
        for (const std::size_t column : columns)
        {
            arranged[to + column] = rows[from++];
        }
    }
    return arranged;
}

} // namespace ns3::neural
