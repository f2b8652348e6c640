#include "row-lanes.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

constexpr std::size_t MOST_GROUPS = 32;

} // namespace

RowLanes::RowLanes(const WindowDataset& dataset,
                   const std::vector<uint32_t>& runs,
                   std::size_t lanes,
                   std::optional<uint64_t> seed)
    : m_dataset(dataset),
      m_groups(1, std::vector<Lane>(lanes))
{
    std::vector<bool> isTaken(dataset.RunCount(), false);
    for (const uint32_t run : runs)
    {
        isTaken[run] = true;
    }
    const std::vector<RowPiece>& pieces = dataset.Pieces();
    for (std::size_t i = 0; i < pieces.size(); ++i)
    {
        if (!isTaken[pieces[i].run])
        {
            continue;
        }
        if (!pieces[i].continues)
        {
            m_pairs.push_back({i, i, 0});
        }
        m_pairs.back().endPiece = i + 1;
        m_pairs.back().rows += pieces[i].rows;
        m_rowCount += pieces[i].rows;
    }
    if (seed)
    {
        m_random.emplace(*seed);
        m_next = m_pairs.size();
        m_groups.resize(std::clamp<std::size_t>(m_pairs.size() / lanes / 2, 1, MOST_GROUPS),
                        std::vector<Lane>(lanes));
    }
    else
    {
        std::ranges::stable_sort(m_pairs,
                                 [](const Pair& a, const Pair& b) { return a.rows > b.rows; });
    }
}

std::size_t
RowLanes::RowCount() const
{
    return m_rowCount;
}

std::size_t
RowLanes::GroupCount() const
{
    return m_groups.size();
}

std::size_t
RowLanes::ChangeGroup()
{
    if (m_groups.size() > 1)
    {
        m_group = m_random->Below(m_groups.size());
    }
    return m_group;
}

bool
RowLanes::Next(LaneRow* rows, bool mayBegin)
{
    const std::vector<LabelledWindow>& windows = m_dataset.Windows();
    bool any = false;
    for (Lane& lane : m_groups[m_group])
    {
        LaneRow& row = *rows++;
        row = {};
        if (lane.piece == lane.endPiece)
        {
            if (!mayBegin || !Refill(lane))
            {
                continue;
            }
            row.fresh = true;
        }
        any = true;
        const RowPiece& piece = m_dataset.Pieces()[lane.piece];
        const std::size_t index = piece.first + lane.row;
        row.features = m_dataset.Row(piece.run, index);
        if (lane.window < windows.size() && windows[lane.window].run == piece.run &&
            windows[lane.window].lastRow == index)
        {
            row.window = &windows[lane.window++];
        }
        if (++lane.row == piece.rows)
        {
            ++lane.piece;
            lane.row = 0;
        }
    }
    return any;
}

bool
RowLanes::Refill(Lane& lane)
{
    if (m_next == m_pairs.size())
    {
        if (!m_random || m_pairs.empty())
        {
            return false;
        }
        m_random->Shuffle(m_pairs.begin(), m_pairs.end());
        m_next = 0;
    }
    const Pair& pair = m_pairs[m_next++];
    lane = {pair.firstPiece, pair.endPiece, 0, m_dataset.Pieces()[pair.firstPiece].firstWindow};
    return true;
}

} // namespace ns3::neural
