# SPDX-License-Identifier: MIT
"""Pools the scores of all runs of a case to figures with intervals of 95 %."""

import math
from collections.abc import Iterable, Iterator
from enum import Enum, auto
from typing import NamedTuple

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring.outages import SAMPLE
from neural_consensus.compare.scoring.truth import CLASSES
from neural_consensus.intervals import clustered_rate_interval, jackknife_interval, paired_interval, wilson

LOWER, UPPER = "lower", "upper"  # the value is such a bound, since a run has capped it
NO_VALUE = math.nan
TARGET = "false_positive_target"  # a figure of the reference, so that compare.csv has all that verdicts need


class Kind(Enum):
    """Decides on the interval."""

    TIME = auto()  # or another amount
    RATE = auto()  # of rare errors
    SHARE = auto()  # of moments
    HITS = auto()  # a share of few events


# By question, the figures that are a ratio of sums.
FIGURES = {
    "speed": {"detection_s": Kind.TIME, "detected": Kind.SHARE, "trusted_again_s": Kind.TIME,
              "false_positives": Kind.RATE, "p_a": Kind.SHARE, "by_forecast": Kind.SHARE,
              "bytes_per_s": Kind.TIME, "protocol_bytes_per_s": Kind.TIME},
    "classes": {**{f"f1_{name}": Kind.SHARE for name in CLASSES}, "faults_named": Kind.HITS,
                "faults_faint": Kind.HITS, "faults_look_alike": Kind.HITS,
                "wrong_reports": Kind.RATE, "healthy_wrong_reports": Kind.RATE,
                "healthy_called_faulty": Kind.SHARE, "incidents_right": Kind.HITS,
                "healthy_incidents": Kind.RATE, "healthy_baseless": Kind.RATE,
                "healthy_baseless_s": Kind.TIME, "healthy_congested": Kind.RATE, "healthy_slow": Kind.RATE},
    "warnings": {"warned": Kind.HITS, "precision": Kind.HITS, "lead_s": Kind.TIME,
                 "false_warnings": Kind.RATE},
    "waits": {"crash_wait_s": Kind.TIME, "memory_wait_s": Kind.TIME, "left_in_time": Kind.HITS,
              "lost_s": Kind.TIME, "crash_lost_s": Kind.TIME, "recovery_lost_s": Kind.TIME,
              "answers_per_s": Kind.TIME},
}
# These are merged over the observers.
OF_WHOLE_CLUSTER = ("false_warnings", "healthy_incidents", "healthy_baseless", "healthy_congested",
                    "healthy_slow")
# By question, the errors that decide whether two detectors get a verdict.
COMPARED_ERRORS = {"speed": ("false_positives",), "classes": ("healthy_slow", "healthy_baseless")}
OF_REFERENCE = "reference_share_of_"  # begins the figure that compares such errors


class Estimate(NamedTuple):
    value: float
    low: float
    high: float
    out_of: float  # the sum of the wholes: hours, crashes or moments
    bound: str = ""

    def times(self, factor: float) -> "Estimate":
        return self._replace(value=factor * self.value, low=factor * self.low, high=factor * self.high)


class Figure(NamedTuple):
    """A row of compare.csv."""

    network: str
    detector: str
    setting: str
    figure: str
    estimate: Estimate


class Figures:
    """Looks figures up, in the order in which they were made."""

    def __init__(self, rows: Iterable[Figure]) -> None:
        self.rows = list(rows)
        self.cases = list(dict.fromkeys(row.network for row in self.rows))
        self._estimates = {(row.network, row.detector, row.figure): row.estimate for row in self.rows}

    @classmethod
    def from_table(cls, table: pd.DataFrame) -> "Figures":
        rows = []
        for row in table.fillna({"bound": ""}).itertuples():
            estimate = Estimate(row.value, row.low, row.high, row.out_of, row.bound)
            rows.append(Figure(row.network, row.detector, row.setting, row.figure, estimate))
        return cls(rows)

    def to_table(self) -> pd.DataFrame:
        cells = [(row.network, row.detector, row.setting, row.figure, *row.estimate) for row in self.rows]
        return pd.DataFrame(cells, columns=["network", "detector", "setting", "figure", *Estimate._fields])

    def get(self, case: str, detector: str, figure: str) -> Estimate | None:
        return self._estimates.get((case, detector, figure))

    def by_case(self, detector: str, figure: str) -> dict[str, Estimate]:
        return {case: estimate for case in self.cases if (estimate := self.get(case, detector, figure))}

    def detectors_with(self, *figures: str) -> list[str]:
        return list(dict.fromkeys(row.detector for row in self.rows if row.figure in figures))


def by_run(scores: pd.DataFrame, column: str) -> np.ndarray:
    """A row for each seed, and a column for each figure."""
    return scores.groupby(["seed", "figure"])[column].sum().unstack(fill_value=0).to_numpy(float)


def estimate_of(scores: pd.DataFrame, kind: Kind, observers: int = 0) -> Estimate:
    """Of one figure, or the mean of several."""
    return estimate_from(by_run(scores, "part"), by_run(scores, "whole"), scores.squares.sum(),
                         scores.is_capped.any(), kind, observers)


