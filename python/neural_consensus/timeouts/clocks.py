# SPDX-License-Identifier: MIT
"""Puts recordings on one clock. A host gives a heartbeat the same number for all its peers, so their
recordings tell how far their clocks are apart."""

from __future__ import annotations

import numpy as np
from scipy.ndimage import median_filter

from neural_consensus.timeouts.paths import Pair, Path


def aligned(paths: dict[Pair, Path]) -> tuple[dict[Pair, Path], float]:
    """All paths of a sender by the clock of one hearer, and the largest correction in seconds."""
    found, largest = {}, 0.0
    for pair, path in paths.items():
        first = max((other for (sender, _), other in paths.items() if sender == pair[0]),
                    key=lambda other: len(other.rows))
        times, offsets = _offsets(path, first)
        rows = path.rows.copy()
        if len(times):
            correction = np.interp(rows["sent"], times, offsets)
            rows["sent"] += correction
            rows["arrived"] += correction
            largest = max(largest, float(np.abs(offsets).max()))
        found[pair] = path._replace(rows=rows)
    return found, largest


def _offsets(path: Path, other: Path) -> tuple[np.ndarray, np.ndarray]:
    """When heartbeats that both have were sent, and how much later that was by the other clock."""
    def start(life: np.ndarray) -> float:
        return float(life["sent"][0] - life["seq"][0] * path.period)

    times, offsets = [], []
    others = _lives(other)
    starts = np.array([start(life) for life in others])
    for life in _lives(path):
        same = others[np.abs(starts - start(life)).argmin()]
        _, mine, theirs = np.intersect1d(life["seq"], same["seq"], return_indices=True)
        times.append(life["sent"][mine])
        # A sender may stall between its heartbeats to two peers.
        offsets.append(median_filter(same["sent"][theirs] - life["sent"][mine], 5, mode="mirror"))
    return np.concatenate(times), np.concatenate(offsets)


def _lives(path: Path) -> list[np.ndarray]:
    """The heartbeats that arrived, for each process of the sender."""
    rows = path.rows[~np.isnan(path.rows["arrived"])]
    rows = rows if len(rows) else path.rows[:1]
    return np.split(rows, 1 + np.flatnonzero(np.diff(rows["seq"]) < 0))
