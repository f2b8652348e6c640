# SPDX-License-Identifier: MIT
"""Pools the scores of all runs on a network into figures with 95 % intervals."""

import numpy as np
import pandas as pd

from neural_consensus.compare.runs import RAFT
from neural_consensus.intervals import jackknife_interval, rate_interval, wilson

# Events are rare, so that all runs may agree by chance. Their interval is at least that of independent ones.
COUNTED = {"false_positives": rate_interval, "false_warnings": rate_interval, "warned": wilson}


def estimate(figure: str, parts: pd.DataFrame, wholes: pd.DataFrame) -> tuple[float, ...]:
    """The mean over the columns of each one's ratio, and its interval. Rows are runs."""
    value, low, high = jackknife_interval(parts.to_numpy(float), wholes.to_numpy(float))
    if figure in COUNTED:
        least, most = COUNTED[figure](parts.to_numpy().sum(), wholes.to_numpy().sum())
        low, high = np.fmin(low, least), np.fmax(high, most)
    is_share = figure == "warned" or "f1" in figure
    return value, *np.clip([low, high], 0, 1 if is_share else None)


def figures_of(network: str, scores: pd.DataFrame, detectors: dict[str, str]) -> pd.DataFrame:
    """A row for each detector and figure. `detectors` has the settings by their names."""
    named = detectors | {RAFT: RAFT}
    classes = scores.figure[(scores.detector == "truth") & (scores.part > 0)].unique()
    scores = scores[scores.detector.isin(named.values()) & (scores.figure != "replayed_s")]
    parts, wholes = (scores.pivot_table(column, "seed", ["detector", "figure"], "sum", fill_value=0)
                     for column in ("part", "whole"))
    best, rows = parts[detectors["best timeout"]], []
    for name, text in ((name, text) for name, text in named.items() if text in parts):
        part, whole = parts[text], wholes[text]
        ratios = {figure: (part[[figure]], whole[[figure]]) for figure in part if whole[figure].sum() > 0}
        if text != RAFT:
            ratios["mean_f1"] = part[classes], whole[classes]
            ratios["time_over_best"] = part[["detection_s"]], best[["detection_s"]]
        rows += [(network, name, text, figure, *estimate(figure, *sums)) for figure, sums in ratios.items()]
    return pd.DataFrame(rows, columns=["network", "detector", "setting", "figure", "value", "low", "high"])
