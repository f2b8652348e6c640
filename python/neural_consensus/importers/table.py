"""Tables as CSV, with any separator; a row is the number of its line and its cells."""

import csv
import re
from collections.abc import Collection, Iterable, Iterator
from itertools import chain, islice

from .cells import without_mark
from .commented_header import header_among, titles_among
from ..messages import Refusal
from .records import Row, rows_of_lines

SEPARATORS = "\t;,|"
HEAD = 50  # lines that tell whether blanks separate cells
MOST_TITLES = 10  # lines among which the header is
SKIPPED = ("#", "```")  # comments, and the fence around text from a chat
NO_TITLES = (*SKIPPED, "sep=", '"sep=', "{", "[")
LONG_JSON = re.compile(r"\s*(\[\s*\{|\{ *\r?\n)")  # other than an object in each line


def read_rows(lines: Iterable[str], known: Collection[str] = ()) -> tuple[str, Iterator[Row]]:
    """Returns the separator, and the rows from the header on. Titles above it and comments are left out. A
    header behind a # needs the words that are `known` in names of columns."""
    lines = iter(lines)
    head = list(islice(lines, HEAD))
    first_lines = [(number, _cells_of(line)) for number, line in enumerate(head, 1)
                   if line.strip(f" \r\n{SEPARATORS}") and not line.startswith(NO_TITLES)]
    for number in titles_among(first_lines[:MOST_TITLES], known):
        head[number - 1] = "\n"
    separator, rows = _separated(head, enumerate(chain(head, lines), 1))
    comments = [(number, line) for number, line in enumerate(head, 1) if line.startswith("#")]
    if not comments or not (first := list(islice(rows, HEAD))):
        return separator, rows
    above = [(number, _cells_of(line)) for number, line in comments if number < first[0][0]]
    header = header_among(above, first, known)
    return separator, chain([header] if header else [], first, rows)


def _cells_of(line: str) -> list[str]:
    """Of a title or a comment, which may have another separator than the rows."""
    text = line.lstrip("#").strip(" \r\n")
    try:
        (cells,) = csv.reader([text], delimiter=_separator(text) or " ", skipinitialspace=True)
    except csv.Error:
        return []
    while cells and not cells[-1].strip():
        cells.pop()
    return [without_mark(cell.strip()) for cell in cells]


def _separated(head: list[str], stream: Iterator[tuple[int, str]]) -> tuple[str, Iterator[Row]]:
    if LONG_JSON.match("".join(head)):
        raise Refusal("no known form of JSON, expected a table as CSV, a JSON object in each line, or a log "
                      "of ping; --help lists all forms")
    if "".join(head).lstrip().startswith("{"):
        return ",", rows_of_lines(stream)
    if _has_blanks_between_cells(head):
        return " ", _rows(stream, " ")
    for number, line in stream:
        named = re.fullmatch(r'"?sep=(.)"?\s*', line)  # as Excel writes it
        separator = named[1] if named else _separator(line)
        if named:
            return separator, _rows(stream, separator)
        if separator:
            return separator, _rows(chain([(number, line)], stream), separator)
    raise Refusal("no table, expected columns between commas, semicolons, tabs or blanks")


def _has_blanks_between_cells(head: list[str]) -> bool:
    """Titles and other text lack separators, too, but do not have as many words in each line."""
    lines = [re.sub(r"(?<=\d),(?=\d)", ".", line) for line in head  # without decimal commas
             if line.strip() and not line.startswith(SKIPPED)]
    header, *rows = [len(re.sub(r'"[^"]*"', "x", line).split()) for line in lines] or [0]
    if not rows and head and head[0].startswith("#"):
        rows = [header]  # the one row below a header behind a #
    # The header of a matrix has one cell more, for the unit.
    is_even = len(set(rows)) == 1 and rows[0] > 1 and header - rows[0] in (0, 1)
    return is_even and not any(map(_separator, lines)) and not _has_commas_of_comment(head)


def _has_commas_of_comment(head: list[str]) -> bool:
    """Below a header behind a #, the commas of a row such as "2024-05-31 12:00,4,5" are not decimal."""
    first = next(line for line in head if line.strip() and not line.startswith(SKIPPED))
    return "," in first and any(line.count(",") == first.count(",") for line in head[:head.index(first)])


def _separator(line: str) -> str:
    """Tells the separator by the first line that has two cells."""
    bare = "" if line.startswith(SKIPPED) else re.sub(r'"[^"]*"', "x", line)
    cells = {separator: [cell for cell in bare.split(separator) if cell.strip()] for separator in SEPARATORS}
    return next((separator for separator in SEPARATORS if len(cells[separator]) > 1), "")


def _rows(numbered: Iterable[tuple[int, str]], separator: str) -> Iterator[Row]:
    last = 0

    def lines() -> Iterator[str]:
        nonlocal last
        for last, line in numbered:
            if not line.startswith(SKIPPED):
                # Blanks at the end would be one more cell.
                yield line.rstrip() + "\n" if separator == " " else line

    reader = csv.reader(lines(), delimiter=separator, skipinitialspace=True, strict=True)
    try:
        for cells in reader:
            cells = [without_mark(cell) if cell[:1] == "'" else cell for cell in map(str.strip, cells)]
            if any(cells):
                yield last, cells
    except csv.Error as error:
        raise Refusal(f"{error}, expected cells in closed quotes", last) from None
