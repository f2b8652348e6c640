#ifndef SCORE_FILE_H
#define SCORE_FILE_H

#include "ns3/neural-types.h"

#include <iosfwd>
#include <vector>

namespace ns3::neural
{

class WindowDataset;

/**
 * Whether scores of these runs can be written shows before they are computed, too.
 * @throws std::runtime_error in one line, where two runs have one name
 */
void CheckRunNames(const WindowDataset& dataset);

/**
 * Writes what a model said of each window beside what is true, as HDF5 (neural-hdf5-scores.cc).
 * @param dataset whose windows were scored
 * @param scores of each window
 * @param named the class that each window is given
 * @param out takes the whole file; its bytes depend on the other arguments alone
 * @throws std::runtime_error as CheckRunNames()
 */
void WriteScores(const WindowDataset& dataset,
                 const std::vector<Scores>& scores,
                 const std::vector<FailureClass>& named,
                 std::ostream& out);

} // namespace ns3::neural

#endif /* SCORE_FILE_H */
