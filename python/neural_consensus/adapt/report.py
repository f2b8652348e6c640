# SPDX-License-Identifier: MIT
"""The answer of an adaptation: what it has kept, and what the user gets before and after."""

import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt import lone_observer
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, Measure, figure, pooled, time_at_equal_rates
from neural_consensus.adapt.decisions import in_words, probe_of
from neural_consensus.adapt.paired import paired
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.compare.scoring.diagnoses import (ALL_INCIDENTS, CONGESTED, DIAGNOSED,
                                                        FALSE_AMONG_FAULTS, FALSE_SECONDS, FALSE_WHEN_HEALTHY)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES
from neural_consensus.texts import aligned

REJECTED = "rejected"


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
        yield Row("all incidents in a healthy hour", figure(ALL_INCIDENTS), 1)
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


def losses_of(outcome: Outcome) -> Iterator[list[str]]:
    """The kinds of faults of which the rejected candidate diagnoses fewer, in all its probes together."""
    for kind, before, after, faults in probes_of(outcome).itertuples():
        if after < before:
            yield [f"{kind} diagnosed, of {faults} in the probe", str(before), str(before), str(after)]


def probes_of(outcome: Outcome) -> pd.DataFrame:
    """Of the candidate of the last trial."""
    last = outcome.trials[-1].candidate
    return probe_of(pd.concat([trial.scores for trial in outcome.trials if trial.candidate == last]))


def lines_of(outcome: Outcome, target: float) -> Iterator[list[str]]:
    """A rejected candidate has a further column, and also the details in which it is worse."""
    if outcome.scores is None:
        return
    for row in rows_of(outcome.part, outcome.scores, target):
        if outcome.rejected:
            tried = row.measure(pooled(outcome.trials[-1].scores))
            if not row.is_detail or tried[AFTER] > tried[BEFORE]:
                yield [*row.cells(outcome.scores), row.cell(tried[AFTER])]
        elif not row.is_detail:
            yield row.cells(outcome.scores)
    if outcome.rejected:
        yield from losses_of(outcome)


def table_of(outcomes: Sequence[Outcome], target: float) -> list[list[str]]:
    """Empty if no part was tried."""
    rows = [line for outcome in outcomes for line in lines_of(outcome, target)]
    head = ["on held-out data", BEFORE, AFTER, *(REJECTED for outcome in outcomes if outcome.rejected)]
    return [head, *(row + [""] * (len(head) - len(row)) for row in rows)] if rows else []


def sentence_of(outcome: Outcome) -> str:
    result = "is adapted" if outcome.is_adapted else "stays as it was"
    return f"The {outcome.part} {result}: {outcome.reason}."


def sentences_of(outcomes: Sequence[Outcome]) -> Iterator[str]:
    for outcome in outcomes:
        yield sentence_of(outcome)
        if outcome.rejected:
            _, _, scores, decision = outcome.trials[-1]
            gains = " and ".join(in_words(name, paired(scores, name)) for name in sorted(decision.forgone))
            yield f"The rejected {outcome.part} has a gain, too: {gains} significantly."


def terminal_lines(outcomes: Sequence[Outcome], target: float) -> list[str]:
    return [*sentences_of(outcomes), *(f"  {line}" for line in aligned(table_of(outcomes, target)))]
