// SPDX-License-Identifier: MIT
#include "text-table.h"

#include "text-values.h"

#include <algorithm>
#include <iterator>
#include <stdexcept>

namespace ns3::codec
{

namespace
{

/// In place of a separator: any number of blanks and tabs.
constexpr char BLANKS = ' ';

constexpr std::string_view SEPARATORS = "\t;,";

/// Rows above the header that may be titles.
constexpr std::size_t MOST_TITLES = 20;

/// The line in which spreadsheets say what separates cells.
constexpr std::string_view DIRECTIVE = "sep=";

bool
IsBlank(char c)
{
    return c == ' ' || c == '\t';
}

/** @return whether a character of ASCII leaves ink, so that nothing is to be trimmed there */
bool
IsMark(char c)
{
    return c > ' ';
}

bool
IsDigit(char c)
{
    return c >= '0' && c <= '9';
}

/** @return the separator that a line has most of outside of quotes; BLANKS where it has none */
char
SeparatorOf(std::string_view line)
{
    char best = BLANKS;
    std::ptrdiff_t most = 0;
    for (const char separator : SEPARATORS)
    {
        bool isQuoted = false;
        const auto count = std::ranges::count_if(line, [&](char c) {
            isQuoted = isQuoted != (c == '"');
            return c == separator && !isQuoted;
        });
        if (count > most)
        {
            best = separator;
            most = count;
        }
    }
    return best;
}

/**
 * @param text from a # to the end of its cell or beyond
 * @return whether it begins with what spreadsheets in any language write in place of a value, as
 *         #N/A, #NV or #REF!
 */
bool
IsMissingValue(std::string_view text)
{
    const std::string_view word = text.substr(0, text.find_first_of(" \t;,", 1));
    const bool isCapital = std::ranges::none_of(word, [](char c) { return c >= 'a' && c <= 'z'; });
    return IsMissing(word) ||
           (isCapital && word.size() > 4 && (word.back() == '!' || word.back() == '?'));
}

void
DropEmptyEnd(TextTable::Row& row, std::size_t least)
{
    while (row.size() > least && row.back().empty())
    {
        row.pop_back();
    }
}

/** @return whether a cell begins like a number, a quantity or a date */
bool
IsNumeric(std::string_view cell)
{
    const std::size_t first = cell.find_first_not_of("+-.");
    return first != std::string_view::npos && IsDigit(cell[first]);
}

/** @return whether the commas of a line are those of a phrase, as in "Pings of May 21, 2025" */
bool
IsPhrase(std::string_view line, const TextTable::Row& cells)
{
    for (std::size_t at = line.find(','); at < line.size() - 1; at = line.find(',', at + 1))
    {
        if (line[at + 1] != ' ' && line[at + 1] != ',')
        {
            return false;
        }
    }
    const bool hasWords = cells.size() == 2 || cells[0].find(' ') != std::string_view::npos;
    return hasWords && !std::ranges::all_of(cells, &IsNumeric);
}

/** @return the text behind the # that begins it, or else all of it */
std::string_view
Uncommented(std::string_view text)
{
    return Trimmed(text.substr(std::min(text.find_first_not_of('#'), text.size())));
}

} // namespace

std::string
LowerCase(std::string_view text)
{
    std::string lower(text);
    for (char& c : lower)
    {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return lower;
}

std::string_view
Trimmed(std::string_view text)
{
    const auto isHardBlank = [](std::string_view part) { return part == "\xc2\xa0"; }; // U+00A0
    while (true)
    {
        if (!text.empty() && IsBlank(text.front()))
        {
            text.remove_prefix(1);
        }
        else if (!text.empty() && IsBlank(text.back()))
        {
            text.remove_suffix(1);
        }
        else if (isHardBlank(text.substr(0, 2)))
        {
            text.remove_prefix(2);
        }
        else if (text.size() >= 2 && isHardBlank(text.substr(text.size() - 2)))
        {
            text.remove_suffix(2);
        }
        else
        {
            return text;
        }
    }
}

bool
IsMissing(std::string_view cell)
{
    static constexpr std::string_view WORDS[] =
        {"", "-", "n/a", "na", "nan", "none", "null", "#n/a", "#n/d", "#nv"};
    return std::find(std::begin(WORDS), std::end(WORDS), LowerCase(cell)) != std::end(WORDS);
}

bool
IsFormula(std::string_view text)
{
    if (text.empty() || std::string_view("=@+-").find(text.front()) == std::string_view::npos)
    {
        return false;
    }
    const bool isSigned = text.front() == '+' || text.front() == '-';
    std::string number(text.substr(1));
    const bool isSignedTwice = number.substr(0, 1) == "-";
    std::ranges::replace(number, ',', '.'); // a decimal comma
    return !isSigned || isSignedTwice || !ParseNumber(number);
}

TextTable::TextTable(TextLines& lines)
    : m_lines(lines)
{
}

bool
TextTable::ReadHeader(const std::function<bool(const Row&)>& isHeader, Row& header)
{
    char given = '\0';
    bool hasValues = false;
    for (std::string_view line; m_lines.Number() <= MOST_TITLES && m_lines.Next(line);)
    {
        if (LowerCase(line.substr(0, DIRECTIVE.size())) == DIRECTIVE &&
            line.size() == DIRECTIVE.size() + 1)
        {
            given = line.back();
            continue;
        }
        m_separator = given != '\0' ? given : SeparatorOf(line);
        if (Trimmed(line).substr(0, 1) == "#")
        {
            ReadComment(Uncommented(Trimmed(line)), isHeader);
        }
        else if (m_separator == ',' && !m_commented.empty() && m_commented[0].separator != BLANKS &&
                 line.find(m_commented[0].separator) != std::string_view::npos)
        {
            m_separator = m_commented[0].separator; // the row has more decimal commas than those
        }
        try
        {
            Split(line, header);
        }
        catch (const std::runtime_error&)
        {
            return false; // quotes as no table has them
        }
        const Row cells = header;
        DropEmptyEnd(header, 0);
        if (!header.empty() && !isHeader(header))
        {
            header[0] = Uncommented(header[0]); // a spreadsheet has put the # into quotes
        }
        if (!header.empty() && isHeader(header))
        {
            m_columns = header.size();
            return true;
        }
        if (FitsComment(cells))
        {
            header.assign(m_commented[0].cells.begin(), m_commented[0].cells.end());
            m_columns = header.size();
            m_lines.Again();
            return true;
        }
        hasValues = hasValues || std::ranges::any_of(cells, &IsNumeric);
        const auto filled =
            std::ranges::count_if(header, [](std::string_view cell) { return !cell.empty(); });
        const bool isTitle =
            filled <= 1 || m_separator == BLANKS || (m_separator == ',' && IsPhrase(line, header));
        if (!isTitle)
        {
            break;
        }
    }
    if (hasValues && !m_commented.empty())
    {
        m_lines.Refuse("values in the first row, expected a header: remove the # in line " +
                       std::to_string(m_commented.back().line) + " if that is one");
    }
    return false;
}

/** Keeps a comment if it has the columns of a header, and other ones than the last such comment. */
void
TextTable::ReadComment(std::string_view text, const std::function<bool(const Row&)>& isHeader)
{
    Row row;
    try
    {
        Split(text, row);
    }
    catch (const std::runtime_error&)
    {
        return; // a comment may have any quotes
    }
    DropEmptyEnd(row, 0);
    const std::vector<std::string> cells(row.begin(), row.end());
    if (!row.empty() && isHeader(row) && (m_commented.empty() || m_commented.back().cells != cells))
    {
        m_commented.push_back({cells, m_separator, m_lines.Number()});
    }
}

/** @return whether a row has values for the columns of the one header among the comments */
bool
TextTable::FitsComment(const Row& row) const
{
    if (m_commented.size() != 1)
    {
        return false;
    }
    const std::size_t columns = m_commented[0].cells.size();
    Row cells = row;
    DropEmptyEnd(cells, columns);
    const auto numbers = static_cast<std::size_t>(std::ranges::count_if(row, &IsNumeric));
    // A title may have a number, and as many words as the header has cells.
    const bool mayBeTitle = m_separator == BLANKS && m_commented[0].separator != BLANKS;
    return cells.size() == columns && numbers >= (mayBeTitle ? columns : 1);
}

bool
TextTable::Next(Row& row)
{
    for (std::string_view line; m_lines.Next(line);)
    {
        Split(line, row);
        if (std::ranges::all_of(row, [](std::string_view cell) { return cell.empty(); }))
        {
            continue;
        }
        if (row.size() < m_columns && m_mayHideCells)
        {
            m_lines.Refuse(std::to_string(row.size()) + " cells before a #: expected " +
                           std::to_string(m_columns) + ": put a cell with a # into double quotes");
        }
        DropEmptyEnd(row, m_columns);
        row.resize(std::max(row.size(), m_columns));
        return true;
    }
    return false;
}

bool
TextTable::IsEnd(char c) const
{
    return m_separator == BLANKS ? IsBlank(c) : c == m_separator;
}

/** @return whether a # outside of quotes begins a comment, and notes whether that may hide cells */
bool
TextTable::IsComment(std::string_view line, std::size_t at)
{
    std::size_t begin = at;
    while (begin > 0 && IsBlank(line[begin - 1]) && !IsEnd(line[begin - 1]))
    {
        --begin;
    }
    if ((begin == 0 || IsEnd(line[begin - 1])) && IsMissingValue(line.substr(at)))
    {
        return false;
    }
    // "5ms # slow, but cheap" is a comment for sure, "rack #1,5ms" more likely a name and a delay.
    const bool standsAlone =
        at > 0 && IsBlank(line[at - 1]) && (at + 1 == line.size() || IsBlank(line[at + 1]));
    const std::string_view rest = line.substr(at);
    m_mayHideCells = !standsAlone && std::ranges::any_of(rest, [this](char c) { return IsEnd(c); });
    return true;
}

void
TextTable::Split(std::string_view line, Row& row)
{
    m_mayHideCells = false;
    if (m_lines.IsPlain())
    {
        SplitPlain(line, row);
        return;
    }
    std::size_t comment = line.find('#');
    const std::size_t quote = line.find('"');
    while (comment < quote && !IsComment(line, comment))
    {
        comment = line.find('#', comment + 1);
    }
    if (quote < comment)
    {
        SplitQuoted(line, row);
    }
    else
    {
        SplitPlain(line.substr(0, comment), row);
    }
    for (std::string_view& cell : row)
    {
        if (!cell.empty() && cell.front() == '\'' && IsFormula(cell.substr(1)))
        {
            cell.remove_prefix(1);
        }
    }
}

void
TextTable::SplitPlain(std::string_view line, Row& row) const
{
    row.clear();
    if (m_separator == BLANKS)
    {
        for (line = Trimmed(line); !line.empty(); line = Trimmed(line))
        {
            const std::size_t end = std::min(line.find_first_of(" \t"), line.size());
            row.push_back(line.substr(0, end));
            line.remove_prefix(end);
        }
        return;
    }
    for (std::size_t begin = 0;;)
    {
        const std::size_t end = line.find(m_separator, begin);
        const std::string_view cell = line.substr(begin, end - begin);
        const bool isTrimmed = cell.empty() || (IsMark(cell.front()) && IsMark(cell.back()));
        row.push_back(isTrimmed ? cell : Trimmed(cell));
        if (end == std::string_view::npos)
        {
            return;
        }
        begin = end + 1;
    }
}

/** The same where some cells are in quotes. */
void
TextTable::SplitQuoted(std::string_view line, Row& row)
{
    row.clear();
    m_cells.clear();
    m_cells.reserve(line.size()); // the row points into it
    const auto isComment = [&](std::size_t i) { return line[i] == '#' && IsComment(line, i); };
    std::size_t at = 0;
    while (true)
    {
        while (at < line.size() && IsBlank(line[at]) && line[at] != m_separator)
        {
            ++at;
        }
        const std::size_t begin = m_cells.size();
        if (at < line.size() && line[at] == '"')
        {
            for (++at;; ++at)
            {
                if (at >= line.size())
                {
                    m_lines.Refuse("a double quote without its end: expected both in one line");
                }
                if (line[at] == '"' && (at + 1 == line.size() || line[at + 1] != '"'))
                {
                    break;
                }
                at += line[at] == '"' ? 1 : 0; // two stand for one
                m_cells += line[at];
            }
            ++at;
            while (at < line.size() && IsBlank(line[at]) && !IsEnd(line[at]))
            {
                ++at;
            }
            if (at < line.size() && !IsEnd(line[at]) && !isComment(at))
            {
                m_lines.Refuse("text behind a double quote: expected the end of the cell");
            }
        }
        else
        {
            while (at < line.size() && !IsEnd(line[at]) && !isComment(at))
            {
                m_cells += line[at++];
            }
        }
        row.push_back(Trimmed(std::string_view(m_cells).substr(begin)));
        if (at >= line.size() || line[at] == '#')
        {
            return;
        }
        ++at;
    }
}

std::string
TextTable::WithPoint(std::string_view cell)
{
    const std::size_t comma = cell.find(',');
    const bool hasPoint = cell.find('.') != std::string_view::npos;
    if (comma == std::string_view::npos && !hasPoint)
    {
        return std::string(cell);
    }
    const std::string found = "'" + std::string(cell) + "'";
    if ((comma != std::string_view::npos && hasPoint) || cell.find(',', comma + 1) < cell.size())
    {
        m_lines.Refuse(found + " has marks between thousands: expected a number without them");
    }
    const char mark = hasPoint ? '.' : ',';
    if (m_decimal != '\0' && m_decimal != mark)
    {
        m_lines.Refuse(found + " after numbers with a decimal " +
                       (m_decimal == ',' ? "comma" : "point") + ": expected one of both");
    }
    if (mark == ',' && m_separator != ';' && m_decimal == '\0')
    {
        // Spreadsheets separate cells by semicolons because commas are decimal; others may mean
        // 1234.
        const std::size_t digits = cell.find_first_of("0123456789");
        const auto behind = std::find_if_not(cell.begin() + static_cast<std::ptrdiff_t>(comma) + 1,
                                             cell.end(),
                                             &IsDigit);
        const auto decimals = behind - cell.begin() - static_cast<std::ptrdiff_t>(comma) - 1;
        if (decimals == 3 && comma > digits && comma - digits <= 3 && cell[digits] != '0')
        {
            m_lines.Refuse(found + " may be a number with decimals or one of thousands: expected a "
                                   "decimal point");
        }
    }
    m_decimal = mark;
    std::string number(cell);
    if (comma != std::string_view::npos)
    {
        number[comma] = '.';
    }
    return number;
}

} // namespace ns3::codec
