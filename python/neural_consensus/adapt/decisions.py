# SPDX-License-Identifier: MIT
"""Whether an adapted part replaces the original: only for a sure gain, and if nothing else gets worse."""

import math
from collections.abc import Iterator
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.changes import (AFTER, BEFORE, change_of, classes_in, figure, mean_f1, pooled,
                                            time_at_equal_rates)
from neural_consensus.compare.scoring.truth import CLASSES, PRE_FAILURE

LEAST_FAULTS = 100
LEAST_FALSE_POSITIVES = 5  # that the target allows in the held-out hours
LEAST_GAIN = 0.01  # of F1, or as a share of the detection time
LARGE_GAIN = 0.1  # as a share of a time, or of the wrong reports
MOST_CLASS_LOSS = 0.08  # of F1
MOST_SLOWER = 1.03
MOST_MORE_ERRORS = 1.3


class Decision(NamedTuple):
    is_adapted: bool
    reason: str
    more_data: float = 0  # how many times as much held-out data would decide, if that is what lacks


def by_gain(gain: float, margin: float, change: str, harms: list[str]) -> Decision:
    if not gain >= LEAST_GAIN:
        return Decision(False, f"{change}, which is no gain worth the risk")
    if harms:
        return Decision(False, f"{change}, but {harms[0]}")
    if not gain > margin:
        return Decision(False, f"{change}, which may be chance",
                        2 * (margin / gain) ** 2 if math.isfinite(margin) else 2)
    return Decision(True, change)


def surely_falls(scores: pd.DataFrame, name: str) -> bool:
    change = change_of(scores, figure(name))
    return change.difference + change.margin < -LARGE_GAIN * change.before


def told(name: str, values: pd.Series) -> str:
    return f"{name} from {values[BEFORE]:.3g} to {values[AFTER]:.3g}"


def networks_of(scores: pd.DataFrame) -> Iterator[tuple[str, pd.DataFrame]]:
    """The pooled figures of each, after the words that name it if there are several."""
    for network, own in scores.groupby("network"):
        yield f"on {network} " if scores.network.nunique() > 1 else "", pooled(own)


def harms_of_classifier(scores: pd.DataFrame) -> Iterator[str]:
    for where, figures in networks_of(scores):
        mean = mean_f1(figures)
        if mean[AFTER] < mean[BEFORE] - LEAST_GAIN:
            yield told(f"{where}it falls", mean)
        for name in classes_in(figures):
            f1 = figures.loc[f"f1_{name}"]
            if f1[AFTER] < f1[BEFORE] - MOST_CLASS_LOSS:
                yield told(f"{where}that of {name} falls", f1)
        wrong = figures.loc["wrong_reports"]
        if wrong[AFTER] > MOST_MORE_ERRORS * max(wrong[BEFORE], 1):
            yield told(f"{where}wrong reports per observer-hour rise", wrong)


def on_classifier(scores: pd.DataFrame) -> Decision:
    faults = scores.whole[(scores.figure == "faults_named") & (scores.detector == BEFORE)].sum()
    if faults < LEAST_FAULTS:
        return Decision(False, f"{faults:.0f} held-out faults prove nothing", LEAST_FAULTS / max(faults, 1))
    seen = classes_in(pooled(scores))
    for name in CLASSES:
        if name not in seen and name != CLASSES[PRE_FAILURE]:
            return Decision(False, f"no held-out run has the class {name}, which it may have forgotten")
    change = change_of(scores, mean_f1)
    words = told("the mean F1 goes", mean_f1(pooled(scores)))
    harms = list(harms_of_classifier(scores))
    if change.difference >= 0 and not harms and surely_falls(scores, "wrong_reports"):
        return Decision(True, f"{words}, with fewer wrong reports")
    return by_gain(change.difference, change.margin, words, harms)


def harms_of_forecast(scores: pd.DataFrame, target: float) -> Iterator[str]:
    """A detector that was far over its target may get slower to approach it."""
    detectors = {"a lone observer's": ("lone_s", "lone_false_positives"),
                 "the cluster's": ("detection_s", "false_positives")}
    for where, figures in networks_of(scores):
        equal = time_at_equal_rates(target)(figures)
        if equal[AFTER] > MOST_SLOWER * equal[BEFORE]:
            yield told(f"{where}it rises", equal) + " s"
        for whose, names in detectors.items():
            if names[0] not in figures.index:  # a recording has no cluster
                continue
            time, errors = (figures.loc[name] for name in names)
            if errors[AFTER] > MOST_MORE_ERRORS * max(errors[BEFORE], target):
                yield told(f"{where}{whose} false positives per pair-hour rise", errors)
            errs_less = errors[BEFORE] > MOST_MORE_ERRORS * max(errors[AFTER], target)
            if time[AFTER] > MOST_SLOWER * time[BEFORE] and not errs_less:
                yield told(f"{where}{whose} time with the default setting rises", time) + " s"


def lack_of_hours(hours: float, target: float) -> Decision | None:
    needed = LEAST_FALSE_POSITIVES / target
    if hours >= needed:
        return None
    return Decision(False, f"{hours:.2g} held-out pair-hours prove nothing", needed / max(hours, 1e-6))


def on_forecast(scores: pd.DataFrame, target: float) -> Decision:
    hours = scores.whole[(scores.figure == "lone_false_positives") & (scores.detector == BEFORE)].sum()
    if lack := lack_of_hours(hours, target):
        return lack
    measure = time_at_equal_rates(target)
    change = change_of(scores, measure)
    gain = -change.difference / change.before
    words = told("the detection time at equal false positives goes", measure(pooled(scores))) + " s"
    harms = list(harms_of_forecast(scores, target))
    # A few silences move the time at equal rates, but hardly that of the default setting.
    if gain >= LARGE_GAIN and not harms and surely_falls(scores, "lone_s"):
        return Decision(True, f"{words}, and the default setting is faster")
    return by_gain(gain, change.margin / change.before, words, harms)
