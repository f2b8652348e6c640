# SPDX-License-Identifier: MIT
"""Labelled windows for the training of your own model (doc/how-to/own-model.md):

    windows, labels, weights = neural_consensus.data.load("results/recorded", features=[...], window=10)

It runs in the user's own Python, so it needs only NumPy, and h5py for shards. The rules are those of
window-dataset.cc and training.cc.
"""

from __future__ import annotations

import numbers
import os
from collections.abc import Sequence
from pathlib import Path

import numpy as np

from neural_consensus.data.readers import NO_LABEL, Rows, Truth, sources_in
from neural_consensus.data.windows import Data, Windows
from neural_consensus.model_host import CLASSES

__all__ = ["CLASSES", "Data", "Windows", "load"]

LASTING = [CLASSES.index("crashed"), CLASSES.index("partitioned")]
COUNTED_NS = 5_000_000_000  # of each crash or partition


def first_of_stretch(begins: np.ndarray) -> np.ndarray:
    """For each place, the last one up to it at which a stretch begins."""
    return np.maximum.accumulate(np.where(begins, np.arange(len(begins)), 0))


def changes(values: np.ndarray) -> np.ndarray:
    return np.diff(values, prepend=values[:1]) != 0


def ends_of_windows(truth: Truth, ticks: int, all_windows: bool) -> np.ndarray:
    """The rows at which a window to train on ends. They are ordered by pair and time."""
    is_new_pair = changes(truth.observer) | changes(truth.target)
    steps = np.diff(truth.time_ns, prepend=truth.time_ns[:1])
    tick_ns = np.median(steps) if len(steps) else 0
    rows_before = np.arange(len(steps)) - first_of_stretch(is_new_pair | (steps > 1.5 * tick_ns))
    is_telling = (truth.grace == 0) & (truth.natural_silence == 0)
    counts = is_telling & (rows_before >= ticks - 1) & (truth.weight > 0)
    # A stretch with one label outlasts the observer's own outages.
    known = np.flatnonzero(truth.label != NO_LABEL)
    labels, times = truth.label[known], truth.time_ns[known]
    begins = changes(truth.observer[known]) | changes(truth.target[known]) | changes(labels)
    is_late = np.isin(labels, LASTING) & (times - times[first_of_stretch(begins)] >= COUNTED_NS)
    return known[counts[known] & (all_windows | ((truth.identifiable[known] == 1) & ~is_late))]


def load(*paths: str | os.PathLike[str], features: Sequence[str] | None = None, window: int | None = None,
         all_windows: bool = False, splits: Sequence[str] = ("train", "validation")) -> Data:
    """Reads runs with --observations, or shards of the corpus.

    paths:       each is a run, a shard, or a folder of either
    features:    columns of observations.csv, in the order of the input; by default all of the first run
    window:      ticks of a window; without it, the result has single rows [rows, features]
    all_windows: also faults that these features cannot identify, and crashes and partitions after their
                 first 5 s, as with train-detector --all-windows
    splits:      those of the corpus that are read

    No window reaches across a gap, or ends without a label, in a grace period or in a natural silence.
    Wrong arguments and files raise a ValueError.
    """
    if window is not None and not (isinstance(window, numbers.Integral) and 1 <= window <= 1000):
        raise ValueError(f"window is {window!r}: expected a whole number of ticks, 1 to 1000")
    if features is not None and (isinstance(features, str) or len(features) == 0):
        raise ValueError(f"features is {features!r}: expected a list of columns of observations.csv")
    sources = [source for path in paths for source in sources_in(Path(path), splits)]
    if not sources:
        raise ValueError("expected the path of a run, of a shard, or of a folder of either")
    rows = Rows(sources[0].names if features is None else features)
    ticks, pieces = window or 1, []
    for run, source in enumerate(sources):
        first = len(rows.values)
        truth = source.read(rows)
        order = np.lexsort((truth.time_ns, truth.target, truth.observer))
        truth = Truth._make(column[order] for column in truth)
        ends = ends_of_windows(truth, ticks, all_windows)
        pieces.append([first + order, first + ends, np.full(len(ends), run, np.int32),
                       truth.label[ends].astype(np.int64), truth.weight[ends].astype(np.float32)])
    order, ends, runs, labels, weights = map(np.concatenate, zip(*pieces))
    if len(ends) == 0:
        raise ValueError(f"the runs have no window of {ticks} ticks to train on: expected longer ones")
    offsets = np.array(0) if window is None else np.arange(1 - ticks, 1)
    validation_runs = tuple(run for run, source in enumerate(sources) if source.split == "validation")
    windows = Windows(rows.features, rows.values, order, offsets, ends, runs, validation_runs)
    return Data(windows, labels, weights)
