#include "window-scores.h"

#include "row-lanes.h"
#include "window-dataset.h"

#include <cstddef>
#include <stdexcept>

namespace ns3::neural
{

std::vector<Scores>
ScoreWindows(PeerScorer& scorer,
             const WindowDataset& dataset,
             const std::vector<uint32_t>& runs,
             PeerScorer::Wanted wanted)
{
    if (scorer.Config().isCentral)
    {
        throw std::invalid_argument(
            "the model asks for the observers of its rows, but recorded "
            "pairs are scored one by one: neural-consensus compare scores it");
    }
    constexpr std::size_t LANES = 256;
    const std::vector<LabelledWindow>& windows = dataset.Windows();
    std::vector<Scores> all(windows.size());
    RowLanes lanes(dataset, runs, LANES);
    std::vector<LaneRow> tick(LANES);
    std::vector<uint32_t> seen;
    std::vector<float> rows;
    std::vector<uint32_t> judged;
    std::vector<Scores> scores(LANES);
    scorer.SetPeerCount(LANES);
    while (lanes.Next(tick.data()))
    {
        seen.clear();
        rows.clear();
        judged.clear();
        for (uint32_t lane = 0; lane < LANES; ++lane)
        {
            const LaneRow& row = tick[lane];
            if (row.features == nullptr)
            {
                continue;
            }
            if (row.fresh)
            {
                scorer.Forget(lane);
            }
            seen.push_back(lane);
            rows.insert(rows.end(), row.features, row.features + dataset.FeatureCount());
            if (row.window != nullptr && !row.window->pastCap)
            {
                judged.push_back(lane);
            }
        }
        scorer.Take(seen, rows.data());
        if (judged.empty())
        {
            continue;
        }
        scorer.Score(judged, wanted, scores.data());
        for (std::size_t i = 0; i < judged.size(); ++i)
        {
            all[static_cast<std::size_t>(tick[judged[i]].window - windows.data())] = scores[i];
        }
    }
    return all;
}

} // namespace ns3::neural
