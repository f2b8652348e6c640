# SPDX-License-Identifier: MIT
"""What a model has to reach, and whether it is worse than the shipped one."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy import stats

MORE, FEWER = 1, -1  # which is better
CONFIDENCE = 0.975
RUN = ["group", "case", "seed"]


class Measure(NamedTuple):
    """`groups`, `figures` and `cases` are patterns for the scores. Several figures give their mean."""

    name: str
    groups: str
    figures: str
    better: int
    goal: float | None = None
    cases: str = ".*"
    of_worst_case: bool = False


MEASURES = [
    Measure("runs without a liar that accuse a server", "listed|lasting", "accused", FEWER, 0.01),
    Measure("healthy runs of Tendermint that accuse a server", "healthy rough|validators", "accused", FEWER,
            0.01, ".*validators"),
    Measure("baseless incidents an hour: standard cases", "healthy standard", "baseless", FEWER),
    Measure("baseless incidents an hour: rough cases", "healthy rough", "baseless", FEWER, 3),
    Measure("baseless incidents an hour: recordings and JVM logs", "recordings", "baseless", FEWER, 3),
    Measure("baseless incidents an hour: worst case", "healthy .*|recordings", "baseless", FEWER, 10,
            of_worst_case=True),
    Measure("seconds of baseless incidents an hour", "healthy .*|recordings", "baseless_s", FEWER),
    Measure("listed faults named", "listed", "named", MORE, 0.9),
    Measure("listed faults named: worst fault", "listed", "named", MORE, 0.7, of_worst_case=True),
    Measure("mean F1: standard cases", "standard", "f1_.*", MORE, 0.71),
    Measure("wrong reports per observer-hour: internet", "standard", "wrong_reports", FEWER, 20, "internet"),
    Measure("faults named: standard cases", "standard", "faults_named", MORE),
    Measure("faults named: rough cases", "rough", "faults_named", MORE),
    Measure("listed liars found", "listed", "liar_found", MORE),
    Measure("F1 of byzantine", "standard|rough", "f1_byzantine", MORE),
    Measure("crashes warned of", "standard|rough", "warned", MORE),
    Measure("warnings that are true", "standard|rough", "precision", MORE),
    Measure("lasting faults named to their end", "lasting", "named_to_the_end", MORE),
    Measure("faults named: a-swarm", "swarm", "faults_named", MORE),
    Measure("baseless incidents in a run: a-swarm", "swarm", "baseless", FEWER),
    Measure("faults named: real etcd", "etcd", "faults_named", MORE),
    Measure("baseless incidents in a run: real etcd", "etcd", "baseless", FEWER),
]


class Verdict(NamedTuple):
    measure: str
    shipped: float
    new: float
    goal: float | None
    misses_goal: bool
    is_worse: bool  # beyond chance
    runs: int
    worst_case: str  # of the new model, if the measure asks for it


def mean_ratios(parts: np.ndarray, wholes: np.ndarray) -> np.ndarray:
    """Over the figures, which are the last axis, without those that have no whole."""
    ratios = np.divide(parts, wholes, out=np.zeros_like(parts), where=wholes > 0)
    return np.asarray(ratios.sum(-1) / np.maximum((wholes > 0).sum(-1), 1))


def pooled(scores: pd.DataFrame) -> tuple[float, np.ndarray]:
    """The value of all runs, and the values without each one of them."""
    sums = scores.groupby([*RUN, "figure"])[["part", "whole"]].sum().unstack(fill_value=0)
    parts, wholes = sums.part.to_numpy(float), sums.whole.to_numpy(float)
    return (float(mean_ratios(parts.sum(0), wholes.sum(0))),
            mean_ratios(parts.sum(0) - parts, wholes.sum(0) - wholes))


def margin_of(differences: np.ndarray) -> float:
    """By how much two models may differ by chance: a jackknife over their common runs."""
    others = len(differences) - 1
    return float(stats.t.ppf(CONFIDENCE, others) * np.sqrt(others * differences.var())) if others else np.inf


def worst_of(scores: pd.DataFrame, better: int) -> tuple[float, str]:
    values = [(pooled(own)[0], str(case)) for case, own in scores.groupby("case")]
    return min(values, key=lambda each: better * each[0])


def verdict_of(measure: Measure, scores: pd.DataFrame) -> Verdict:
    sides = [scores[scores.side == side] for side in ("shipped", "new")]
    if measure.of_worst_case:
        (shipped, _), (new, case) = (worst_of(side, measure.better) for side in sides)
        margin = np.inf
    else:
        (shipped, shipped_without), (new, new_without) = map(pooled, sides)
        case, margin = "", margin_of(new_without - shipped_without)
    misses_goal = measure.goal is not None and measure.better * (new - measure.goal) < 0
    return Verdict(measure.name, shipped, new, measure.goal, misses_goal,
                   measure.better * (shipped - new) > margin, scores.groupby(RUN).ngroups, case)


def verdicts_of(scores: pd.DataFrame) -> Iterator[Verdict]:
    """Of one detector, for the measures that have runs."""
    for measure in MEASURES:
        own = scores[scores.group.str.fullmatch(measure.groups) & scores.case.str.fullmatch(measure.cases)
                     & scores.figure.str.fullmatch(measure.figures)]
        if not own.empty:
            yield verdict_of(measure, own)
