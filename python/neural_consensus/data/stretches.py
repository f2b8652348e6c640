# SPDX-License-Identifier: MIT
"""Where windows end, and which of them count, as in window-dataset.cc. Rows are ordered by pair and time."""

from __future__ import annotations

import numpy as np

from neural_consensus.data.readers import NO_LABEL, Truth
from neural_consensus.model_host import CLASSES

LASTING = [CLASSES.index("crashed"), CLASSES.index("partitioned")]
COUNTED_NS = 5_000_000_000  # of each crash or partition: the rest is the same again


def first_of_stretch(begins: np.ndarray) -> np.ndarray:
    """For each place, the last one up to it at which a stretch begins."""
    return np.maximum.accumulate(np.where(begins, np.arange(len(begins)), 0))


def changes(values: np.ndarray) -> np.ndarray:
    return np.diff(values, prepend=values[:1]) != 0


def ends_window(observer: np.ndarray, target: np.ndarray, time_ns: np.ndarray, ticks: int, tick_ns: float,
                breaks: np.ndarray | bool = False) -> np.ndarray:
    """Whether each row is the last of so many of its pair, without a gap and without one of `breaks`
    behind the first."""
    has_gap = np.diff(time_ns, prepend=time_ns[:1]) > 1.5 * tick_ns
    begins = changes(observer) | changes(target) | has_gap | breaks
    return np.arange(len(begins)) - first_of_stretch(begins) >= ticks - 1


def is_late(observer: np.ndarray, target: np.ndarray, time_ns: np.ndarray, label: np.ndarray) -> np.ndarray:
    """Whether each row is in a crash or partition that has counted for long enough."""
    begins = changes(observer) | changes(target) | changes(label)
    return np.isin(label, LASTING) & (time_ns - time_ns[first_of_stretch(begins)] >= COUNTED_NS)


def ends_of_windows(truth: Truth, ticks: int, all_windows: bool) -> np.ndarray:
    """The rows at which a window to train on ends."""
    steps = np.diff(truth.time_ns, prepend=truth.time_ns[:1])
    tick_ns = float(np.median(steps)) if len(steps) else 0
    is_whole = ends_window(truth.observer, truth.target, truth.time_ns, ticks, tick_ns)
    counts = is_whole & (truth.grace == 0) & (truth.natural_silence == 0) & (truth.weight > 0)
    # A stretch with one label outlasts the observer's own outages.
    known = np.flatnonzero(truth.label != NO_LABEL)
    late = is_late(truth.observer[known], truth.target[known], truth.time_ns[known], truth.label[known])
    return known[counts[known] & (all_windows | ((truth.identifiable[known] == 1) & ~late))]
