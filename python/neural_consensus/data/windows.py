# SPDX-License-Identifier: MIT
"""Windows that share their rows, and the split of labelled windows by run."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, NamedTuple

import numpy as np


@dataclass(frozen=True, eq=False, repr=False)
class Windows:
    """Stands for an array [windows, ticks, features] of float32, with the oldest tick first. An index copies
    only the windows that it selects, and gives a NumPy array. `windows[:]` gives all."""

    features: list[str]
    rows: np.ndarray  # [rows, features], as the files have them
    order: np.ndarray  # indices of `rows`, by run, pair and time
    offsets: np.ndarray  # of a window's ticks from its last one; without an axis, a window is a single row
    ends: np.ndarray  # for each window, the place of its last row in `order`
    runs: np.ndarray  # for each window, the number of its run, from 0
    validation_runs: tuple[int, ...]  # those that a corpus sets aside

    def __len__(self) -> int:
        return len(self.ends)

    @property
    def shape(self) -> tuple[int, ...]:
        return (len(self), *self.offsets.shape, len(self.features))

    def __getitem__(self, index: Any) -> np.ndarray:
        if isinstance(index, tuple):
            return self[:][index]
        ends = self.ends[index if isinstance(index, slice) else np.asarray(index)]
        return self.rows[self.order[np.add.outer(ends, self.offsets)]]

    def __array__(self, dtype: Any = None, copy: Any = None) -> np.ndarray:
        return np.asarray(self[:], dtype)

    def reshape(self, *shape: Any) -> np.ndarray:
        return self[:].reshape(*shape)

    def __repr__(self) -> str:
        return f"Windows(shape={self.shape})"


class Data(NamedTuple):
    windows: Windows
    labels: np.ndarray  # int64: the class at the end of each window, as its place in CLASSES
    weights: np.ndarray  # float32: how many windows each stands for, which is 1 unless a corpus was thinned

    def split(self, share: float = 0.2, seed: int = 1) -> tuple[Data, Data]:
        """The data to train on, and those to validate on. Windows overlap, so each run is on one side only.
        A corpus has runs for the validation. Otherwise the seed draws this share of the runs."""
        runs = np.unique(self.windows.runs)
        if len(runs) < 2:
            raise ValueError("a split needs at least 2 runs, one of them to validate on")
        if not 0 < share < 1:
            raise ValueError(f"share is {share!r}: expected above 0 and below 1")
        held_out = np.intersect1d(runs, self.windows.validation_runs)
        if not 0 < len(held_out) < len(runs):
            count = min(max(round(share * len(runs)), 1), len(runs) - 1)
            held_out = np.random.RandomState(seed).permutation(runs)[:count]
        is_held_out = np.isin(self.windows.runs, held_out)
        return self.part(~is_held_out), self.part(is_held_out)

    def part(self, chosen: np.ndarray) -> Data:
        windows = replace(self.windows, ends=self.windows.ends[chosen], runs=self.windows.runs[chosen])
        return Data(windows, self.labels[chosen], self.weights[chosen])
