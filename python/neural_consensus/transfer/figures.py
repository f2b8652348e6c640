# SPDX-License-Identifier: MIT
"""Pools the scores of an experiment to figures with intervals of 95 %, and finds the minutes with which a
model from scratch matches a source."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy import stats

from neural_consensus.adapt.changes import AFTER, BEFORE, equal_rates, pooled, time_at
from neural_consensus.adapt.decisions import more_incidents
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.adapt.runs import ALERT_RULES
from neural_consensus.compare.figures import FIGURES, NO_VALUE, estimate_of
from neural_consensus.compare.scoring.diagnoses import (ALL_INCIDENTS, CONGESTED, DIAGNOSED, FALSE_SECONDS,
                                                        FALSE_WHEN_HEALTHY, INCIDENTS_RIGHT)
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES
from neural_consensus.messages import stop
from neural_consensus.intervals import jackknife_interval, mean_interval, paired_interval
from neural_consensus.transfer.experiment import PRETRAINED, SCRATCH, Experiment, label_of

OF_CLASSIFIERS = (DIAGNOSED, ALL_INCIDENTS, FALSE_WHEN_HEALTHY, CONGESTED, FALSE_SECONDS, INCIDENTS_RIGHT)
GAIN = "named_minus_pretrained"  # on the same faults as the unchanged pretrained model
OF_TIMEOUT = "best_timeout_s"  # beside the unchanged pretrained model
OF_RULES = "alert_rules_"  # begins the figures of the alert rules, which stand there too


class Key(NamedTuple):
    source: str
    target: str
    minutes: float
    figure: str


class Value(NamedTuple):
    value: float
    low: float = NO_VALUE
    high: float = NO_VALUE


def gain_of(ours: pd.DataFrame, theirs: pd.DataFrame) -> Value:
    """Both have a row for each fault, in the same order. Few seeds may agree by chance, so the interval is at
    least that of the faults which only one model diagnoses."""
    ours, theirs = (each.set_index(["seed", each.groupby("seed").cumcount()]).part for each in (ours, theirs))
    gains = (ours - theirs).dropna()
    sums, counts = (gains.groupby("seed").agg([how]).to_numpy(float) for how in ("sum", "size"))
    value, low, high = jackknife_interval(sums, counts)
    least, most = paired_interval((gains > 0).sum(), (gains < 0).sum(), len(gains))
    return Value(value, *np.clip([np.fmin(low, least), np.fmax(high, most)], -1, 1))


def of_classifiers(experiment: Experiment, target: str, scores: pd.DataFrame) -> Iterator[tuple[Key, Value]]:
    by_seed = scores.groupby(["detector", "figure", "seed"], as_index=False)[
        ["part", "whole", "squares", "is_capped"]].sum()

    def value_of(detector: str, figure: str) -> Value:
        rows = by_seed[(by_seed.detector == detector) & (by_seed.figure == figure)]
        if rows.whole.sum() == 0:  # no incident, so none is right or wrong
            return Value(NO_VALUE)
        return Value(*estimate_of(rows, FIGURES["classes"][figure])[:3])

    def faults_of(source: str, minutes: float) -> pd.DataFrame:
        return scores[(scores.detector == label_of(source, minutes)) & (scores.figure == DIAGNOSED)]

    pretrained = faults_of(PRETRAINED, 0)
    if pretrained.empty:
        stop(f"{target}: no fault was scored: expected a longer --duration")
    for source, minutes in experiment.models:
        for figure in OF_CLASSIFIERS:
            yield Key(source, target, minutes, figure), value_of(label_of(source, minutes), figure)
        if (source, minutes) != (PRETRAINED, 0):
            yield Key(source, target, minutes, GAIN), gain_of(faults_of(source, minutes), pretrained)
    for figure in OF_CLASSIFIERS:
        yield Key(PRETRAINED, target, 0, OF_RULES + figure), value_of(ALERT_RULES, figure)


def of_forecasts(experiment: Experiment, target: str, scores: pd.DataFrame) -> Iterator[tuple[Key, Value]]:
    """All have the false positives of the pretrained forecast, but for one that cannot be so quiet. An
    interval comes from leaving out each seed."""
    if scores.empty:
        stop(f"{target}: no heartbeat was scored: expected a longer recording or --duration")
    figures, seeds = pooled(scores), scores.seed.unique()
    without = [pooled(scores[scores.seed != seed]) for seed in seeds] if len(seeds) > 1 else []

    def rates_of(detector: str) -> np.ndarray:
        models = list({label_of(PRETRAINED, 0), TIMEOUT, detector})
        return equal_rates(figures[models], experiment.targets[target].workshop.target)

    def time_of(detector: str) -> Value:
        rates = rates_of(detector)
        time_s = time_at(rates, figures[detector])
        logs = np.log([time_at(rates, each[detector]) for each in without])
        low, high = mean_interval((len(logs) - 1) * logs)
        factor = np.exp((high - low) / 2)
        return Value(time_s, time_s / factor, time_s * factor)

    for source, minutes in experiment.models:
        label = label_of(source, minutes)
        yield Key(source, target, minutes, DETECTION), time_of(label)
        yield Key(source, target, minutes, FALSE_POSITIVES), Value(float(stats.gmean(rates_of(label))))
    yield Key(PRETRAINED, target, 0, OF_TIMEOUT), time_of(TIMEOUT)


class Result:
    def __init__(self, experiment: Experiment, scores: pd.DataFrame) -> None:
        self.experiment, self.scores = experiment, scores
        self.is_of_classifier = experiment.part == CLASSIFIER
        pool = of_classifiers if self.is_of_classifier else of_forecasts
        self.values = {key: value for target in experiment.targets
                       for key, value in pool(experiment, target, scores[scores.network == target])}

    @property
    def main_figure(self) -> str:
        return DIAGNOSED if self.is_of_classifier else DETECTION

    def get(self, source: str, target: str, minutes: float, figure: str = "") -> Value | None:
        """The model from scratch has nothing at 0 minutes."""
        return self.values.get(Key(source, target, minutes, figure or self.main_figure))

    def at(self, source: str, target: str, minutes: float, figure: str = "") -> Value:
        return self.values[Key(source, target, minutes, figure or self.main_figure)]

    def to_table(self) -> pd.DataFrame:
        return pd.DataFrame([(*key, *value) for key, value in self.values.items()],
                            columns=[*Key._fields, *Value._fields])

    def is_eager(self, source: str, target: str, minutes: float) -> bool:
        """Of a forecast whose time is for more false positives than that of the pretrained one."""
        if self.is_of_classifier:
            return False
        usual = self.at(PRETRAINED, target, 0, FALSE_POSITIVES)
        return self.at(source, target, minutes, FALSE_POSITIVES).value > usual.value

    def minutes_to_reach(self, source: str, target: str) -> list[float]:
        """Those with which the main figure of the model from scratch is as good as the unchanged source's."""
        sign = 1 if self.is_of_classifier else -1
        return [minutes for minutes in self.experiment.minutes
                if sign * self.at(SCRATCH, target, minutes).value >= sign * self.at(source, target, 0).value
                and not self.is_eager(SCRATCH, target, minutes)]

    def minutes_to_match(self, source: str, target: str) -> float | None:
        """The fewest of those. Diagnoses do not count if they cost more incidents than adapt allows."""
        scores = self.scores[self.scores.network == target]
        for minutes in self.minutes_to_reach(source, target):
            pair = {label_of(source, 0): BEFORE, label_of(SCRATCH, minutes): AFTER}
            if not (self.is_of_classifier and any(more_incidents(scores.replace({"detector": pair})))):
                return minutes
        return None
