# SPDX-License-Identifier: MIT
"""Adjacency matrices, as ns-3's example matrix-topology reads them: a 1 for each link, and no names."""

import re
from argparse import Namespace
from collections.abc import Iterator

from .graph import Graph, Link, Place
from ..messages import Refusal
from .table import SKIPPED, Row

BIT = re.compile(r"[01](\.0*)?([eE][+-]?0+)?")  # also as NumPy writes it


def _rows(text: str) -> Iterator[Row]:
    for number, line in enumerate(text.split("\n"), 1):
        cells = re.findall(r'[^\s,;|"]+', line)
        if cells and not line.startswith(SKIPPED):
            yield number, cells


def is_adjacency(text: str) -> bool:
    """Lines of up to three numbers are a list of links, unless they form a square of three."""
    if not all(BIT.fullmatch(cell) for _, cells in _rows(text) for cell in cells):
        return False
    widths = [len(cells) for _, cells in _rows(text)]
    return widths == [3, 3, 3] or max(widths, default=0) > 3


def read_adjacency(text: str, options: Namespace) -> Graph:
    """Nodes count from 0, as in ns-3. Either half of the matrix is enough."""
    del options
    rows = list(_rows(text))
    for line, cells in rows:
        if len(cells) != len(rows):
            raise Refusal(f"{len(cells)} cells, expected as many as rows in this adjacency matrix of "
                          f"{len(rows)} rows", line)
    names = [f"node-{number}" for number in range(len(rows))]
    links = [Link(start, end) for start, (_, cells) in zip(names, rows)
             for end, cell in zip(names, cells) if float(cell)]
    return Graph({name: Place(name) for name in names}, links)
