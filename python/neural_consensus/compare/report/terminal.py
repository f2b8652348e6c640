# SPDX-License-Identifier: MIT
"""Lays out the tables, answers and notes for a terminal."""

import itertools

from neural_consensus.compare.engine import Result
from neural_consensus.compare.report import words
from neural_consensus.compare.report.tables import Rows, sections_of
from neural_consensus.texts import aligned, width_of

WIDTH = 100
HEAD_WIDTH = 19
NAME_WIDTH = 26


def wrapped(text: str, width: int = WIDTH, indent: str = "") -> list[str]:
    """Some letters take two columns."""
    while True:
        lines = words.lines_of(text, width, indent)
        if all(width_of(line) <= WIDTH for line in lines):
            return lines
        width -= 1


def table_lines(rows: Rows, head_width: int = HEAD_WIDTH) -> list[str]:
    """Long names are wrapped. A table that is still too wide is split in two."""
    head, *body = rows
    heads = [wrapped(text, head_width) for text in head]
    cells = [list(line) for line in itertools.zip_longest(*heads, fillvalue="")]
    for name, *values in body:
        name_lines = wrapped(name, NAME_WIDTH, indent=" ")
        columns = [name_lines, *([value] for value in values)]
        cells += [list(line) for line in itertools.zip_longest(*columns, fillvalue="")]
    lines = [f"  {line}" for line in aligned(cells)]
    if len(head) <= 2 or all(width_of(line) <= WIDTH for line in lines):
        return lines
    middle = len(head) // 2 + 1
    left = [row[:middle] for row in rows]
    right = [row[:1] + row[middle:] for row in rows]
    return [*table_lines(left, head_width), "", *table_lines(right, head_width)]


def lines_of(result: Result, notes: list[str]) -> list[str]:
    lines = []
    for section in sections_of(result.figures, list(result.comparison.detectors), result.warnings):
        title = f"{section.title} Cells: {section.legend}" if section.legend else section.title
        lines += ["", *wrapped(title), *table_lines(section.rows), *wrapped(section.answer)]
    lines.append("")
    for note in notes:
        lines += wrapped(f"- {note}", indent="  ")
    return lines
