# SPDX-License-Identifier: MIT
"""Cuts a run into minutes, in each of which two models can be compared as a pair.

The scorers that use this need no pandas, which takes long to load."""

import csv
import math
from collections.abc import Iterable, Iterator
from pathlib import Path

from neural_consensus.compare.scoring.score import Score, squares_of

MINUTE_S, HOUR_S = 60, 3600

Row = dict[str, str]


def read_rows(path: Path) -> list[Row]:
    with path.open(newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def by_minute(rows: Iterable[Row], start_s: float, duration_s: float) -> list[list[Row]]:
    """By their column `start_s`, in spans of equal length. Later rows are left out."""
    minutes: list[list[Row]] = [[] for _ in range(math.ceil(duration_s / MINUTE_S))]
    for row in rows:
        share = max(float(row["start_s"]) - start_s, 0) / duration_s
        if share < 1:
            minutes[int(share * len(minutes))].append(row)
    return minutes


def rates(detector: str, figure: str, minutes: list[list[Row]], hours: float) -> Iterator[Score]:
    for errors in minutes:
        squares = squares_of(float(row["start_s"]) for row in errors)
        yield Score(detector, figure, len(errors), hours / len(minutes), squares)
