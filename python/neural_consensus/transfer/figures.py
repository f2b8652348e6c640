# SPDX-License-Identifier: MIT
"""Pools the scores of an experiment to figures with intervals of 95 %, and finds the minutes with which a
model from scratch matches a source."""

import functools
import itertools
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
# Against a source as it is, on the same faults or heartbeats: the share of faults that a model diagnoses
# more, or the share of the detection time that it saves.
TUNING_GAIN, SCRATCH_GAIN = "gain_by_fine_tuning", "gain_from_scratch"
MATCHING_LOSS = {True: 0.03, False: 0.1}  # that a classifier or a forecast may have, and still match another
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


class Need(NamedTuple):
    """The minutes that a model from scratch needs to match a source lie between these, where known."""

    too_few: float | None
    enough: float | None


def pairs_of(experiment: Experiment, target: str) -> Iterator[tuple[Key, str, str]]:
    """For each gain, the labels of the model and of the unchanged source."""
    for source, minutes in itertools.product(experiment.sources, experiment.minutes):
        for figure, model in (TUNING_GAIN, source), (SCRATCH_GAIN, SCRATCH):
            yield Key(source, target, minutes, figure), label_of(model, minutes), label_of(source, 0)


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

    def faults_of(label: str) -> pd.DataFrame:
        return scores[(scores.detector == label) & (scores.figure == DIAGNOSED)]

    pretrained = faults_of(label_of(PRETRAINED, 0))
    if pretrained.empty:
        stop(f"{target}: no fault was scored: expected a longer --duration")
    for source, minutes in experiment.models:
        for figure in OF_CLASSIFIERS:
            yield Key(source, target, minutes, figure), value_of(label_of(source, minutes), figure)
        if (source, minutes) != (PRETRAINED, 0):
            own = faults_of(label_of(source, minutes))
            yield Key(source, target, minutes, GAIN), gain_of(own, pretrained)
    for key, model, unchanged in pairs_of(experiment, target):
        yield key, gain_of(faults_of(model), faults_of(unchanged))
    for figure in OF_CLASSIFIERS:
        yield Key(PRETRAINED, target, 0, OF_RULES + figure), value_of(ALERT_RULES, figure)


def of_forecasts(experiment: Experiment, target: str, scores: pd.DataFrame) -> Iterator[tuple[Key, Value]]:
    """All have the false positives of the pretrained forecast, but for one that cannot be so quiet. An
    interval comes from leaving out each seed."""
    if scores.empty:
        stop(f"{target}: no heartbeat was scored: expected a longer recording or --duration")
    figures, seeds = pooled(scores), scores.seed.unique()
    without = [pooled(scores[scores.seed != seed]) for seed in seeds] if len(seeds) > 1 else []

    @functools.cache
    def rates_of(detector: str) -> np.ndarray:
        models = list({label_of(PRETRAINED, 0), TIMEOUT, detector})
        return equal_rates(figures[models], experiment.targets[target].workshop.target)

    def time_of(detector: str, per: str | None = None) -> Value:
        """With `per`, as a multiple of that model's time."""
        def time_in(table: pd.DataFrame) -> float:
            divisor = time_at(rates_of(per), table[per]) if per else 1
            return float(time_at(rates_of(detector), table[detector]) / divisor)

        low, high = mean_interval((len(without) - 1) * np.log(list(map(time_in, without))))
        time, factor = time_in(figures), np.exp((high - low) / 2)
        return Value(time, time / factor, time * factor)

    for key, model, unchanged in pairs_of(experiment, target):
        ratio, low, high = time_of(model, unchanged)
        yield key, Value(1 - ratio, 1 - high, 1 - low)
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

    def is_noisier(self, source: str, target: str, minutes: float) -> bool:
        """Whether the model from scratch has more false alarms than adapt would allow beside the source."""
        if not self.is_of_classifier:
            return self.is_eager(SCRATCH, target, minutes)
        pair = {label_of(source, 0): BEFORE, label_of(SCRATCH, minutes): AFTER}
        return any(more_incidents(self.scores[self.scores.network == target].replace({"detector": pair})))

    def need_of(self, source: str, target: str) -> Need:
        """Only the interval of a paired difference decides, so some minutes may be neither."""
        too_few = None
        for minutes in self.experiment.minutes:
            gain = self.at(source, target, minutes, SCRATCH_GAIN)
            is_noisier = self.is_noisier(source, target, minutes)
            if gain.low > -MATCHING_LOSS[self.is_of_classifier] and not is_noisier:
                return Need(too_few, minutes)
            if gain.high < 0 or is_noisier:
                too_few = minutes
        return Need(too_few, None)
