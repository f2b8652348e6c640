# SPDX-License-Identifier: MIT
"""Tunes timeouts and phi accrual with hindsight, on the heartbeats that the neural detectors have seen."""

import math
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.programs import program

PAIR = ["observer", "target"]
FAMILIES = {"best timeout": "fixed-timeout", "best phi": "phi-gaussian"}
TIMEOUTS = 0.9 + np.geomspace(0.11, 40, 80)  # in heartbeat periods: from 1.01 on, in steps of 1 to 8 %
THRESHOLDS = np.geomspace(0.4, 300, 16)
REMEMBERED = 1000  # heartbeats in the window of phi


def values(numbers: Iterable[float]) -> str:
    return "/".join(dict.fromkeys(f"{number:.4g}" for number in numbers))


def recording_of(run: Path) -> tuple[pd.DataFrame, int]:
    """The heartbeats to replay, and how many of each pair belong to the warm-up. A replay takes each
    suspicion for wrong, so heartbeats arrive in it where the network itself had no path."""
    labels = pd.read_csv(run / "labels.csv", usecols=["time_s", *PAIR, "label"])
    beats = pd.read_csv(run / "heartbeats.csv").sort_values("sent_s", kind="stable")
    beats = pd.merge_asof(beats, labels, left_on="sent_s", right_on="time_s", by=PAIR)
    delay = (beats.arrived_s - beats.sent_s).groupby([beats.observer, beats.target]).transform("median")
    beats.loc[beats.label.isin(["partitioned", "crashed"]), "arrived_s"] = beats.sent_s + delay
    is_early = beats.sent_s < labels.time_s.min()
    warm_up = beats[is_early].groupby(PAIR).tail(REMEMBERED)
    kept = pd.concat([warm_up, beats[~is_early]]).drop(columns=["time_s", "label"])
    return kept, max(warm_up.groupby(PAIR).size(), default=0)


def replayed(run: Path, hours: float, timeout: float) -> Iterator[tuple[str, str, float, float]]:
    """False positives and detection time of each setting: alone, and if half or three quarters of the
    observers agree."""
    beats, warm_up = recording_of(run)
    beats.to_csv(run / "recording.csv", index=False, float_format="%.9f")
    period = float(f"{beats.groupby(PAIR).sent_s.diff().median():.3g}")
    servers, observers = beats.target.nunique(), beats.groupby("target").observer.nunique().min()
    quorums = sorted({max(math.ceil(share * observers), 2) for share in (0.5, 0.75)})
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


def settings_of(scores: pd.DataFrame, family: str) -> pd.DataFrame:
    """The figures of each replayed setting, over all runs of a network."""
    sums = scores[scores.detector.str.startswith(f"{family}:")].groupby(["detector", "figure"])
    return (sums.part.sum() / sums.whole.sum()).unstack().dropna()


def baselines_of(scores: pd.DataFrame, timeout: float) -> dict[str, str]:
    """By its name in the table, the setting of each baseline. The one timeout has the quorum of `neural`.
    The best settings are the fastest with no more false positives than `neural`, or else with the fewest."""
    neural = scores[(scores.detector == "neural") & (scores.figure == "false_positives")]
    limit = neural.part.sum() / neural.whole.sum()
    given = [text for text in settings_of(scores, "fixed-timeout").index if text.endswith(f"={timeout:.4g}")]
    found = {f"timeout {1000 * timeout:g} ms": max(given, key=lambda text: (len(text), text))}  # most gossip
    for name, family in FAMILIES.items():
        settings = settings_of(scores, family)
        settings["excess"] = (settings.false_positives - limit).round(9).clip(lower=0)
        found[name] = settings.sort_values(["excess", "replayed_s"]).index[0]
    return found
