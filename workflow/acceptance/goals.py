# SPDX-License-Identifier: MIT
"""What a model has to reach, and whether it is worse than the shipped one."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy import stats

MORE, FEWER = 1, -1  # which is better
CONFIDENCE = 0.975
RUN = ["group", "case", "seed"]


Goal = Callable[[float], float]  # of the shipped model's value


def fixed(value: float) -> Goal:
    return lambda _: value


def times(factor: float) -> Goal:
    return lambda shipped: factor * shipped


def plus(gain: float) -> Goal:
    return lambda shipped: shipped + gain


class Measure(NamedTuple):
    """`groups`, `figures` and `cases` are patterns for the scores. Several figures give their mean."""

    name: str
    groups: str
    figures: str
    better: int
    goal: Goal | None = None
    cases: str = ".*"
    worst_of: str = ""  # `case`, `figure`, or `kind` of a listed fault: only the worst one counts


MEASURES = [
    Measure("faults diagnosed: recordings", "random recorded", "faults_named", MORE, plus(0.06)),
    Measure("faults diagnosed: simulated networks", "random simulated", "faults_named", MORE, plus(0.06)),
    Measure("faults diagnosed: the network that loses most", "random .*", "faults_named", MORE, plus(-0.03),
            worst_of="case"),
    Measure("lost packets diagnosed: recordings", "random recorded", "kind omission", MORE),
    Measure("lost packets diagnosed: simulated networks", "random simulated", "kind omission", MORE,
            times(1.5)),
    Measure("faults diagnosed: the kind that loses most", "random .*", "kind .*", MORE, worst_of="figure"),
    Measure("false incidents in an hour with random faults", "random .*", "baseless", FEWER),
    Measure("incidents among random faults that are not right", "random .*", "not_right", FEWER),
    Measure("honest servers accused in an hour with random faults", "random .*", "honest_accused", FEWER,
            fixed(0)),
    Measure("incidents of slowness in a healthy hour: simulated networks", "healthy simulated", "slowness",
            FEWER),
    Measure("incidents of slowness in a healthy hour: recordings", "healthy recorded", "slowness", FEWER,
            times(0.5)),
    Measure("false incidents in a healthy hour: recordings", "healthy recorded", "baseless", FEWER, fixed(2)),
    Measure("false incidents in a healthy hour: the worst recording", "healthy recorded", "baseless", FEWER,
            fixed(10), worst_of="case"),
    Measure("all incidents in a healthy hour: recordings", "healthy recorded", "incidents", FEWER),
    Measure("all incidents in a healthy hour: simulated networks", "healthy simulated", "incidents", FEWER,
            times(1)),
    Measure("all incidents in a healthy hour: hosts that pause", "healthy simulated", "incidents", FEWER,
            times(1), ".*-pauses"),
    Measure("false incidents in a healthy hour: simulated networks", "healthy simulated", "baseless", FEWER,
            fixed(1)),
    Measure("false incidents in a healthy hour: the worst simulated network", "healthy (simulated|unusual)",
            "baseless", FEWER, fixed(6), worst_of="case"),
    Measure("all incidents in a healthy hour: the network that gains most of them", "healthy .*", "incidents",
            FEWER, worst_of="case"),
    Measure("seconds of false incidents in a healthy hour", "healthy .*", "baseless_s", FEWER, times(0.5)),
    Measure("slow disks diagnosed on noisy hosts", "noisy disks", "faults_named", MORE, fixed(20 / 24)),
    Measure("false incidents in a run with those disks", "noisy disks", "baseless", FEWER, times(1)),
    Measure("runs without a lie that accuse a server", "listed|lasting|healthy .*|noisy disks", "accused",
            FEWER, fixed(0)),
    Measure("listed faults diagnosed", "listed", "named", MORE, fixed(0.9)),
    Measure("listed faults diagnosed: the worst one", "listed", "named", MORE, fixed(0.7), worst_of="case"),
    Measure("listed faults diagnosed: the kind that loses most", "listed|lasting", "named", MORE, times(0.9),
            worst_of="kind"),
    Measure("listed lies found", "listed", "liar_found", MORE),
    Measure("lasting faults diagnosed to their end", "lasting", "named_to_the_end", MORE),
    Measure("failing leaders that leave in time", "compare", "left_in_time", MORE, fixed(0.9)),
    Measure("macro-F1: standard cases", "compare", "f1_.*", MORE, fixed(0.71)),
    Measure("wrong reports per observer-hour: internet", "compare", "wrong_reports", FEWER, fixed(20),
            "internet"),
    Measure("F1 of byzantine", "compare", "f1_byzantine", MORE),
    Measure("crashes warned of", "compare", "warned", MORE),
    Measure("warnings that are true", "compare", "precision", MORE),
    Measure("faults diagnosed: a-swarm", "swarm", "faults_named", MORE),
    Measure("false incidents in a run: a-swarm", "swarm", "baseless", FEWER),
    Measure("faults diagnosed: real etcd", "etcd", "faults_named", MORE),
    Measure("false incidents in a run: real etcd", "etcd", "baseless", FEWER),
]


class Verdict(NamedTuple):
    measure: str
    shipped: float
    new: float
    margin: float  # of their difference, at 95 %
    goal: float | None
    misses_goal: bool
    is_worse: bool  # beyond chance
    runs: int
    worst_case: str  # if the measure asks for it


def mean_ratios(parts: np.ndarray, wholes: np.ndarray) -> np.ndarray:
    """Over the figures, which are the last axis, without those that have no whole."""
    ratios = np.divide(parts, wholes, out=np.zeros_like(parts), where=wholes > 0)
    return np.asarray(ratios.sum(-1) / np.maximum((wholes > 0).sum(-1), 1))


def pooled(scores: pd.DataFrame, runs: pd.Index | None = None) -> tuple[float, np.ndarray]:
    """The value of all runs, and the values without each one of them."""
    sums = scores.groupby([*RUN, "figure"])[["part", "whole"]].sum().unstack(fill_value=0)
    sums = sums.reindex(runs, fill_value=0)
    parts, wholes = sums.part.to_numpy(float), sums.whole.to_numpy(float)
    return (float(mean_ratios(parts.sum(0), wholes.sum(0))),
            mean_ratios(parts.sum(0) - parts, wholes.sum(0) - wholes))


def margin_of(differences: np.ndarray) -> float:
    """By how much two models may differ by chance: a jackknife over their common runs."""
    others = len(differences) - 1
    return float(stats.t.ppf(CONFIDENCE, others) * np.sqrt(others * differences.var())) if others else np.inf


def worst_of(measure: Measure, sides: list[pd.DataFrame]) -> str:
    """Where the new model is furthest behind its goal, or without one behind the shipped model."""
    shipped, new = (pd.Series({name: pooled(own)[0] for name, own in side.groupby(measure.worst_of)})
                    for side in sides)
    return str((measure.better * (new - shipped.map(measure.goal or times(1)))).idxmin())


def verdict_of(measure: Measure, scores: pd.DataFrame) -> Verdict:
    scores = scores.assign(kind=scores.case.str.partition(":")[0])
    sides = [scores[scores.side == side] for side in ("shipped", "new")]
    worst = worst_of(measure, sides) if measure.worst_of else ""
    if worst:
        sides = [side[side[measure.worst_of] == worst] for side in sides]
    runs = pd.concat(sides).groupby(RUN).size().index
    (shipped, shipped_without), (new, new_without) = (pooled(side, runs) for side in sides)
    margin = margin_of(new_without - shipped_without)
    goal = measure.goal(shipped) if measure.goal else None
    misses_goal = goal is not None and measure.better * (new - goal) < 0
    return Verdict(measure.name, shipped, new, margin, goal, misses_goal,
                   measure.better * (shipped - new) > margin, len(runs), worst.removeprefix("kind "))


def scores_of(measure: Measure, scores: pd.DataFrame) -> pd.DataFrame:
    return scores[scores.group.str.fullmatch(measure.groups) & scores.case.str.fullmatch(measure.cases)
                  & scores.figure.str.fullmatch(measure.figures)]


def verdicts_of(scores: pd.DataFrame) -> Iterator[Verdict]:
    """Of one detector, for the measures that have runs."""
    for measure in MEASURES:
        if not (own := scores_of(measure, scores)).empty:
            yield verdict_of(measure, own)
