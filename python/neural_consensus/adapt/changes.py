# SPDX-License-Identifier: MIT
"""Figures of two models on the same runs, and how sure their difference is."""

import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
import pandas as pd

from neural_consensus.compare.figures import FIGURES, OF_WHOLE_CLUSTER, Kind
from neural_consensus.intervals import clustered_rate_interval, mean_interval

BEFORE, AFTER = "before", "after"  # in the column `detector` of the scores
RUN = ["network", "seed"]
RATES = (1, 10 / 3, 10)  # times the false-positive target, at which detection times are compared
ERROR_RATES = {"lone_false_positives",
               *(name for kinds in FIGURES.values() for name, kind in kinds.items() if kind is Kind.RATE)}

# Makes the values before and after of the pooled figures, which have these two columns.
Measure = Callable[[pd.DataFrame], pd.Series]


@dataclass(frozen=True)
class SingleFigure:
    """The Measure that is one figure as it is."""

    name: str

    def __call__(self, figures: pd.DataFrame) -> pd.Series:
        return figures.loc[self.name]


class Change(NamedTuple):
    before: float
    after: float
    margin: float  # half of the 95 % interval of the difference

    @property
    def difference(self) -> float:
        return self.after - self.before


def pooled(scores: pd.DataFrame) -> pd.DataFrame:
    sums = scores.groupby(["figure", "detector"])[["part", "whole"]].sum()
    return (sums.part / sums.whole).unstack()


def least_margin_of(errors: pd.DataFrame) -> float:
    """Of a rate of errors, on which few runs may agree by chance. It is the margin that compare gives to the
    errors by which the models differ."""
    counts = errors.groupby([*RUN, "detector"]).part.sum().unstack()
    differing = (counts[AFTER] - counts[BEFORE]).abs().sum()
    hours = errors.whole[errors.detector == BEFORE].sum()
    usual_burst = errors.squares.sum() / max(errors.part.sum(), 1)
    largest_burst = 1 if errors.figure.isin(OF_WHOLE_CLUSTER).all() else 2 * errors.observers.max()
    _, high = clustered_rate_interval(differing, differing * usual_burst, hours, largest_burst)
    return high - differing / hours


def change_of(scores: pd.DataFrame, measure: Measure) -> Change:
    """The interval comes from leaving out each run, for both models at once."""
    values = measure(pooled(scores))
    runs = scores.groupby(RUN).ngroup()
    if runs.nunique() < 2:
        return Change(values[BEFORE], values[AFTER], math.nan)
    without = pd.DataFrame([measure(pooled(scores[runs != run])) for run in runs.unique()])
    low, high = mean_interval((len(without) - 1) * (without[AFTER] - without[BEFORE]))
    margin = (high - low) / 2
    if isinstance(measure, SingleFigure) and measure.name in ERROR_RATES:
        errors = scores[(scores.figure == measure.name) & scores.detector.isin([BEFORE, AFTER])]
        margin = max(margin, least_margin_of(errors))
    return Change(values[BEFORE], values[AFTER], margin)


def figure(name: str) -> Measure:
    return SingleFigure(name)


def curve_of(figures: pd.Series) -> pd.Series:
    """Of one model: by rising false positives, the shortest detection time with at most so many."""
    settings = [name.removeprefix("lone_s:") for name in figures.dropna().index if name.startswith("lone_s:")]
    rates = [figures[f"lone_false_positives:{setting}"] for setting in settings]
    times = pd.Series([figures[f"lone_s:{setting}"] for setting in settings], rates)
    return times.groupby(level=0).min().cummin()


def equal_rates(figures: pd.DataFrame, target: float) -> np.ndarray:
    """RATES for the models in these columns. One that a model cannot reach is raised for all."""
    return np.maximum(target * np.array(RATES), max(curve_of(figures[model]).index[0] for model in figures))


def time_at(rates: np.ndarray, figures: pd.Series) -> float:
    """Of one model: the geometric mean of its detection times at these false positives."""
    curve = curve_of(figures)
    return float(np.exp(np.interp(np.log1p(rates), np.log1p(curve.index), np.log(curve)).mean()))


def time_at_equal_rates(target: float) -> Measure:
    def measure(figures: pd.DataFrame) -> pd.Series:
        rates = equal_rates(figures[[BEFORE, AFTER]], target)
        return pd.Series({model: time_at(rates, figures[model]) for model in (BEFORE, AFTER)})
    return measure