def estimate_from(parts: np.ndarray, wholes: np.ndarray, squares: float, is_capped: bool, kind: Kind,
                  observers: int) -> Estimate:
    """Few runs may agree on rare events by chance, so their interval is at least that of the independent
    events."""
    value, low, high = jackknife_interval(parts, wholes)
    part, whole = parts.sum(), wholes.sum()
    if is_capped:
        return Estimate(value, NO_VALUE, NO_VALUE, whole, LOWER)
    least, most = NO_VALUE, NO_VALUE
    if kind is Kind.RATE:
        # A server whose link fails is blamed by all of its observers, and blames as many peers.
        errors_of_an_event = max(2 * observers, 1)
        least, most = clustered_rate_interval(part, squares, whole, errors_of_an_event)
    elif kind is Kind.HITS:
        least, most = wilson(part, whole)
    ceiling = 1 if kind in (Kind.SHARE, Kind.HITS) else math.inf
    low, high = np.clip([np.fmin(low, least), np.fmax(high, most)], 0, ceiling)
    if low == high:  # all runs agree, which proves nothing
        return Estimate(value, NO_VALUE, NO_VALUE, whole)
    return Estimate(value, low, high, whole)


def ratio_of(ours: pd.DataFrame, theirs: pd.DataFrame) -> Estimate | None:
    """Of two mean times on the same faults. Either may lack a crash, of a server that it suspected already.
    Two lower bounds have no ratio."""
    is_ours_capped, is_theirs_capped = ours.is_capped.any(), theirs.is_capped.any()
    if ours.whole.sum() == 0 or theirs.part.sum() == 0 or (is_ours_capped and is_theirs_capped):
        return None
    scale = theirs.whole.sum() / ours.whole.sum()
    value, low, high = jackknife_interval(scale * by_run(ours, "part"), by_run(theirs, "part"))
    if is_ours_capped:
        return Estimate(value, np.maximum(low, 0), NO_VALUE, theirs.part.sum(), LOWER)
    if is_theirs_capped:
        return Estimate(value, NO_VALUE, high, theirs.part.sum(), UPPER)
    return Estimate(value, np.maximum(low, 0), high, theirs.part.sum())


def difference_of(ours: pd.DataFrame, theirs: pd.DataFrame) -> Estimate | None:
    """Of two shares of the same events. Few runs may agree by chance, so the interval is at least that of
    independent events."""
    pairs = ours.merge(theirs, on="seed", suffixes=("", "_theirs"))
    events = pairs.whole.sum()
    if events == 0:
        return None
    gains = pairs.part - pairs.part_theirs
    value, low, high = jackknife_interval(gains.to_frame().to_numpy(float), pairs[["whole"]].to_numpy(float))
    least, most = paired_interval(gains.clip(lower=0).sum(), -gains.clip(upper=0).sum(), events)
    low, high = np.clip([np.minimum(low, least), np.maximum(high, most)], -1, 1)
    return Estimate(value, low, high, events)


def share_of(ours: pd.DataFrame, theirs: pd.DataFrame) -> Estimate | None:
    """Our share of the errors of two detectors on the same seeds. A rough run raises the errors of both, and
    leaves the share as it is. The interval is at least that of the independent events."""
    both = pd.concat([ours, theirs])
    errors = both.part.sum()
    if errors == 0 or set(ours.seed) != set(theirs.seed):
        return None
    value, low, high = jackknife_interval(by_run(ours, "part"), by_run(both, "part"))
    events = round(errors ** 2 / max(both.squares.sum(), errors))
    least, most = wilson(round(value * events), events)
    low, high = np.clip([np.fmin(low, min(least, value)), np.fmax(high, max(most, value))], 0, 1)
    return Estimate(value, low, high, errors)


def percentile_99(samples: pd.DataFrame) -> Estimate | None:
    if samples.empty:
        return None
    sample = samples.sort_values("part").iloc[math.ceil(0.99 * len(samples)) - 1]
    return Estimate(sample.part, NO_VALUE, NO_VALUE, len(samples), LOWER if sample.is_capped else "")


def mean_f1(scores: pd.DataFrame) -> Estimate | None:
    """Over the classes that occur. It would mean nothing if only one did."""
    moments = scores.groupby("figure").part.sum()
    occurring = [f"f1_{name}" for name in CLASSES if moments.get(f"moments_{name}", 0) > 0]
    return estimate_of(scores[scores.figure.isin(occurring)], Kind.SHARE) if len(occurring) > 1 else None


def estimates_of(question: str, scores: pd.DataFrame, reference: pd.DataFrame | None,
                 observers: int) -> Iterator[tuple[str, Estimate | None]]:
    """All figures of one detector for a question. `reference` has the scores of the reference detector."""
    for figure, own in scores.groupby("figure"):
        kind = FIGURES[question].get(figure.partition(":")[0])
        if kind and own.whole.sum() > 0:
            yield figure, estimate_of(own, kind, 0 if figure in OF_WHOLE_CLUSTER else observers)
    if reference is not None:
        for figure in COMPARED_ERRORS.get(question, ()):
            yield OF_REFERENCE + figure, share_of(reference[reference.figure == figure],
                                                  scores[scores.figure == figure])
    if question == "classes":
        yield "mean_f1", mean_f1(scores)
    if question == "classes" and reference is not None:
        yield "named_minus_this", difference_of(reference[reference.figure == "faults_named"],
                                                scores[scores.figure == "faults_named"])
    if question == "warnings" and reference is not None:
        yield "neural_minus_this", difference_of(reference[reference.figure == "warned"],
                                                 scores[scores.figure == "warned"])
    if question == "speed":
        yield "detection_p99_s", percentile_99(scores[scores.figure == SAMPLE])
        if reference is not None:
            yield "neural_over_this", ratio_of(reference[reference.figure == "detection_s"],
                                               scores[scores.figure == "detection_s"])
