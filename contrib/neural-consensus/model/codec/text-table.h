// SPDX-License-Identifier: MIT
#ifndef TEXT_TABLE_H
#define TEXT_TABLE_H

#include "text-lines.h"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::codec
{

/**
 * The rows of a table as people, spreadsheets and programs save it. Cells stand between commas,
 * semicolons, tabs or blanks, whichever the header has. They may be in double quotes. What
 * follows a # outside of quotes is a comment, unless it is `#N/A` or another word of spreadsheets
 * for a missing value. Rows without anything in them are left out, and so is an apostrophe in front
 * of what would be a formula.
 */
class TextTable
{
  public:
    /// The cells of a row without blanks around them; valid until the next one is read.
    using Row = std::vector<std::string_view>;

    /** @param lines of the table; outlive this */
    explicit TextTable(TextLines& lines);

    /**
     * Reads the header. Titles may stand above it: rows with a single cell. It may stand behind a
     * #, as numpy.savetxt() writes it, if a row with numbers and as many cells follows.
     * @param isHeader whether a row is it
     * @param header set to its cells, without empty ones at its end
     * @return false where the first row that is no title is no header either, or there is none
     * @throws std::runtime_error where a comment may be the header, but that is not certain
     */
    bool ReadHeader(const std::function<bool(const Row&)>& isHeader, Row& header);

    /**
     * @param row set to the cells of the next row, at least as many as the header has; those that
     *        the line lacks are empty, and empty ones beyond the header are left out
     * @return false at the end
     * @throws std::runtime_error where a quote has no end, or a comment has swallowed cells
     */
    bool Next(Row& row);

    /**
     * Reads a number that may have a decimal comma.
     * @param cell with the number in it
     * @return the cell with a decimal point
     * @throws std::runtime_error where a comma may as well separate thousands, or where the table
     *         has points and commas
     */
    std::string WithPoint(std::string_view cell);

    /** @return whether the comment behind the row that was read last may be more cells */
    bool MayHideCells() const
    {
        return m_mayHideCells;
    }

  private:
    /** A comment above the table that has the columns of a header. */
    struct CommentedHeader
    {
        std::vector<std::string> cells;
        char separator{','};
        std::size_t line{0};
    };

    void ReadComment(std::string_view text, const std::function<bool(const Row&)>& isHeader);
    bool FitsComment(const Row& row) const;
    bool IsEnd(char c) const;
    bool IsComment(std::string_view line, std::size_t at);
    void Split(std::string_view line, Row& row);
    void SplitPlain(std::string_view line, Row& row) const;
    void SplitQuoted(std::string_view line, Row& row);

    TextLines& m_lines;
    char m_separator{','};
    std::size_t m_columns{0};
    char m_decimal{'\0'};       //!< the mark in numbers so far
    bool m_mayHideCells{false}; //!< whether the comment behind the row read last may be more cells
    std::string m_cells;        //!< of that row, where they were in quotes
    std::vector<CommentedHeader> m_commented;
};

/** @return the text with small letters in place of capital ones, as far as they are ASCII */
std::string LowerCase(std::string_view text);

/** @return the text without blanks and tabs around it */
std::string_view Trimmed(std::string_view text);

/** @return whether a cell says that there is no value: it is empty, or N/A or the like */
bool IsMissing(std::string_view cell);

/**
 * @return whether spreadsheets run a text as a formula, as =1+1 or -a but not -1. Programs write an
 *         apostrophe in front of such names.
 */
bool IsFormula(std::string_view text);

} // namespace ns3::codec

#endif /* TEXT_TABLE_H */
