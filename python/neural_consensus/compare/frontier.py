# SPDX-License-Identifier: MIT
"""The detection time and the false positives of each setting that a comparison has tried, with intervals."""

from collections.abc import Iterator
from typing import NamedTuple

import pandas as pd

from neural_consensus.compare.baselines import FAMILIES, REPLAYED, SIMULATED, Tuning
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.figures import Estimate, Kind, estimate_from
from neural_consensus.compare.settings import combinations_of

SOURCES = {REPLAYED: "replay", SIMULATED: "simulation"}


class Point(NamedTuple):
    case: str
    detector: str  # its name in compare.csv
    setting: str
    false_positives: Estimate
    detection_s: Estimate
    source: str


def settings_of(comparison: Comparison, tuning: Tuning) -> Iterator[tuple[str, str, tuple[str, str]]]:
    """The name of each detector, each of its settings, and the scores that measure this."""
    lists = {each.text: each for each in comparison.lists}
    for name, text in comparison.detectors.items():
        figures = REPLAYED if text in lists and lists[text].replayer else SIMULATED
        texts = [trial.setting.text for trial in tuning.listed[text]] if text in lists else [text]
        if name in comparison.curves:
            texts += combinations_of(comparison.curves[name].text)
        yield from ((name, setting, figures) for setting in texts)
    for name, family in FAMILIES.items():
        yield from ((name, trial.setting.text, REPLAYED) for trial in tuning.of_family(family))


def points_of(comparison: Comparison, case: str, tuning: Tuning, scores: pd.DataFrame) -> Iterator[Point]:
    """`scores` are those of this case."""
    sums = scores.groupby(["detector", "figure", "seed"])[["part", "whole", "squares", "is_capped"]].sum()
    rows_of, numbers = sums.groupby(["detector", "figure"]).indices, sums.to_numpy(float)

    def estimate_of(setting: str, figure: str, kind: Kind) -> Estimate | None:
        parts, wholes, squares, caps = numbers[rows_of.get((setting, figure), [])].T
        if wholes.sum() == 0:
            return None
        return estimate_from(parts[:, None], wholes[:, None], squares.sum(), caps.any(), kind,
                             tuning.cluster.observers)

    for name, setting, figures in settings_of(comparison, tuning):
        rate, time = estimate_of(setting, figures[0], Kind.RATE), estimate_of(setting, figures[1], Kind.TIME)
        if rate and time:
            yield Point(case, name, setting, rate, time, SOURCES[figures])


def table_of(points: list[Point]) -> pd.DataFrame:
    """frontier.csv"""
    rows = [(*point[:3], point.false_positives.value, point.detection_s.value, *point.false_positives[1:3],
             *point.detection_s[1:3], point.detection_s.bound, point.source) for point in points]
    return pd.DataFrame(rows, columns=["case", "detector", "setting", "false_positives", "detection_s",
                                       "false_positives_low", "false_positives_high", "detection_s_low",
                                       "detection_s_high", "bound", "source"])
