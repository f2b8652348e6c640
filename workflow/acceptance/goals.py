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
    is_relative: bool = False  # the goal is a multiple of what the shipped model has
    by: str = "case"  # or `kind` of fault, of which the worst one counts


OF_COMPARE = "healthy (standard|rough|congested)"
HARD = ("noisy-hosts", "thin-link", "slow-heartbeats")
MEASURES = [
    Measure("false incidents an hour: standard, rough and congested cases", OF_COMPARE, "baseless", FEWER, 1),
    Measure("false incidents an hour: worst of these", OF_COMPARE, "baseless", FEWER, 6, of_worst_case=True),
    *(Measure(f"false incidents an hour: {case}", "healthy .*", "baseless", FEWER, 6, case) for case in HARD),
    Measure("all incidents an hour: standard, rough and congested cases", OF_COMPARE, "incidents", FEWER),
    Measure("all incidents an hour: worst of these", OF_COMPARE, "incidents", FEWER, of_worst_case=True),
    *(Measure(f"all incidents an hour: {case}", "healthy .*", "incidents", FEWER, cases=case)
      for case in HARD),
    Measure("seconds of false incidents an hour, in all of these", "healthy .*", "baseless_s", FEWER, 0.5,
            is_relative=True),
    Measure("faults named: standard and rough cases", "standard|rough", "faults_named", MORE, 0.77),
    Measure("lost packets and worn disks named, over the oracle's", "faint", "of_oracle", MORE, 0.8),
    Measure("listed faults named: the kind that loses most", "listed|lasting", "named", MORE, 0.9,
            of_worst_case=True, is_relative=True, by="kind"),
    Measure("failing leaders that leave in time", "standard|rough", "left_in_time", MORE, 0.9),
    Measure("false incidents an hour: recordings and JVM logs", "recordings", "baseless", FEWER, 3),
    Measure("false incidents an hour: worst of those", "recordings", "baseless", FEWER, 10,
            of_worst_case=True),
    Measure("all incidents an hour: recordings and JVM logs", "recordings", "incidents", FEWER),
    Measure("all incidents an hour: worst of those", "recordings", "incidents", FEWER, of_worst_case=True),
    Measure("seconds of false incidents an hour, in those", "recordings", "baseless_s", FEWER),
    Measure("link faults named: recordings", "recorded links", "named", MORE),
    Measure("false incidents in a run with random faults", "faint", "baseless", FEWER),
    Measure("runs without a liar that accuse a server", "listed|lasting", "accused", FEWER, 0.01),
    Measure("healthy runs of Tendermint that accuse a server", "healthy rough|validators", "accused", FEWER,
            0.01, ".*validators"),
    Measure("listed faults named", "listed", "named", MORE, 0.9),
    Measure("listed faults named: worst fault", "listed", "named", MORE, 0.7, of_worst_case=True),
    Measure("listed faults named: the fault that loses most", "listed", "named", MORE, of_worst_case=True,
            is_relative=True),
    Measure("mean F1: standard cases", "standard", "f1_.*", MORE, 0.71),
    Measure("wrong reports per observer-hour: internet", "standard", "wrong_reports", FEWER, 20, "internet"),
    Measure("listed liars found", "listed", "liar_found", MORE),
    Measure("F1 of byzantine", "standard|rough", "f1_byzantine", MORE),
    Measure("crashes warned of", "standard|rough", "warned", MORE),
    Measure("warnings that are true", "standard|rough", "precision", MORE),
    Measure("lasting faults named to their end", "lasting", "named_to_the_end", MORE),
    Measure("faults named: a-swarm", "swarm", "faults_named", MORE),
    Measure("false incidents in a run: a-swarm", "swarm", "baseless", FEWER),
    Measure("faults named: real etcd", "etcd", "faults_named", MORE),
    Measure("false incidents in a run: real etcd", "etcd", "baseless", FEWER),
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


def worst_of(measure: Measure, sides: list[pd.DataFrame]) -> tuple[float, float, str]:
    """The values of the shipped and the new model, and where the new one is worst. A relative measure
    compares them there, and any other each with its own worst."""
    shipped, new = (pd.Series({name: pooled(own)[0] for name, own in side.groupby(measure.by)})
                    for side in sides)
    worst = (measure.better * (new / shipped if measure.is_relative else new)).fillna(np.inf).idxmin()
    before = worst if measure.is_relative else (measure.better * shipped).idxmin()
    return shipped[before], new[worst], str(worst)


def verdict_of(measure: Measure, scores: pd.DataFrame) -> Verdict:
    scores = scores.assign(kind=scores.case.str.partition(":")[0])
    sides = [scores[scores.side == side] for side in ("shipped", "new")]
    if measure.of_worst_case:
        shipped, new, case = worst_of(measure, sides)
        margin = np.inf
    else:
        (shipped, shipped_without), (new, new_without) = map(pooled, sides)
        case, margin = "", margin_of(new_without - shipped_without)
    goal = measure.goal * shipped if measure.goal is not None and measure.is_relative else measure.goal
    misses_goal = goal is not None and measure.better * (new - goal) < 0
    return Verdict(measure.name, shipped, new, goal, misses_goal,
                   measure.better * (shipped - new) > margin, scores.groupby(RUN).ngroups, case)


def scores_of(measure: Measure, scores: pd.DataFrame) -> pd.DataFrame:
    return scores[scores.group.str.fullmatch(measure.groups) & scores.case.str.fullmatch(measure.cases)
                  & scores.figure.str.fullmatch(measure.figures)]


def eased_for_lstm(measure: Measure, of_gru: pd.DataFrame) -> Measure:
    """The LSTM may have twice the false incidents, except on recordings. Of a hundred faults, it may name
    three fewer than the new GRU on the same runs, or else than the GRU's goal."""
    if measure.goal is not None and measure.figures == "baseless" and measure.groups != "recordings":
        return measure._replace(goal=2 * measure.goal)
    if measure.goal is not None and measure.figures == "faults_named":
        own = scores_of(measure, of_gru[of_gru.side == "new"])
        return measure._replace(goal=(measure.goal if own.empty else pooled(own)[0]) - 0.03)
    return measure


def verdicts_of(scores: pd.DataFrame, detector: str = "neural") -> Iterator[Verdict]:
    """Of one detector, for the measures that have runs."""
    own = scores[scores.detector == detector]
    of_gru = scores[scores.detector == "neural"].merge(own[RUN].drop_duplicates())
    for measure in MEASURES:
        if detector == "lstm":
            measure = eased_for_lstm(measure, of_gru)
        if not scores_of(measure, own).empty:
            yield verdict_of(measure, scores_of(measure, own))
