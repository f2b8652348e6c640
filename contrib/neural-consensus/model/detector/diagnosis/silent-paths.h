// SPDX-License-Identifier: MIT
#ifndef SILENT_PATHS_H
#define SILENT_PATHS_H

#include "cluster-view.h"

#include <list>

namespace ns3::neural
{

/** Paths between running servers that have fallen silent together. */
struct Cut
{
    std::map<Path, Nanos> paths; //!< each with the start of its gap
    TimeSpan span;               //!< in which nothing else has explained their silence
    Nanos grewAt{};              //!< when the last path has joined
    bool isComplete{false};      //!< no further path is expected
    bool isVisible{true};        //!< not all paths end at a server that is away
    bool hasEnded{false};
    uint32_t number{0}; //!< in the order of their beginning
};

/** Groups the silent paths into cuts, whether a detector reports them or not. */
class SilentPaths
{
  public:
    /** @return the cuts that last, and those that have ended in this step */
    const std::list<Cut>& Step(const ClusterView& view);

  private:
    void FollowHealing(const ClusterView& view, Cut& cut);
    void End(Cut& cut);
    void Gather(const ClusterView& view);
    bool AddIsolations(const ClusterView& view, Cut& cut) const;
    bool JoinsOlderCut(const ClusterView& view, const Cut& cut, bool isolates);
    std::size_t CutsWith(Path path) const;

    std::list<Cut> m_cuts;
    uint32_t m_count{0};
    std::map<Path, Nanos> m_unexplained; //!< the silent paths of this step, and since when
    std::map<Path, Nanos> m_released;    //!< when a path has outlasted the rest of its cut
};

} // namespace ns3::neural

#endif /* SILENT_PATHS_H */
