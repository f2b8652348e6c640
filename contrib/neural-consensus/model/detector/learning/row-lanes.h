#ifndef ROW_LANES_H
#define ROW_LANES_H

#include "split-mix.h"
#include "window-dataset.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::neural
{

/** A row in a lane. */
struct LaneRow
{
    const float* features{nullptr};        //!< raw; null where the lane has run dry
    const LabelledWindow* window{nullptr}; //!< the one that ends here, if any
    bool fresh{false};                     //!< of another pair than the row before it in the lane
};

/**
 * Walks through the rows of a data set, those of many pairs side by side, each in the order of
 * time: what a model sees that keeps a state for each pair. A lane takes one pair after the other.
 *
 * A pair lasts for many batches. A model that saw the same few pairs in all of them would fit
 * these, and forget the others. So a training has several groups of lanes, which take turns.
 */
class RowLanes
{
  public:
    /**
     * @param dataset outlives this
     * @param runs whose rows are taken
     * @param lanes how many pairs at a time
     * @param seed pairs come in random order, and once more when all have been: there is no end.
     *        Without a seed each comes once, the longest first, and there is one group of lanes
     */
    RowLanes(const WindowDataset& dataset,
             const std::vector<uint32_t>& runs,
             std::size_t lanes,
             std::optional<uint64_t> seed = std::nullopt);

    /** @return rows that there are */
    std::size_t RowCount() const;

    /** @return how many groups of lanes there are; few pairs make one group */
    std::size_t GroupCount() const;

    /** @return the number of the group that Next() advances from now on, which is a random one */
    std::size_t ChangeGroup();

    /**
     * Advances every lane of the present group.
     * @param rows takes the next row of each lane
     * @param mayBegin whether a lane takes its next pair, or else stays dry for this tick
     * @return whether there was any
     */
    bool Next(LaneRow* rows, bool mayBegin = true);

  private:
    /** All rows of one pair in one run: pieces that follow each other. */
    struct Pair
    {
        std::size_t firstPiece{0};
        std::size_t endPiece{0};
        std::size_t rows{0};
    };

    /** Where a lane is: the next row to take. */
    struct Lane
    {
        std::size_t piece{0};
        std::size_t endPiece{0}; //!< of the pair; nothing is left where `piece` is there
        std::size_t row{0};      //!< in the piece
        std::size_t window{0};   //!< the next that may end
    };

    /** Puts the next pair into a lane. @return whether there was one */
    bool Refill(Lane& lane);

    const WindowDataset& m_dataset;
    std::vector<Pair> m_pairs;
    std::size_t m_next{0}; //!< pair to come
    std::vector<std::vector<Lane>> m_groups;
    std::size_t m_group{0}; //!< index of the group that advances
    std::optional<SplitMix64> m_random;
    std::size_t m_rowCount{0};
};

} // namespace ns3::neural

#endif /* ROW_LANES_H */
