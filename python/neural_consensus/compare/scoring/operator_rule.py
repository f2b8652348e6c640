# SPDX-License-Identifier: MIT
"""The alerts that an operator would write, as Prometheus has them:

left < BELOW and predict_linear(left[WINDOW], AHEAD) < 0
queue > QUEUE

The neural detector has the same readings: what is left of each resource, and the length of the processor's
queue, both divided by their usual value.
"""

import itertools
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring.truth import Truth

RULE = "predict-linear"
GAUGES = ["memory_left", "quota_left", "link_left", "disk_left"]
READINGS = [*GAUGES, "queue_length"]  # the last as a logarithm to the base 2
WINDOWS_S = (3, 5, 10, 20)
AHEAD_S = (1, 2, 4, 6, 8, 60)
BELOW = (0.1, 0.15, 0.2, 0.25, 0.35, 0.5, 1)
QUEUE = (4, 8, np.inf)


def readings_of(run: Path, truth: Truth) -> np.ndarray | None:
    """By tick, server and reading, as the median observer has them. None if heartbeats carry none."""
    wanted = ("time_s", "target", *READINGS)
    rows = pd.read_csv(run / "observations.csv", usecols=lambda name: name in wanted)
    if not set(READINGS) <= set(rows):
        return None
    by_server = []
    for server in truth.servers:
        medians = rows[rows.target == server].groupby("time_s")[READINGS].median()
        by_server.append(medians.reindex(truth.times, method="ffill").fillna(1))
    return np.stack(by_server, axis=1)


def predict_linear(readings: np.ndarray, window_s: float, ahead_s: float, tick_s: float) -> np.ndarray:
    """At each tick, where the least-squares line through the last readings will be."""
    count = max(round(window_s / tick_s), 2)
    times = (np.arange(count) - (count - 1) / 2) * tick_s  # around the middle of the window
    weights = 1 / count + times / (times @ times) * (times[-1] + ahead_s)
    padded = np.concatenate([np.repeat(readings[:1], count - 1, axis=0), readings])
    return np.apply_along_axis(np.correlate, 0, padded, weights)


def alerts_of(run: Path, truth: Truth) -> Iterator[tuple[str, np.ndarray]]:
    """Each setting of the rule, and whether it fires, by tick and pair."""
    readings = readings_of(run, truth)
    if readings is None:
        return
    server_of_pair = np.searchsorted(truth.servers, truth.targets)
    left, queue_length = readings[:, :, :-1], 2 ** readings[:, :, -1]
    for window_s, ahead_s in itertools.product(WINDOWS_S, AHEAD_S):
        runs_out = predict_linear(left, window_s, ahead_s, truth.tick_s) < 0
        for below, queue in itertools.product(BELOW, QUEUE):
            fires = (runs_out & (left < below)).any(axis=2) | (queue_length > queue)
            setting = f"{RULE}:window={window_s},ahead={ahead_s},below={below},queue={queue}"
            yield setting, fires[:, server_of_pair]
