# SPDX-License-Identifier: MIT
"""Topologies of p2psim, such as the King data set: lines "node 1", and then "1,2 61200" for each pair."""

import math
import re
from argparse import Namespace
from collections.abc import Iterator
from decimal import Decimal

from .columns import unit_and_kind
from .latencies import Latencies, Pair
from .names import MOST_PLACES
from ..messages import Refusal, at_line, note
from .values import Numbers, is_missing, latency

MOST_LINKS = 50_000  # of a topology file
NODE = re.compile(r"node[ \t,;]+(\d+)", re.IGNORECASE)
PAIR = re.compile(r"(\d+) *[,;\t] *(\d+)[ \t]+(\S.*)")


def _lines(text: str) -> Iterator[tuple[int, str]]:
    """Without comments, and without the quotes and empty cells that spreadsheets add."""
    for number, line in enumerate(text.split("\n"), 1):
        if bare := line.partition("#")[0].replace('"', "").strip(" \t,;"):
            yield number, bare


def is_p2psim(text: str) -> bool:
    """Whether a pair follows the line of a node."""
    previous = ""
    for _, line in _lines(text):
        if PAIR.fullmatch(line):
            return NODE.fullmatch(previous) is not None
        previous = line
    return False


def read_p2psim(text: str, options: Namespace) -> Latencies:
    """The lines above the first node are settings of that simulator. A negative latency was not measured."""
    nodes: dict[str, None] = {}
    cells: dict[Pair, tuple[str, int]] = {}
    for number, line in _lines(text):
        if node := NODE.fullmatch(line):
            nodes[node[1]] = None
        elif pair := PAIR.fullmatch(line):
            start, end, cell = pair.groups()
            if unknown := [name for name in (start, end) if name not in nodes]:
                raise Refusal(f"no line 'node {unknown[0]}' above, expected one for each place", number)
            if (start, end) in cells:
                raise Refusal(f"a second latency from {start} to {end}, expected one", number)
            if not (cell.startswith("-") or is_missing(cell)):
                cells[start, end] = cell, number
        elif nodes:
            raise Refusal(f"{line!r}, expected a pair and its latency, such as 1,2 61200", number)
    unit, kind = unit_and_kind("", *next(iter(cells.values()), ("", 0)), options, "us")
    places = _fitting_a_run(list(nodes), cells)
    kept, numbers = set(places), Numbers()
    found: dict[Pair, Decimal] = {}
    for ends, (cell, number) in cells.items():
        if kept.issuperset(ends):
            with at_line(number):
                found[ends] = latency(cell, unit, numbers)
    return Latencies(kind, places, found, {})


def _fitting_a_run(places: list[str], measured: dict[Pair, tuple[str, int]]) -> list[str]:
    """A matrix with gaps would become a link for each pair."""
    if len(places) <= MOST_PLACES and math.comb(len(places), 2) <= MOST_LINKS:
        return places
    kept: list[str] = []
    for place in places:
        if len(kept) < MOST_PLACES and all((other, place) in measured or (place, other) in measured
                                           for other in kept):
            kept.append(place)
    if len(kept) < len(places):
        note(f"kept {len(kept)} of {len(places)} places, the first ones with latencies between all of them: "
             f"consensus-scenario takes at most {MOST_PLACES} places or {MOST_LINKS} links")
    return kept
