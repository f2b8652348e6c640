// SPDX-License-Identifier: MIT
#include "deadlines-file.h"

#include "model/codec/format.h"
#include "model/codec/table-cells.h"
#include "model/codec/table-columns.h"
#include "model/codec/text-table.h"
#include "model/codec/text-values.h"
#include "model/detector/classical/detector-parameter-reader.h"
#include "programs/files/line-reader.h"

#include "ns3/heartbeat-order.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

/** A longer wait is a moment by mistake, or has another unit. */
constexpr Nanos LONGEST_WAIT = std::chrono::hours(24);

/** @return the names of the columns with waits, in small letters */
std::vector<std::string>
WaitsIn(const codec::TextTable::Row& header)
{
    std::vector<std::string> names;
    for (const std::string_view cell : header)
    {
        if (std::string name = codec::LowerCase(cell); name.starts_with("wait"))
        {
            names.push_back(std::move(name));
        }
    }
    return names;
}

bool
IsInSeconds(const std::string& name)
{
    return name.ends_with("_s");
}

} // namespace

/** Looks up each new heartbeat. Rows of other heartbeats, such as lost ones, are passed over. */
class DeadlinesFile::Detector : public detection::FailureDetector
{
  public:
    Detector(DeadlinesFile& file,
             const HeartbeatSurvey::Pair& pair,
             std::size_t column,
             double factor)
        : m_file(file),
          m_pair(pair),
          m_rows(file.m_rows[{pair.observer, pair.target}]),
          m_column(column),
          m_factor(factor)
    {
    }

    void Start(Nanos /* now */) override
    {
    }

    void OnArrival(const detection::PeerArrival& arrival) override
    {
        if (m_order.Take(arrival) != detection::HeartbeatOrder::Verdict::LATE)
        {
            const double wait = m_factor * static_cast<double>(WaitAfter(arrival.sequence).count());
            m_heard = arrival.arrived;
            m_deadline = m_heard + Nanos(std::max(std::llround(wait), 1LL));
        }
    }

    double Level(Nanos now) const override
    {
        return m_deadline ? static_cast<double>((now - m_heard).count()) /
                                static_cast<double>((*m_deadline - m_heard).count())
                          : 0;
    }

    bool Suspects(Nanos now) const override
    {
        return m_deadline && now >= *m_deadline;
    }

    std::optional<Nanos> Deadline() const override
    {
        return m_deadline;
    }

  private:
    Nanos WaitAfter(uint64_t sequence)
    {
        while (m_next < m_rows.sequences.size())
        {
            const std::size_t row = m_next++;
            const auto& wait = m_rows.waits[row * m_file.m_columns.size() + m_column];
            if (m_rows.sequences[row] == sequence && wait)
            {
                return *wait;
            }
        }
        const std::string pair =
            m_pair.observer == 0 ? "" : Format(" from {} to {}", m_pair.target, m_pair.observer);
        throw std::runtime_error(m_file.m_path + ": no " + m_file.m_columns[m_column] +
                                 " after heartbeat " + std::to_string(sequence) + pair +
                                 ": expected one for each row that --inputs writes, in the order "
                                 "of each pair's heartbeats");
    }

    const DeadlinesFile& m_file;
    HeartbeatSurvey::Pair m_pair;
    const Rows& m_rows;
    std::size_t m_column;
    double m_factor;
    std::size_t m_next{0}; //!< row
    detection::HeartbeatOrder m_order;
    Nanos m_heard{};
    std::optional<Nanos> m_deadline;
};

DeadlinesFile::DeadlinesFile(const std::string& path, bool hasPairs)
    : m_path(path)
{
    using Names = codec::TableColumns::Names;
    const Names keys = hasPairs ? Names{"seq", "observer", "target"} : Names{"seq"};
    const auto columnsOf = [&](const codec::TextTable::Row& header) {
        m_columns = WaitsIn(header);
        Names names = keys;
        names.insert(names.end(), m_columns.begin(), m_columns.end());
        return codec::TableColumns(header, names);
    };
    const auto isHeader = [&](const codec::TextTable::Row& header) {
        return columnsOf(header).WhatIsWrong().empty() && !m_columns.empty() &&
               std::ranges::all_of(m_columns, IsInSeconds);
    };
    LineReader lines(path, "a table of deadlines");
    codec::TextTable table(lines.Lines());
    codec::TextTable::Row row;
    if (!table.ReadHeader(isHeader, row))
    {
        lines.Refuse("no header",
                     "the columns " + codec::Join(keys) + ", and wait_s or several wait_NAME_s");
    }
    const codec::TableColumns columns = columnsOf(row);
    const std::size_t width = row.size();
    const auto whole = [&](std::size_t column) {
        uint64_t number = 0;
        if (column < keys.size() && !codec::ParseWholeCell(columns.Cell(row, column), number))
        {
            lines.Refuse(keys[column] + " is \"" + std::string(columns.Cell(row, column)) + '"',
                         "a whole number");
        }
        return number;
    };
    while (table.Next(row))
    {
        if (row.size() != width)
        {
            lines.Refuse(Format("a row of {} cells", row.size()),
                         std::to_string(width) + " as in the header");
        }
        Rows& rows = m_rows[{whole(1), whole(2)}];
        rows.sequences.push_back(whole(0));
        for (std::size_t i = 0; i < m_columns.size(); ++i)
        {
            const std::string_view cell = columns.Cell(row, keys.size() + i);
            const auto wait =
                codec::IsMissing(cell) ? std::nullopt : codec::ParseTimeCell(table, cell, "");
            if (!codec::IsMissing(cell) && (!wait || *wait < Nanos(0) || *wait > LONGEST_WAIT))
            {
                lines.Refuse(
                    m_columns[i] + " is \"" + std::string(cell) + '"',
                    "the seconds from the heartbeat's arrival to the suspicion, up to a day");
            }
            rows.waits.push_back(wait);
        }
    }
}

std::vector<detection::DetectorSpec>
DeadlinesFile::Detectors() const
{
    std::vector<detection::DetectorSpec> detectors;
    for (const std::string& column : m_columns)
    {
        detectors.push_back({DETECTOR, {{"column", column}}});
    }
    return detectors;
}

void
DeadlinesFile::Complete(std::vector<detection::DetectorSpec>& detectors) const
{
    bool isAsked = false;
    for (const detection::DetectorSpec& spec : detectors)
    {
        if (spec.name != DETECTOR)
        {
            continue;
        }
        isAsked = true;
        detection::DetectorParameterReader keys(spec.name, spec.parameters);
        const std::string column = keys.Text("column", "");
        keys.PositiveNumber("factor", 1);
        keys.Finish();
        if (!std::ranges::contains(m_columns, column))
        {
            throw std::invalid_argument("option --detector: deadlines has column='" + column +
                                        "', expected one of " + codec::Join(m_columns));
        }
    }
    if (!isAsked)
    {
        const std::vector<detection::DetectorSpec> columns = Detectors();
        detectors.insert(detectors.end(), columns.begin(), columns.end());
    }
}

std::unique_ptr<detection::FailureDetector>
DeadlinesFile::Make(const detection::DetectorSpec& spec, const HeartbeatSurvey::Pair& pair)
{
    detection::DetectorParameterReader keys(spec.name, spec.parameters);
    const auto column = std::ranges::find(m_columns, keys.Text("column", ""));
    return std::make_unique<Detector>(*this,
                                      pair,
                                      column - m_columns.begin(),
                                      keys.PositiveNumber("factor", 1));
}

} // namespace ns3
