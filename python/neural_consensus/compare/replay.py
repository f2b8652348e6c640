# SPDX-License-Identifier: MIT
"""Tries many settings of timeouts and phi accrual on the heartbeats that the neural detectors have seen."""

import math
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.programs import program

PAIR = ["observer", "target"]
TIMEOUTS = 0.9 + np.geomspace(0.11, 40, 80)  # in heartbeat periods: from 1.01 on, in steps of 1 to 8 %
THRESHOLDS = np.geomspace(0.4, 300, 16)
REMEMBERED = 1000  # heartbeats in the window of phi


def values(numbers: Iterable[float]) -> str:
    return "/".join(dict.fromkeys(f"{number:.4g}" for number in numbers))


def recording_of(run: Path) -> tuple[pd.DataFrame, int]:
    """The heartbeats to replay, and how many of each pair belong to the warm-up. They arrive on time where a
    simulation counts no false positive: without a path, and while the observer's host stalls."""
    labels = pd.read_csv(run / "labels.csv", usecols=["time_s", *PAIR, "label"])
    beats = pd.read_csv(run / "heartbeats.csv").sort_values("sent_s", kind="stable")
    beats = pd.merge_asof(beats, labels, left_on="sent_s", right_on="time_s", by=PAIR)
    is_excused, pauses = beats.label.isin(["partitioned", "crashed"]), run / "pauses.csv"
    for _, server, start, length in pd.read_csv(pauses).itertuples() if pauses.exists() else []:
        is_excused |= (beats.observer == server) & beats.arrived_s.between(start, start + length + 1e-3)
    delay = (beats.arrived_s - beats.sent_s).groupby([beats.observer, beats.target]).transform("median")
    beats.loc[is_excused, "arrived_s"] = beats.sent_s + delay
    is_early = beats.sent_s < labels.time_s.min()
    warm_up = beats[is_early].groupby(PAIR).tail(REMEMBERED)
    kept = pd.concat([warm_up, beats[~is_early]]).drop(columns=["time_s", "label"])
    return kept, max(warm_up.groupby(PAIR).size(), default=0)


def replayed(run: Path, hours: float, timeout: float) -> Iterator[tuple[str, str, float, float]]:
    """False positives and detection time: alone, or if one, half or three quarters of the observers agree."""
    beats, warm_up = recording_of(run)
    beats.to_csv(run / "recording.csv", index=False, float_format="%.9f")
    period = float(f"{beats.groupby(PAIR).sent_s.diff().median():.3g}")
    servers, observers = beats.target.nunique(), beats.groupby("target").observer.nunique().min()
    quorums = sorted({1, math.ceil(observers / 2), math.ceil(observers * 3 / 4)})
    gossips = ["", f",gossip={values(quorums)}"] if observers == servers - 1 > 1 else [""]
    grids = [f"fixed-timeout:timeout={values([timeout, *period * TIMEOUTS])}",
             f"phi-gaussian:threshold={values(THRESHOLDS)},min-std={values([period / 10, period])}"]
    subprocess.run([program("replay-detectors"), "--quiet", f"--recording={run}/recording.csv",
                    f"--warmup={warm_up}", f"--qos={run}/replayed.csv",
                    *(f"--detector={grid}{gossip}" for grid in grids for gossip in gossips)], check=True)
    pairs = pd.read_csv(run / "replayed.csv").eval("total_s = t_d_mean_s * detected")
    yield "all", "servers", servers, 1
    for text, setting in pairs.groupby(pairs.detector + ":" + pairs.parameters):
        yield text, "false_positives", setting.mistakes.sum(), hours
        yield text, "replayed_s", setting.total_s.sum(), setting.detected.sum()
