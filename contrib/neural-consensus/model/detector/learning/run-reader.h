#ifndef RUN_READER_H
#define RUN_READER_H

#include "neural-corpus.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace ns3::neural
{

/**
 * Reads observations.csv, labels.csv and, where there is one, oracle.csv of a run. All are ordered
 * by time, observer, target; every observation has a label row of the same key, every labelled one
 * a row of the oracle, and rows of these without an observation are ignored.
 * @param folder of the run
 * @param profile whose features are read; the file may have more
 * @param maxRows most rows to take
 * @param labelled whether there are labels; else observations.csv is all that is read
 * @return the run, its rows in the order of the files
 * @throws std::runtime_error in one line naming file and line and what was expected: a missing file
 *         or column, a column that is not known, a malformed or infinite number, an unknown class,
 *         rows out of order, an observation without label, too many rows
 */
CorpusRun ReadRun(const std::string& folder,
                  Profile profile,
                  std::size_t maxRows,
                  bool labelled = true);

/** @return the place of a name among others, to which it is added if it is new */
uint16_t PlaceOf(const std::string& name, std::vector<std::string>& names);

/**
 * @param folders each a run (it holds observations.csv) or a folder of runs
 * @return the run folders; those found in a folder are sorted by name
 * @throws std::runtime_error naming a folder that is neither
 */
std::vector<std::string> FindRuns(const std::vector<std::string>& folders);

} // namespace ns3::neural

#endif /* RUN_READER_H */
