// SPDX-License-Identifier: MIT
#include "healthy-scorer.h"

#include "batch-scorer.h"

namespace ns3::neural
{

namespace
{

class HealthyScorer : public BatchScorer
{
  public:
    /** The last feature of a profile belongs to no smaller one. */
    explicit HealthyScorer(Profile profile)
        : BatchScorer({FeatureNames(profile).back()})
    {
    }

    std::vector<Scores> ScoreBatch(const FeatureBatch& batch) override
    {
        Scores healthy;
        healthy.probability.at(static_cast<std::size_t>(FailureClass::HEALTHY)) = 1;
        return {batch.peers, healthy};
    }
};

} // namespace

std::unique_ptr<PeerScorer>
MakeHealthyScorer(Profile profile)
{
    return std::make_unique<HealthyScorer>(profile);
}

} // namespace ns3::neural
