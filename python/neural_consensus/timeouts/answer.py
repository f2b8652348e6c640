# SPDX-License-Identifier: MIT
"""The settings that were tried, and which of them to recommend."""

from __future__ import annotations

from math import isnan
from typing import NamedTuple

import numpy as np

from neural_consensus.timeouts.systems import System, Values


class Tried(NamedTuple):
    """What a setting would mean for the cluster."""

    values: Values
    pause: float  # s without writes after a leader's crash, the median
    longest: float  # in 95 % of the crashes
    needless: float  # elections a month
    low: float
    high: float


def recommended(tried: list[Tried], now: Tried, most: float, knows_rare: bool) -> tuple[Tried | None, bool]:
    """The shortest pause whose needless elections surely stay below `most` a month, and whether it is that
    sure. A short measurement cannot know: then it is the shortest from today's setting on where they probably
    stay below, since nothing speaks for less."""
    sure = [each for each in tried if each.high <= most]
    likely = [each for each in tried
              if not knows_rare and each.needless <= most and each.pause >= now.pause]
    best = min(sure + likely, key=lambda each: (each.pause, each.needless), default=None)
    return best, best in sure


def rule_of_thumb(system: System, tried: list[Tried], round_trip: float) -> Tried:
    """Ten round trips, as guides have it: the nearest setting that is not shorter."""
    longer = [each for each in tried if system.behaviour(each.values).shortest >= 10 * round_trip]
    return min(longer, key=lambda each: system.behaviour(each.values).shortest, default=tried[-1])


def count(number: float) -> str:
    """As many digits as mean something."""
    if number < 0.01:
        return "0"
    return f"{number:.0f}" if number >= 10 else f"{float(f'{number:.1g}'):g}"


def table(rows: dict[str, Tried]) -> list[str]:
    """The settings below each other."""
    names = list(next(iter(rows.values())).values)
    lines = [["", *names, "no writes after a crash", "needless elections a month"]]
    for label, row in rows.items():
        values = ["-" if isnan(row.values[name]) else f"{row.values[name]:g}" for name in names]
        lines.append([label, *values, f"{row.pause:.1f} s (95 %: {row.longest:.1f} s)",
                      f"{count(row.needless)} ({count(row.low)} to {count(row.high)})"])
    widths = [max(map(len, column)) for column in zip(*lines)]
    return ["  ".join(cell.rjust(width) if 0 < place <= len(names) else cell.ljust(width)
                      for place, (cell, width) in enumerate(zip(line, widths))).rstrip() for line in lines]


def span_text(seconds: float) -> str:
    """A length of time in words."""
    for unit, length in (("days", 86400), ("hours", 3600), ("minutes", 60)):
        if seconds >= 2 * length:
            return f"{seconds / length:.0f} {unit}"
    return f"{seconds:.0f} seconds"


def is_enough(seconds: float) -> bool:
    """Ten minutes miss what happens once an hour."""
    return bool(np.isfinite(seconds)) and seconds >= 6 * 3600
