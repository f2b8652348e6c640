# SPDX-License-Identifier: MIT
"""Tells a header from titles and comments. It may stand behind a #, as from numpy.savetxt()."""

import re
from collections.abc import Collection

from .dates import is_date
from ..messages import Refusal
from .records import Row
from .values import LIKE_A_LATENCY, RATE, UNITS, is_missing, words_of


def header_among(comments: list[Row], rows: list[Row], known: Collection[str]) -> Row | None:
    """Returns the comment that is the header of the first rows of a table, and nothing if these begin with
    their own. `known` has the words that a reader expects in names of columns."""
    words = _words_in(known)
    table = [cells for _, cells in rows]
    if not any(map(is_value, table[0])):
        return None
    for line, cells in reversed(comments):
        if header := _as_header_of_matrix(cells, table):
            return line, header
    if _has_numbered_columns(table, words):
        return None
    named = [(line, cells) for line, cells in comments if len(cells) > 1 and not any(map(is_value, cells))]
    fitting = [(line, cells) for line, cells in named if _fits(cells, table)]
    certain = [(line, cells) for line, cells in named if _names_columns(cells, words)]
    found = [comment for comment in certain if comment in fitting]
    is_matrix = _is_matrix_of_numbers(table)
    if len({tuple(cells) for _, cells in found}) == 1 and not is_matrix:
        return found[-1]
    if certain or (fitting and not is_matrix and (is_value(table[0][0]) or not _may_number_places(table[0]))):
        raise Refusal("values in the first row, expected names of columns: remove the # in line "
                      f"{(certain or fitting)[-1][0]} if that is the header, or else that line", rows[0][0])
    return None


def titles_among(lines: list[Row], known: Collection[str]) -> list[int]:
    """Of the first lines of a file, those above its header. A title may have separators, too. But the header
    has more known names than any line above it, or more cells."""
    words = _words_in(known)
    counts = [0 if any(map(is_value, cells)) else sum(_is_known(cell, words) for cell in cells)
              for _, cells in lines]
    widths = [len(cells) for _, cells in lines]
    if max(counts, default=0) > 1:
        return [line for line, _ in lines[:counts.index(max(counts))]]
    is_title = len(lines) > 2 and widths[0] < widths[1] == widths[2] and not any(map(is_value, lines[1][1]))
    return [lines[0][0]] if is_title else []


def _words_in(names: Collection[str]) -> set[str]:
    return {*UNITS, *(word for name in names for word in words_of(name))}


def is_value(cell: str) -> bool:
    number = cell.strip("+-% ")
    is_address = number.count(".") == 3
    return number.lstrip(".,")[:1].isdigit() and not is_address and bool(
        LIKE_A_LATENCY.fullmatch(number) or RATE.fullmatch(number) or is_date(cell))


def _is_known(name: str, words: set[str]) -> bool:
    return bool(words_of(name)) and set(words_of(name)) <= words and not re.search(r"\d", name)


def _fits(names: list[str], table: list[list[str]]) -> bool:
    """Spreadsheets fill rows up with empty cells."""
    return len(names) <= max(map(len, table)) and not any(table[0][len(names):])


def _names_columns(names: list[str], words: set[str]) -> bool:
    """A sentence may have the words of columns, too, but hardly as many."""
    known = sum(_is_known(name, words) or len(name) == 1 for name in names)
    return known >= max(2, 0.7 * sum(map(bool, names)))


def _as_header_of_matrix(names: list[str], table: list[list[str]]) -> list[str] | None:
    """It ends with the places of the rows. Before them stand the corner, the unit and the kind, or only
    the #."""
    starts = [cells[0] for cells in table]
    for corner in range(3):
        places = names[corner:]
        if len(starts) > 1 and places[:len(starts)] == starts and _fits(["", *places], table):
            return names if corner else ["", *names]
    return None


def _may_number_places(first: list[str]) -> bool:
    values = list(filter(is_value, first))
    return all(map(str.isdecimal, values)) and len(set(values)) == len(values)


def _has_numbered_columns(table: list[list[str]], words: set[str]) -> bool:
    """Whether the first row is a header in spite of its numbers."""
    first, *later = table
    for column, name in enumerate(first):
        below = [cells[column] for cells in later if column < len(cells) and not is_missing(cells[column])]
        heads_values = all(map(is_date, below)) or (_is_known(name, words) and all(map(is_value, below)))
        if below and heads_values and not (is_value(name) or is_missing(name)):
            return True
    body = [cell for cells in later for cell in cells[1:]]
    if is_value(first[0]) or not all(is_value(cell) or is_missing(cell) for cell in body):
        return False
    is_square = len(later) > 1 and {cells[0] for cells in later} <= set(first[1:])
    is_corner = not first[0] or (_is_known(first[0], words) and bool(set(words_of(first[0])) & set(UNITS)))
    return is_square or is_corner


def _is_matrix_of_numbers(table: list[list[str]]) -> bool:
    """Whether the first row and the first column may number the same places, with a number in the corner."""
    first, *later = table
    starts = [cells[0] for cells in later]
    diagonal = "".join(cell for place, cells in enumerate(later, 1) for cell in cells[place:place + 1])
    return len(starts) > 1 and starts == first[1:len(table)] and not re.search("[1-9]", diagonal)
