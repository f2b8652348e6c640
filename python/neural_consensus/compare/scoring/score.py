# SPDX-License-Identifier: MIT
"""What one run contributes to a figure."""

import bisect
import json
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

CLUSTER = "cluster"  # in place of a detector, for facts about the run
ORACLE = "oracle"
PAIR = ["observer", "target"]
SETTLING_S = 5  # after a fault, in which a report of it is not yet wrong
EVENT_S = 2  # errors that begin within this time are taken to have one cause


class Score(NamedTuple):
    """A figure is the sum of its parts over all runs, divided by the sum of its wholes."""

    detector: str  # its text, as --detector takes it
    figure: str
    part: float
    whole: float = 1
    squares: float = 0  # of a count: the sum of the squared sizes of its independent events
    is_capped: bool = False  # the run could not show how large the part really is


def label_of(detector: str) -> str:
    """What the files of a run call its only detector."""
    return detector.partition(":")[0]


def summary_of(run: Path) -> dict[str, Any]:
    return json.loads((run / "summary.json").read_bytes())


def spaced(times: Sequence[float], gap: float) -> list[int]:
    """The places of the first of the sorted times, and of each next one that is at least `gap` later."""
    places = []
    place = 0
    while place < len(times):
        places.append(place)
        place = bisect.bisect_left(times, times[place] + gap)
    return places


def squares_of(times: Iterable[float]) -> int:
    """Score.squares of errors at these times. One outage misleads many observers, and is one event."""
    ordered = sorted(times)
    firsts = spaced(ordered, EVENT_S)
    return sum((end - first) ** 2 for first, end in zip(firsts, [*firsts[1:], len(ordered)]))
