# SPDX-License-Identifier: MIT
"""The labels and faults of a run. Arrays have a row for each tick, and a column for each watched pair."""

import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring.score import PAIR, SETTLING_S

CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
HEALTHY, PRE_FAILURE, CRASHED, BYZANTINE, PARTITIONED, SLOW = range(len(CLASSES))
UNKNOWN = -1  # the observer is down or paused
USUAL_TICK_S = 0.1  # for a run that is too short to show its own
COUNTED_S = 5  # of each crash or cut


@dataclass(frozen=True)
class Fault:
    row: int  # of faults.csv, from 1
    kind: str
    servers: list[int]  # the faulty one, or both ends of each faulty link
    start_s: float
    end_s: float  # infinite if it outlasts the run
    failure_class: int

    @property
    def server(self) -> int:
        """The one that is hit most."""
        return max(self.servers, key=self.servers.count)


def faults_of(run: Path) -> list[Fault]:
    rows = pd.read_csv(run / "faults.csv", dtype={"target": str})
    rows["number"] = numbers_of(rows["class"].fillna("healthy"))
    faults = []
    for row in rows.fillna({"end_s": np.inf, "target": ""}).itertuples():
        servers = [int(server) for server in re.findall(r"\d+", row.target)]
        if servers:
            faults.append(Fault(row.Index + 1, row.kind, servers, row.start_s, row.end_s, row.number))
    return faults


def verdicts_of(run: Path) -> dict[str, pd.DataFrame]:
    """By the label of each detector that reports classes."""
    if not (run / "verdicts.csv").exists():
        return {}
    verdicts = pd.read_csv(run / "verdicts.csv", usecols=["time_s", *PAIR, "class", "detector"])
    return dict(list(verdicts.groupby("detector")))


def numbers_of(classes: pd.Series) -> np.ndarray:
    return pd.Categorical(classes, CLASSES).codes


def ticks_since(happens: np.ndarray) -> np.ndarray:
    """0 where it happens, and infinite before the first time."""
    ticks = np.arange(len(happens))[:, np.newaxis]
    return ticks - np.maximum.accumulate(np.where(happens, ticks, -np.inf))


class Truth:
    def __init__(self, run: Path) -> None:
        rows = pd.read_csv(run / "labels.csv", usecols=["time_s", *PAIR, "label", "grace"])
        rows["label"] = numbers_of(rows.label)
        table = rows.pivot(index="time_s", columns=PAIR)
        self.times = table.index.to_numpy()
        self.tick_s = round(self.times[1] - self.times[0], 9) if len(self.times) > 1 else USUAL_TICK_S
        self.tick_hours = self.tick_s / 3600
        self.pairs = table["label"].columns
        self.targets = self.pairs.get_level_values("target").to_numpy()
        self.servers = sorted(set(self.targets))
        self.labels = table["label"].fillna(UNKNOWN).to_numpy(int)
        self.is_grace = table["grace"].fillna(1).to_numpy(bool)
        self.faults = [fault for fault in faults_of(run) if fault.server in self.servers]

    def at_ticks(self, reports: pd.DataFrame) -> np.ndarray:
        """The class that stands at each tick, from rows in the order of time."""
        reported = np.full(self.labels.shape, HEALTHY)
        for pair, own in reports.groupby(PAIR):
            if pair in self.pairs:
                classes = np.concatenate([[HEALTHY], numbers_of(own["class"])])
                reports_so_far = np.searchsorted(own.time_s, self.times, side="right")
                reported[:, self.pairs.get_loc(pair)] = classes[reports_so_far]
        return np.where(self.labels == UNKNOWN, UNKNOWN, reported)

    def during(self, start_s: float, end_s: float) -> np.ndarray:
        return (self.times >= start_s) & (self.times < end_s)

    @cached_property
    def is_running(self) -> np.ndarray:
        """The observer can hear the peer."""
        return ~np.isin(self.labels, [UNKNOWN, CRASHED, PARTITIONED])

    @cached_property
    def is_scored(self) -> np.ndarray:
        """Not in a grace period, and not late in a crash or a cut."""
        known = pd.DataFrame(self.labels).replace(UNKNOWN, np.nan).ffill()
        age = ticks_since((known != known.shift()).to_numpy())
        is_early = age <= round(COUNTED_S / self.tick_s)
        return (self.labels != UNKNOWN) & ~self.is_grace & (self.is_running | is_early)

    @cached_property
    def is_calm(self) -> np.ndarray:
        """The peer has been healthy for a while, and has no fault that the labels do not show yet."""
        calm = ticks_since(self.labels != HEALTHY) > round(SETTLING_S / self.tick_s)
        for fault in self.faults:
            if fault.kind == "degrade" or fault.failure_class == BYZANTINE:
                calm[np.ix_(self.during(fault.start_s, fault.end_s), self.targets == fault.server)] = False
        return calm
