#ifndef QUIET_MOMENTS_H
#define QUIET_MOMENTS_H

#include <chrono>
#include <cstdint>
#include <unordered_set>
#include <vector>

namespace ns3::neural
{

class WindowDataset;   // window-dataset.h
struct LabelledWindow; // window-dataset.h

/**
 * When nothing is wrong anywhere in a run. Recordings are full of faults, and each shows at peers
 * that are healthy, too; what healthy clusters look like is learnt from the time between.
 */
class QuietMoments
{
  public:
    /**
     * @param dataset of any runs
     * @param aftermath for how long what was wrong still shows
     */
    QuietMoments(const WindowDataset& dataset, std::chrono::seconds aftermath);

    /** @return whether nothing was wrong in its run, to the second */
    bool Contain(const LabelledWindow& window) const;

  private:
    std::vector<std::unordered_set<int64_t>> m_troubled; //!< seconds, by run
};

} // namespace ns3::neural

#endif /* QUIET_MOMENTS_H */
