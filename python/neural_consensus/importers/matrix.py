"""Matrices of latencies, with a row and a column for each place."""

import re
from argparse import Namespace
from decimal import Decimal

from .columns import first_latency, listed, unit_and_kind
from .latencies import Latencies, Pair
from .losses import number_in
from .names import Spellings
from ..messages import Refusal, at_line
from .table import Row
from .values import LIKE_A_LATENCY, MS_PER, Numbers, is_no_latency, kind_in, latency


def read_matrix(rows: list[Row], numbers: Numbers, options: Namespace) -> Latencies:
    (first, header), *rows = rows
    is_own = len(header) > 2 and header[0].lower() in MS_PER and header[1].lower() in ("rtt", "one-way")
    corner, places = (" ".join(header[:2]), header[2:]) if is_own else (header[0], header[1:])
    spellings = Spellings()
    places = [spellings.first(place) for place in places]
    rows = [(line, [spellings.first(start), *cells]) for line, (start, *cells) in rows]
    if len(set(places)) < len(places):
        if corner.isdecimal():
            raise Refusal("numbers in the first row, expected names of places, or only 0 and 1 in all cells "
                          "of an adjacency matrix", first)
        raise Refusal("two columns for one place, expected a column for each place", first)
    example, line = first_latency(rows, slice(1, None))
    known = set(places)
    is_square = any(cells[0] in known for _, cells in rows)
    # The first row of a list without a header has a latency in place of a name.
    number = r"\d+([.,]\d+)?( ?[mun]?s)?" if len(places) == 1 else r"\d+[.,]\d+( ?[mun]?s)?|\d+ ?[mun]?s"
    has_header = not any(re.fullmatch(number, place) for place in places)
    is_latency = LIKE_A_LATENCY.fullmatch(example)
    if not is_square and (not is_latency or any(map(kind_in, places)) or not has_header):
        raise Refusal(f"columns {listed(header)}, expected latencies between places; --from (or --source, if "
                      "one host sent all pings), --to and --latency name the columns of a list", first)
    if not is_square and _lacks_names(rows, len(header)):
        raise Refusal("a matrix without names of rows, expected the place in front of each row", rows[0][0])
    unit, kind = unit_and_kind(corner, example, line, options)

    found: dict[Pair, Decimal] = {}
    lines: dict[str, int] = {}
    for line, (start, *cells) in rows:
        if not start or (is_square and start not in known):
            raise Refusal(f"a row for {start!r}, expected a place of the header", line)
        if start in lines:
            raise Refusal(f"a row for {start} is on line {lines[start]} already, expected one", line)
        lines[start] = line
        with at_line(line):
            found |= {(start, end): latency(cell, unit, numbers)
                      for end, cell in zip(places, cells) if not is_no_latency(cell)}
    for (start, end), delay in found.items():
        if start != end and not delay and found.get((end, start)):
            raise Refusal(f"0 from {start} to {end}, but not back, expected an empty cell for what was not "
                          "measured", lines[start])
    _refuse_two_kinds(found, places, lines)
    return Latencies(kind, list(dict.fromkeys([rows[0][1][0], *places, *lines])), found, {}, is_own)


def _lacks_names(rows: list[Row], columns: int) -> bool:
    """Whether the rows begin with a latency: it is no whole number, or each row has its least one on the
    diagonal of a square."""
    if any(re.fullmatch(r"\d+[.,]\d*[1-9]\d*|[\d.,]+ ?[mun]?s", cells[0][:20]) for _, cells in rows):
        return True
    numbers = [[0 if is_no_latency(cell) else number_in(cell) for cell in cells] for _, cells in rows]
    return len(rows) == columns and all(None not in row and row[place] == min(number or 0 for number in row)
                                        for place, row in enumerate(numbers))


def _refuse_two_kinds(found: dict[Pair, Decimal], places: list[str], lines: dict[str, int]) -> None:
    """Some matrices have one-way latencies in one half and round trips in the other."""
    columns = {place: column for column, place in enumerate(places)}
    halves = [(delay, found[other, one]) for (one, other), delay in found.items()
              if (other, one) in found and columns[one] < columns[other]]
    for half, names in enumerate((("below", "above"), ("above", "below"))):
        if len(halves) > 2 and all(pair[half] and pair[1 - half] == 2 * pair[half] for pair in halves):
            raise Refusal(f"all latencies {names[0]} the diagonal are twice those {names[1]} it, expected "
                          "only round trips or only one-way latencies", min(lines.values()))
