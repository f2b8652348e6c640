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

from neural_consensus.data.clusters import Cluster, cluster_of
from neural_consensus.data.readers import Rows, sources_in
from neural_consensus.data.stretches import ends_of_windows
from neural_consensus.data.windows import Data, Windows
from neural_consensus.model_host import CAUSES, CLASSES

__all__ = ["CAUSES", "CLASSES", "Cluster", "Data", "Windows", "load"]


def load(*paths: str | os.PathLike[str], features: Sequence[str] | None = None, window: int | None = None,
         all_windows: bool = False, splits: Sequence[str] = ("train", "validation"),
         clusters: bool = False) -> Data | list[Cluster]:
    """Reads runs with --observations, or shards of the corpus.

    paths:       each is a run, a shard, or a folder of either
    features:    columns of observations.csv, in the order of the input; by default all of the first run
    window:      ticks of a window; without it, the result has single rows [rows, features]
    all_windows: also faults that these features cannot identify, and crashes and partitions after their
                 first 5 s, as with train-detector --all-windows
    splits:      those of the corpus that are read
    clusters:    gives each run whole, as a Cluster, in place of the windows of single pairs

    No window reaches across a gap, or ends without a label, in a grace period or in a natural silence.
    Wrong arguments and files raise a ValueError.
    """
    if window is not None and not (isinstance(window, numbers.Integral) and 1 <= window <= 1000):
        raise ValueError(f"window is {window!r}: expected a whole number of ticks, 1 to 1000")
    if features is not None and (isinstance(features, str) or len(features) == 0):
        raise ValueError(f"features is {features!r}: expected a list of columns of observations.csv")
    if clusters and window is not None:
        raise ValueError("clusters are whole runs: expected no window beside them")
    sources = [source for path in paths for source in sources_in(Path(path), splits)]
    if not sources:
        raise ValueError("expected the path of a run, of a shard, or of a folder of either")
    rows = Rows(sources[0].names if features is None else features)
    if clusters:
        return [cluster_of(source, rows.features, all_windows) for source in sources]
    ticks, pieces = window or 1, []
    for run, source in enumerate(sources):
        first = len(rows.values)
        truth, order = source.read(rows).by_pair()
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
