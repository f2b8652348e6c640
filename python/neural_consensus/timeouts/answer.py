# SPDX-License-Identifier: MIT
"""The settings that were tried, and which of them to recommend."""

from __future__ import annotations

from math import isinf, isnan
from typing import NamedTuple

from neural_consensus.timeouts.measurement import Measurement
from neural_consensus.timeouts.needless import Rates, rates_of
from neural_consensus.timeouts.systems import System, Values


class Tried(NamedTuple):
    """What a setting would mean for the cluster."""

    values: Values
    timeout: float  # s, the shortest of a follower
    needless: Rates
    pause: float = 0  # s without writes after a leader's crash, the median
    longest: float = 0  # in 95 % of the crashes


def settings_tried(system: System, today: Values, measured: Measurement) -> list[Tried]:
    """The system's choices and today's setting, by their timeout; without pauses yet."""
    now = {name: today[name] for name in system.choices[0]}
    found = []
    for values in [now, *(each for each in system.choices if each != now)]:
        behaviour = system.behaviour(today | values)
        found.append(Tried(values, behaviour.shortest, rates_of(measured, behaviour)))
    return sorted(found, key=lambda each: each.timeout)


def floor_of(system: System, today: Values, measured: Measurement) -> tuple[float, str]:
    """The timeout below which nothing is advised, whatever was measured, and why."""
    default = system.behaviour(system.today).shortest
    floors = [(0.0, "")]
    if not measured.is_enough:
        floors.append((system.behaviour(today).shortest,
                       "this measurement cannot show that a shorter one than today's is safe"))
    if system.has_jvm and not measured.logs:
        floors.append((default, "the pauses of the JVM are not known, so it is not below the default"))
    if not system.is_checked:
        floors.append((default, "the model was not checked, so it is not below the default"))
    return max(floors, key=lambda floor: floor[0])


def recommended(tried: list[Tried], floor: float, most: float) -> Tried | None:
    """The shortest timeout whose needless elections stay below `most` a month. Otherwise the longest one, if
    that is enough for the silences that were measured."""
    longest = tried[-1] if tried[-1].needless.expected <= most else None
    return next((each for each in tried if each.timeout >= floor and each.needless.bound <= most), longest)


def rule_of_thumb(tried: list[Tried], round_trip: float) -> Tried:
    """Ten round trips, as guides have it: the nearest setting that is not shorter."""
    return next((each for each in tried if each.timeout >= 10 * round_trip), tried[-1])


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
        pause = "until it is back" if isinf(row.pause) else f"{row.pause:.1f} s (95 %: {row.longest:.1f} s)"
        lines.append([label, *values, pause, "{} ({} to {})".format(*map(count, row.needless))])
    widths = [max(map(len, column)) for column in zip(*lines)]
    return ["  ".join(cell.rjust(width) if 0 < place <= len(names) else cell.ljust(width)
                      for place, (cell, width) in enumerate(zip(line, widths))).rstrip() for line in lines]
