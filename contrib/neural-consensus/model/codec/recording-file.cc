// SPDX-License-Identifier: MIT
#include "recording-file.h"

#include "missing-file.h"
#include "table-cells.h"
#include "text-values.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

namespace ns3::codec
{

RecordingFile::RecordingFile(const std::string& path)
    : m_file(path),
      m_lines(m_file, path),
      m_cells(m_lines),
      m_table(m_lines, m_cells, ReadHeader(path))
{
}

TextTable::Row
RecordingFile::ReadHeader(const std::string& path)
{
    if (!m_file)
    {
        throw std::runtime_error("cannot read " + path + ": expected a heartbeats.csv" +
                                 IfMissing(path));
    }
    if (!std::filesystem::is_regular_file(path))
    {
        throw std::runtime_error("cannot read " + path + " twice: expected a file, no pipe");
    }
    m_file.AllowGaps();
    if (m_file.peek() == std::istream::traits_type::eof())
    {
        throw std::runtime_error(path +
                                 ":1: the file is empty: " + RecordingTable::ExpectedHeader());
    }
    const auto isHeader = [](const TextTable::Row& row) {
        return RecordingTable::ColumnsOf(row).AreThere();
    };
    TextTable::Row header;
    if (!m_cells.ReadHeader(isHeader, header))
    {
        m_lines.Refuse(QuotedCell(Join(header, ",")) + ": " + RecordingTable::ExpectedHeader());
    }
    return header;
}

RecordingTable&
RecordingFile::Table()
{
    return m_table;
}

const InputFile&
RecordingFile::File() const
{
    return m_file;
}

void
RecordingFile::Report(uint64_t row, const ReadingProgress& progress) const
{
    constexpr uint64_t ROWS_BETWEEN = 1U << 14;
    if (progress && row % ROWS_BETWEEN == 0)
    {
        progress(std::min(m_lines.Position(), m_file.Size()), m_file.Size());
    }
}

} // namespace ns3::codec
