// SPDX-License-Identifier: MIT
#ifndef RECORDING_FILE_H
#define RECORDING_FILE_H

#include "input-file.h"
#include "recording-table.h"

#include <cstdint>
#include <functional>
#include <string>

namespace ns3::codec
{

/** Hears how far a pass is: bytes read, and bytes in all. */
using ReadingProgress = std::function<void(uint64_t read, uint64_t all)>;

/** One pass over a file of heartbeats. */
class RecordingFile
{
  public:
    /**
     * Opens a file and reads its header.
     * @throws std::runtime_error in one line
     */
    explicit RecordingFile(const std::string& path);

    /** @return the rows */
    RecordingTable& Table();

    /** @return the file below the rows */
    const InputFile& File() const;

    /**
     * Tells the progress, once in many rows.
     * @param row the number of rows that were read
     * @param progress may be null
     */
    void Report(uint64_t row, const ReadingProgress& progress) const;

  private:
    TextTable::Row ReadHeader(const std::string& path);

    InputFile m_file;
    TextLines m_lines;
    TextTable m_cells;
    RecordingTable m_table;
};

} // namespace ns3::codec

#endif /* RECORDING_FILE_H */
