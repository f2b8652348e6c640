# SPDX-License-Identifier: MIT
"""Recordings of heartbeats, as arrays for each path."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

import numpy as np

from neural_consensus.importers.servers import Servers
from neural_consensus.recording import pairs_of, read_recording

Pair = tuple[int, int]  # who sends, and who hears


class Heartbeats(NamedTuple):
    """Of one path, in the order of sending; times are seconds by the clock of who hears."""

    sent: np.ndarray
    arrived: np.ndarray  # nan where a heartbeat was lost

    @property
    def period(self) -> float:
        """Time between two heartbeats."""
        return float(np.median(np.diff(self.sent))) if len(self.sent) > 1 else 0.1


def read_paths(file: Path, servers: Servers | None = None) -> dict[Pair, Heartbeats]:
    """The heartbeats of each path."""
    return {(target, observer): Heartbeats(rows.sent_s.to_numpy(), rows.arrived_s.to_numpy())
            for (observer, target), rows in pairs_of(read_recording(file, servers)).items()}


def ordered(sent: np.ndarray, arrived: np.ndarray) -> Heartbeats:
    """By the time of sending."""
    order = np.argsort(sent, kind="stable")
    return Heartbeats(sent[order], arrived[order])


def joined(recordings: Iterable[dict[Pair, Heartbeats]]) -> dict[Pair, Heartbeats]:
    """Several recordings as one, such as those of all hosts."""
    parts: dict[Pair, list[Heartbeats]] = {}
    for recording in recordings:
        for pair, heartbeats in recording.items():
            parts.setdefault(pair, []).append(heartbeats)
    return {pair: ordered(np.concatenate([each.sent for each in found]),
                          np.concatenate([each.arrived for each in found]))
            for pair, found in sorted(parts.items())}
