#ifndef HISTORY_READER_H
#define HISTORY_READER_H

#include "model/consensus/store/linearizability.h"

#include <cstddef>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Reads what clients saw, as a run writes it (`history.ndjson`, doc/reference/files.md): one JSON
 * object a line with `client`, `op`, `key`, `value`, `call` and `ret`, and fields besides these
 * ignored; or a table with these columns. Times are seconds or moments, rounded to nanoseconds, or
 * to a quarter of a microsecond for seconds since 1970; `ret` is -1, null or an empty cell where
 * the outcome is unknown.
 *
 * @param path of the file
 * @param lines where not null, gets the line of each operation
 * @return its operations in the file's order, fit for store::CheckLinearizability()
 * @throws std::runtime_error in one line, `path:line: what is wrong: what was expected`, where the
 *         file cannot be read, a line is no operation or longer than 1 MiB, or a value is put to a
 *         key twice
 */
std::vector<store::HistoryOperation> ReadHistory(const std::string& path,
                                                 std::vector<std::size_t>* lines = nullptr);

} // namespace ns3

#endif /* HISTORY_READER_H */
