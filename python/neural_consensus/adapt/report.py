# SPDX-License-Identifier: MIT
"""The answer of an adaptation: what it has kept, and what the user gets before and after."""

import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt import lone_observer
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, Measure, figure, pooled, time_at_equal_rates
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.compare.scoring.diagnoses import (CONGESTED, DIAGNOSED, FALSE_AMONG_FAULTS,
                                                        FALSE_SECONDS, FALSE_WHEN_HEALTHY)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES
from neural_consensus.texts import aligned


class Row(NamedTuple):
    title: str
    measure: Measure
    digits: int
    scale: float = 1
    is_detail: bool = False  # for the card only

    def cell(self, value: float) -> str:
        return f"{self.scale * value:.{self.digits}f}" if math.isfinite(value) else "-"

    def cells(self, scores: pd.DataFrame) -> list[str]:
        values = self.measure(pooled(scores))
        return [self.title, self.cell(values[BEFORE]), self.cell(values[AFTER])]


def is_replayed(scores: pd.DataFrame) -> bool:
    return (scores.figure == lone_observer.TIME).any()


def rows_of(part: str, scores: pd.DataFrame, target: float) -> Iterator[Row]:
    if part == CLASSIFIER:
        yield Row("false incidents in a healthy hour", figure(FALSE_WHEN_HEALTHY), 1)
        yield Row("s of false incidents in a healthy hour", figure(FALSE_SECONDS), 0, is_detail=True)
        yield Row("false incidents in an hour of faults", figure(FALSE_AMONG_FAULTS), 1, is_detail=True)
        if scores.part[scores.figure == CONGESTED].any():
            yield Row("incidents of congestion in a healthy hour", figure(CONGESTED), 1)
        yield Row("faults diagnosed correctly, %", figure(DIAGNOSED), 0, 100)
    elif is_replayed(scores):
        yield Row("lone observer: s at equal false positives", time_at_equal_rates(target), 3)
        yield Row("lone observer: s to detect a crash", figure(lone_observer.TIME), 3)
        yield Row("lone observer: false positives per pair-hour", figure(lone_observer.ERRORS), 1)
    else:
        yield Row("cluster: s to detect a crash", figure(DETECTION), 3)
        yield Row("cluster: false positives per pair-hour", figure(FALSE_POSITIVES), 1)


def table_of(outcomes: Sequence[Outcome], target: float) -> list[list[str]]:
    """Empty if no part was tried."""
    rows = [row.cells(outcome.scores) for outcome in outcomes if outcome.scores is not None
            for row in rows_of(outcome.part, outcome.scores, target) if not row.is_detail]
    return [["on held-out data", BEFORE, AFTER], *rows] if rows else []


def sentence_of(outcome: Outcome) -> str:
    result = "is adapted" if outcome.is_adapted else "stays as it was"
    return f"The {outcome.part} {result}: {outcome.reason}."


def terminal_lines(outcomes: Sequence[Outcome], target: float) -> list[str]:
    return [*map(sentence_of, outcomes), *(f"  {line}" for line in aligned(table_of(outcomes, target)))]
