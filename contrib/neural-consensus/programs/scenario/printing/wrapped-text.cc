// SPDX-License-Identifier: MIT
#include "wrapped-text.h"

#include "model/codec/text-values.h"
#include "programs/files/print-table.h"

#include <algorithm>
#include <numeric>
#include <sstream>
#include <utility>

namespace ns3
{

namespace
{

constexpr std::size_t PAGE_WIDTH = 100;
constexpr std::size_t COLUMN_GAP = 2; //!< of PrintTable()
constexpr const char* INDENT = "  ";

using Lines = std::vector<std::string>;
using Widths = std::vector<std::size_t>;

/** @return the words, where a number stays with the word before it and with its unit */
std::vector<std::string>
UnbreakableParts(const std::string& text)
{
    const auto isDigit = [](char letter) { return letter >= '0' && letter <= '9'; };
    std::vector<std::string> parts;
    for (const std::string_view word : codec::Split(text, ' '))
    {
        const std::string_view bare = word.substr(0, word.find_first_of(",.)"));
        const bool isNumber = !word.empty() && isDigit(word.front());
        const bool isUnit = bare == "s" || bare == "ms";
        if (!parts.empty() && (isNumber || (isUnit && isDigit(parts.back().back()))))
        {
            parts.back().append(" ").append(word);
        }
        else if (!word.empty())
        {
            parts.emplace_back(word);
        }
    }
    return parts;
}

/** @return at least one line; only a single word can be longer than the width */
Lines
Wrap(const std::string& text, std::size_t width, const std::string& indent = "")
{
    Lines lines{""};
    for (const std::string& word : UnbreakableParts(text))
    {
        std::string& line = lines.back();
        if (line.empty() || line.size() + 1 + word.size() <= width)
        {
            line.append(line.empty() ? "" : " ").append(word);
        }
        else
        {
            lines.push_back(indent + word);
        }
    }
    return lines;
}

std::size_t
WidthOf(const Lines& lines)
{
    std::size_t width = 0;
    for (const std::string& line : lines)
    {
        width = std::max(width, line.size());
    }
    return width;
}

/** @return the width that a text needs on two lines */
std::size_t
WidthOnTwoLines(const std::string& text)
{
    std::size_t width = 1;
    while (Wrap(text, width).size() > 2)
    {
        ++width;
    }
    return WidthOf(Wrap(text, width));
}

bool
FitsPage(const Widths& widths)
{
    return std::accumulate(widths.begin(), widths.end(), COLUMN_GAP * (widths.size() - 1)) <=
           PAGE_WIDTH;
}

/** @return the width that a column takes if its cells are wrapped at a limit */
std::size_t
WrappedWidth(const TextTable& table, std::size_t column, std::size_t limit)
{
    std::size_t width = 0;
    for (const Lines& row : table)
    {
        const char* indent = &row == &table.front() ? "" : INDENT;
        width = std::max(width, WidthOf(Wrap(row[column], limit, indent)));
    }
    return width;
}

Widths
FittingWidths(const TextTable& table)
{
    Widths widths;
    Widths savings; // of a head on two lines
    for (std::size_t column = 0; column < table.front().size(); ++column)
    {
        const std::string& head = table.front()[column];
        std::size_t narrow = WidthOnTwoLines(head);
        for (std::size_t row = 1; row < table.size(); ++row)
        {
            narrow = std::max(narrow, table[row][column].size());
        }
        widths.push_back(std::max(narrow, head.size()));
        savings.push_back(widths.back() - narrow);
    }
    for (std::size_t wrapped = 0; wrapped < widths.size() && !FitsPage(widths); ++wrapped)
    {
        const auto most = std::ranges::max_element(savings);
        widths[most - savings.begin()] -= std::exchange(*most, 0);
    }
    // Then the widest columns are wrapped, as far as their words allow.
    for (std::size_t limit = PAGE_WIDTH; limit > 0 && !FitsPage(widths); --limit)
    {
        for (std::size_t column = 0; column < widths.size() && !FitsPage(widths); ++column)
        {
            if (widths[column] > limit)
            {
                widths[column] = WrappedWidth(table, column, limit);
            }
        }
    }
    return widths;
}

/** @return the lines of a row; those of the head end together, and all others begin together */
TextTable
WrapRow(const Lines& row, const Widths& widths, bool isHead)
{
    std::vector<Lines> cells;
    std::size_t height = 0;
    for (std::size_t column = 0; column < row.size(); ++column)
    {
        cells.push_back(Wrap(row[column], widths[column], isHead ? "" : INDENT));
        height = std::max(height, cells.back().size());
    }
    TextTable lines(height, Lines(row.size()));
    for (std::size_t column = 0; column < row.size(); ++column)
    {
        std::size_t line = isHead ? height - cells[column].size() : 0;
        for (const std::string& text : cells[column])
        {
            lines[line++][column] = text;
        }
    }
    return lines;
}

} // namespace

void
PrintWrapped(std::ostream& out, const std::string& text)
{
    for (const std::string& line : Wrap(text, PAGE_WIDTH, INDENT))
    {
        out << line << '\n';
    }
}

void
PrintWrappedTable(std::ostream& out, const TextTable& table)
{
    const Widths widths = FittingWidths(table);
    TextTable wrapped;
    for (const Lines& row : table)
    {
        const TextTable lines = WrapRow(row, widths, wrapped.empty());
        wrapped.insert(wrapped.end(), lines.begin(), lines.end());
    }
    std::stringstream padded;
    PrintTable(padded, wrapped);
    for (std::string line; std::getline(padded, line);)
    {
        out << line.erase(line.find_last_not_of(' ') + 1) << '\n';
    }
}

} // namespace ns3
