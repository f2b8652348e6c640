# SPDX-License-Identifier: MIT
"""Readings of a JVM's heap, as jstat prints them."""

import re

from .jvm_pause import NUMBER, number
from .jvm_timeline import Row
from ..messages import Refusal


def readings_of(text: str) -> list[Row]:
    """What `jstat -gcutil -t` prints, as pauses of no length."""
    lateness = 0.05  # its times are rounded to a tenth of a second, and no reading may come too soon
    names: list[str] = []
    readings: list[Row] = []
    lines = text.split("\n")
    for row, cells in enumerate((line.split() for line in lines), 1):
        if {"Timestamp", "E", "O"} <= set(cells):
            names = cells
        elif len(cells) == len(names) and names:
            wanted = [cells[names.index(name)] for name in ("Timestamp", "E", "O")]
            if not all(re.fullmatch(NUMBER, cell) for cell in wanted):
                raise Refusal(f"{' '.join(wanted)}, expected numbers for Timestamp, E and O", row)
            time, young, old = map(number, wanted)
            readings.append(Row(time + lateness, 0, young / 100, old / 100))
        elif cells and row < len(lines):  # the last line may be cut off
            raise Refusal("no header or row of jstat -gcutil -t, expected its output", row)
    if not readings:
        raise Refusal("no readings, expected the output of jstat -gcutil -t")
    return readings
