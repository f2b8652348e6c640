# SPDX-License-Identifier: MIT
"""Pools the scores of all runs on a network: chooses the baselines, and gives figures with intervals."""

import numpy as np
import pandas as pd

from neural_consensus.compare.runs import RAFT
from neural_consensus.intervals import jackknife_interval, rate_interval, wilson

FAMILIES = {"best timeout": "fixed-timeout", "best phi": "phi-gaussian"}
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


def settings_of(scores: pd.DataFrame, family: str) -> pd.DataFrame:
    """The figures of each replayed setting."""
    sums = scores[scores.detector.str.startswith(f"{family}:")].groupby(["detector", "figure"])
    return (sums.part.sum() / sums.whole.sum()).unstack().dropna()


def baselines_of(scores: pd.DataFrame, timeout: float) -> dict[str, str]:
    """The setting of each baseline by its name. The one timeout has the quorum of `neural`. The best settings
    are the fastest whose false positives do not exceed the interval of `neural`, or else exceed it least."""
    neural = scores[(scores.detector == "neural") & (scores.figure == "false_positives")]
    *_, limit = estimate("false_positives", neural[["part"]], neural[["whole"]])
    given = [text for text in settings_of(scores, "fixed-timeout").index if text.endswith(f"={timeout:.4g}")]
    found = {f"timeout {1000 * timeout:g} ms": max(given, key=lambda text: (len(text), text))}  # most gossip
    for name, family in FAMILIES.items():
        settings = settings_of(scores, family)
        settings["excess"] = (settings.false_positives - limit).clip(lower=0)
        found[name] = settings.sort_values(["excess", "replayed_s"]).index[0]
    return found


def figures_of(network: str, scores: pd.DataFrame, detectors: dict[str, str]) -> pd.DataFrame:
    """A row for each detector and figure. `detectors` has the settings by their names."""
    named = detectors | {RAFT: RAFT}
    classes = scores.figure[(scores.detector == "truth") & (scores.part > 0)].unique()
    scores = scores[scores.detector.isin(named.values()) & (scores.figure != "replayed_s")]
    parts, wholes = (scores.pivot_table(column, "seed", ["detector", "figure"], "sum", fill_value=0)
                     for column in ("part", "whole"))
    rows = []
    for name, text in ((name, text) for name, text in named.items() if text in parts):
        part, whole = parts[text], wholes[text]
        ratios = {figure: (part[[figure]], whole[[figure]]) for figure in part if whole[figure].sum() > 0}
        if text != RAFT:
            ratios["mean_f1"] = part[classes], whole[classes]
        if text not in (RAFT, "neural"):
            ratios["neural_over_this"] = parts["neural"][["detection_s"]], part[["detection_s"]]
        rows += [(network, name, text, figure, *estimate(figure, *sums), sums[1].to_numpy().sum())
                 for figure, sums in ratios.items()]
    return pd.DataFrame(rows, columns="network detector setting figure value low high out_of".split())
