// SPDX-License-Identifier: MIT
#ifndef TRUTH_TABLE_H
#define TRUTH_TABLE_H

#include "ns3/fault-log.h"

#include <functional>
#include <ostream>
#include <string>
#include <vector>

namespace ns3::faults
{

/** A row that is asked for. */
struct LabelKey
{
    Nanos at{};
    uint32_t observer{0};
    uint32_t target{0};

    auto operator<=>(const LabelKey&) const = default;
};

/** The columns of a file of labels that follow time_s, observer and target. */
struct TruthColumns
{
    std::string names;
    std::function<void(const LabelKey& key, std::string& line)> append; //!< the cells of a row
};

/** Writes a file of labels row by row, so that no run is too long for it. */
class TruthTable
{
  public:
    /** Writes the header. The stream has to live as long as this. */
    TruthTable(std::ostream& out, TruthColumns columns);

    void Add(const LabelKey& key);

    /** Adds rows by time, observer and target. @param keys in any order */
    void AddAll(std::vector<LabelKey> keys);

  private:
    std::ostream& m_out;
    TruthColumns m_columns;
    std::optional<Nanos> m_time; //!< of the last row
    std::size_t m_timeLength{0}; //!< of its first cell, which the next row mostly shares
    std::string m_line;
};

} // namespace ns3::faults

#endif /* TRUTH_TABLE_H */
