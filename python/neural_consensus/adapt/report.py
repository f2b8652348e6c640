# SPDX-License-Identifier: MIT
"""The answer of an adaptation: what it has kept, and what the user gets before and after."""

import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt import lone_observer
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, Measure, figure, pooled, time_at_equal_rates
from neural_consensus.adapt.decisions import NAMES, UNUSABLE_NOISE
from neural_consensus.adapt.parts import CLASSIFIER, Trial
from neural_consensus.adapt.workshop import TEST
from neural_consensus.compare.scoring.diagnoses import (ALL_INCIDENTS, DELAY, DIAGNOSED, FALSE_AMONG_FAULTS,
                                                        FALSE_SECONDS, FALSE_WHEN_HEALTHY, NOISE, OF_KIND,
                                                        OF_RANDOM_KIND)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES
from neural_consensus.texts import aligned

REJECTED = "rejected"
# The figures of each group of faults, as a pattern. Each fault is in one group.
GROUPS = {"slow links": f"{OF_RANDOM_KIND}slow-link",
          "slow processors": f"{OF_RANDOM_KIND}slow-cpu",
          "slow or hanging disks": f"{OF_RANDOM_KIND}(?:slow-disk|disk-stall)",
          "lost packets": f"{OF_RANDOM_KIND}omission",
          "resources that run out": f"{OF_RANDOM_KIND}degrade",
          "byzantine servers": f"{OF_RANDOM_KIND}byzantine",
          "crashes, cuts and pauses": f"{OF_RANDOM_KIND}(?!slow-|disk-stall|omission|degrade|byzantine)",
          "the probe, which can only veto": OF_KIND}


class Row(NamedTuple):
    title: str
    measure: Measure
    digits: int
    scale: float = 1
    is_detail: bool = False

    def cell(self, value: float) -> str:
        return f"{self.scale * value:.{self.digits}f}" if math.isfinite(value) else "-"

    def cells(self, scores: pd.DataFrame) -> list[str]:
        values = self.measure(pooled(scores))
        return [self.title, self.cell(values[BEFORE]), self.cell(values[AFTER])]


def is_replayed(scores: pd.DataFrame) -> bool:
    return (scores.figure == lone_observer.TIME).any()


def rows_of(part: str, scores: pd.DataFrame, target: float) -> Iterator[Row]:
    if part == CLASSIFIER:
        yield Row("random faults diagnosed correctly, %", figure(DIAGNOSED), 0, 100)
        if (scores.figure == DELAY).any():
            yield Row("s until slowness is diagnosed", figure(DELAY), 1)
        yield Row("false incidents in a healthy hour", figure(FALSE_WHEN_HEALTHY), 1)
        yield Row("with those of natural slowness", figure(NOISE), 1)
        yield Row("all incidents in a healthy hour", figure(ALL_INCIDENTS), 1)
        yield Row("s of false incidents in a healthy hour", figure(FALSE_SECONDS), 0, is_detail=True)
        yield Row("false incidents in an hour of faults", figure(FALSE_AMONG_FAULTS), 1, is_detail=True)
    elif is_replayed(scores):
        yield Row("lone observer: s at equal false positives", time_at_equal_rates(target), 3)
        yield Row("lone observer: s to detect a crash", figure(lone_observer.TIME), 3)
        yield Row("lone observer: false positives per pair-hour", figure(lone_observer.ERRORS), 1)
    else:
        yield Row("cluster: s to detect a crash", figure(DETECTION), 3)
        yield Row("cluster: false positives per pair-hour", figure(FALSE_POSITIVES), 1)


def groups_of(scores: pd.DataFrame) -> pd.DataFrame:
    """By group of faults that the runs had: the correct diagnoses before and after, and the `faults`."""
    groups = {}
    for title, pattern in GROUPS.items():
        own = scores[scores.figure.str.match(pattern)]
        if faults := (own.detector == BEFORE).sum():
            groups[title] = [*(own.part[own.detector == model].sum() for model in (BEFORE, AFTER)), faults]
    return pd.DataFrame.from_dict(groups, orient="index", columns=[BEFORE, AFTER, "faults"]).astype(int)


def has_rejected_classifier(outcome: Outcome) -> bool:
    return outcome.part == CLASSIFIER and not outcome.is_adapted and bool(outcome.trials)


def lines_of(outcome: Outcome, target: float) -> Iterator[list[str]]:
    """A rejected classifier has a further column. Details show only where the candidate is worse."""
    if outcome.scores is None:
        return
    tried, is_rejected = outcome.trials[-1].scores, has_rejected_classifier(outcome)
    of_rejected = groups_of(tried)[AFTER]
    for title, before, after, faults in groups_of(outcome.scores).itertuples():
        cells = [before, after, *([of_rejected.get(title, "-")] if is_rejected else [])]
        yield [f"{title}: diagnosed, of {faults}", *map(str, cells)]
    for row in rows_of(outcome.part, outcome.scores, target):
        values = row.measure(pooled(tried))
        if not row.is_detail or values[AFTER] > values[BEFORE]:
            yield [*row.cells(outcome.scores), *[row.cell(values[AFTER])] * is_rejected]


def table_of(outcomes: Sequence[Outcome], target: float) -> list[list[str]]:
    """Empty if no part was tried."""
    rows = [line for outcome in outcomes for line in lines_of(outcome, target)]
    head = ["on held-out data", BEFORE, AFTER, *[REJECTED] * any(map(has_rejected_classifier, outcomes))]
    return [head, *(row + [""] * (len(head) - len(row)) for row in rows)] if rows else []


def sentence_on_test(deciding: Trial, is_adapted: bool) -> str:
    runs = deciding.scores.seed.nunique()
    how = (f"{runs} blocks of the recording, by 95 % intervals" if is_replayed(deciding.scores)
           else f"{runs} seeds, by paired permutation tests")
    final = " The table shows the final test, which does not contradict it."
    return (f"The {deciding.stage.name} has decided this on {how}."
            + final * (is_adapted and deciding.stage is not TEST))


def sentences_of(outcomes: Sequence[Outcome]) -> Iterator[str]:
    for outcome in outcomes:
        result = "is adapted" if outcome.is_adapted else "stays as it was"
        yield f"The {outcome.part} {result}: {outcome.reason}."
        if outcome.deciding and not outcome.deciding.decision.more_data:
            yield sentence_on_test(outcome.deciding, outcome.is_adapted)


def warning_of(outcomes: Sequence[Outcome]) -> str:
    """Why the classifier that the user gets is of no use, or nothing."""
    for outcome in outcomes:
        if outcome.part == CLASSIFIER and not outcome.is_adapted and outcome.scores is not None:
            if (noise := pooled(outcome.scores)[AFTER][NOISE]) > UNUSABLE_NOISE:
                return (f"The original classifier is unusable here, with {noise:.0f} {NAMES[NOISE]} in a "
                        "healthy hour, and the fine-tuned one has not passed. Try twice the --minutes.")
    return ""


def terminal_lines(outcomes: Sequence[Outcome], target: float) -> list[str]:
    return [*sentences_of(outcomes), *(f"  {line}" for line in aligned(table_of(outcomes, target)))]
