// SPDX-License-Identifier: MIT
#include "table-columns.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace ns3::codec
{

namespace
{

constexpr std::array<std::string_view, 10> UNITS =
    {"s", "ms", "us", "ns", "%", "kbps", "mbps", "gbps", "mbit/s", "gbit/s"};

/** A cell of a header in small letters: `Delay (ms)` is the name `delay` with the unit `ms`. */
struct Heading
{
    std::string name;
    std::string unit;
};

Heading
ReadHeading(std::string_view cell)
{
    std::string text = LowerCase(cell);
    if (!text.empty() && (text.back() == ')' || text.back() == ']'))
    {
        text.pop_back();
    }
    const std::size_t mark = text.find_last_of(" _([");
    if (mark != std::string::npos)
    {
        const std::string unit = text.substr(mark + 1);
        const std::size_t end = text.find_last_not_of(" _([", mark);
        if (std::ranges::contains(UNITS, unit) && end != std::string::npos)
        {
            return {text.substr(0, end + 1), unit};
        }
    }
    return {LowerCase(cell), ""};
}

} // namespace

TableColumns::TableColumns(const Row& header, Names names, const Names& optional, bool allowsOthers)
    : m_columns(names.size())
{
    Find(header, names);
    std::string all;
    std::string missing; // though it need not be there
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        all += (all.empty() ? "" : ",") + names[i];
        const bool isOptional = std::ranges::contains(optional, names[i]);
        if (m_columns[i].isTwice)
        {
            m_wrong = "the column " + names[i] + " twice, expected it once";
        }
        else if (!Has(i) && isOptional)
        {
            missing = missing.empty() ? names[i] : missing;
        }
        else if (!Has(i) && m_areThere)
        {
            m_areThere = false;
            m_wrong = "no column " + names[i];
        }
    }
    if (!m_areThere)
    {
        m_wrong += ", expected the columns " + all;
    }
    else if (m_wrong.empty() && !allowsOthers && !m_unknown.empty() && !missing.empty())
    {
        // It may be the missing one by another name.
        const auto isControl = [](unsigned char sign) { return sign < ' '; };
        std::ranges::replace_if(m_unknown, isControl, '?');
        m_wrong = "the column " + m_unknown + " is not known and " + missing +
                  " is missing, expected " + missing + " or known columns only";
    }
}

void
TableColumns::Find(const Row& header, const Names& names)
{
    std::vector<Heading> known;
    std::ranges::transform(names, std::back_inserter(known), ReadHeading);
    for (std::size_t place = 0; place < header.size(); ++place)
    {
        const Heading found = ReadHeading(header[place]);
        const auto match = std::ranges::find_if(known, [&](const Heading& heading) {
            return heading.name == found.name && (heading.unit.empty() || !found.unit.empty());
        });
        if (match == known.end())
        {
            m_unknown = m_unknown.empty() ? std::string(header[place]) : m_unknown;
            continue;
        }
        Column& column = m_columns[static_cast<std::size_t>(match - known.begin())];
        const std::string unit = found.unit == match->unit ? "" : found.unit;
        const bool isSame = match->unit.empty() || unit.empty();
        const bool wasSame = match->unit.empty() || column.unit.empty();
        if (column.place == MISSING || isSame > wasSame)
        {
            column = {place, unit, false};
        }
        else
        {
            column.isTwice = column.isTwice || isSame == wasSame;
        }
    }
}

bool
TableColumns::AreThere() const
{
    return m_areThere;
}

const std::string&
TableColumns::WhatIsWrong() const
{
    return m_wrong;
}

const std::string&
TableColumns::Unit(std::size_t column) const
{
    return m_columns[column].unit;
}

std::string
TableColumns::Quantity(const Row& row, std::size_t column) const
{
    std::string cell(Cell(row, column));
    const bool isBare = !cell.empty() && cell.back() >= '0' && cell.back() <= '9';
    return isBare ? cell + m_columns[column].unit : cell;
}

} // namespace ns3::codec
