#include "model-config.h"

#include "range-check.h"

#include <algorithm>
#include <stdexcept>
#include <tuple>

namespace ns3::neural
{

const std::vector<std::string>&
ModelTypeNames()
{
    static const std::vector<std::string> names{"lstm-autoencoder", "streaming"};
    return names;
}

ModelType
ParseModelType(const std::string& name)
{
    const auto& names = ModelTypeNames();
    const auto found = std::ranges::find(names, name);
    if (found == names.end())
    {
        throw std::invalid_argument("model type '" + name +
                                    "': expected lstm-autoencoder or streaming");
    }
    return static_cast<ModelType>(found - names.begin());
}

const std::vector<std::string>&
ModelConfig::Inputs() const
{
    return features.empty() ? FeatureNames(profile) : features;
}

void
ModelConfig::Validate() const
{
    const std::vector<std::string>& known = FeatureNames(profile);
    for (const std::string& name : features)
    {
        if (!std::ranges::contains(known, name) || std::ranges::count(features, name) > 1)
        {
            throw std::invalid_argument(
                "feature '" + name + "': expected features of the profile " +
                ProfileNames()[static_cast<std::size_t>(profile)] + ", each once");
        }
    }
    RequireInRange<std::size_t>("window", window, 1, 1000);
    RequireInRange<std::size_t>("hidden", hidden, 1, 1024);
    RequireInRange<std::size_t>("layers", layers, 1, 8);
    RequireInRange<std::size_t>("latent", latent, 1, 1024);
    RequireInRange<std::size_t>("number of classifier layers", classifier.size(), 0, 8);
    for (const std::size_t units : classifier)
    {
        RequireInRange<std::size_t>("classifier layer", units, 1, 4096);
    }
    RequireInRange("dropout", dropout, 0.0, 0.9);
}

bool
operator==(const ModelConfig& a, const ModelConfig& b)
{
    const auto tie = [](const ModelConfig& c) {
        return std::tie(c.type,
                        c.profile,
                        c.Inputs(),
                        c.window,
                        c.hidden,
                        c.layers,
                        c.latent,
                        c.classifier,
                        c.dropout,
                        c.hasCauses);
    };
    return tie(a) == tie(b);
}

} // namespace ns3::neural
