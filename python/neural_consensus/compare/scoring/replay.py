# SPDX-License-Identifier: MIT
"""Tries many settings of timeouts and phi accrual on the same heartbeats."""

import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pandas as pd

from neural_consensus.compare.scoring.score import PAIR, Score, squares_of
from neural_consensus.compare.settings import Cluster, Setting, grid_of, untuned_timeout
from neural_consensus.programs import program

REMEMBERED = 1000  # heartbeats in the window of phi
BATCH = 80  # settings at a time, since the cost of gossip grows with the square of their number
CRASHES = 200  # that are assumed for each pair, at least
# Settings that suspect a peer all the time would take most of a replay's time, so a short trial drops them.
TRIAL_HEARTBEATS = 100  # of each pair
HOPELESS = 0.03  # false positives for each heartbeat


@dataclass(frozen=True)
class Recording:
    cluster: Cluster
    warm_up: pd.DataFrame  # heartbeats that only fill the detectors' windows
    scored: pd.DataFrame


def healthy_heartbeats(run: Path) -> tuple[pd.DataFrame, float]:
    """With the end of the warm-up. They arrive on time where a simulation counts no false positive: without a
    path, and while the observer's host stalls."""
    labels = pd.read_csv(run / "labels.csv", usecols=["time_s", *PAIR, "label"])
    beats = pd.read_csv(run / "heartbeats.csv")
    beats = beats.sort_values("sent_s", kind="stable", ignore_index=True)

    labelled = pd.merge_asof(beats, labels, left_on="sent_s", right_on="time_s", by=PAIR)
    is_excused = labelled.label.isin(["partitioned", "crashed"]) | waited_for_observer(run, beats)
    delays = beats.arrived_s - beats.sent_s
    usual_delays = delays.groupby([beats.observer, beats.target]).transform("median")
    beats.loc[is_excused, "arrived_s"] = beats.sent_s + usual_delays
    return beats, labels.time_s.min()


def recording_of(run: Path) -> Recording:
    beats, start_s = healthy_heartbeats(run)
    beats = beats[[*PAIR, "seq", "sent_s", "arrived_s"]]
    period_s = beats.groupby(PAIR).sent_s.diff().median()
    cluster = Cluster(servers=beats.target.nunique(),
                      observers=int(beats.groupby("target").observer.nunique().min()),
                      period_s=float(f"{period_s:.2g}"))
    is_early = beats.sent_s < start_s
    return Recording(cluster, beats[is_early].groupby(PAIR).tail(REMEMBERED), beats[~is_early])


def waited_for_observer(run: Path, beats: pd.DataFrame) -> pd.Series:
    waited = pd.Series(False, beats.index)
    if (run / "pauses.csv").exists():
        for server, start_s, length_s in pd.read_csv(run / "pauses.csv").itertuples(index=False):
            is_during = beats.arrived_s.between(start_s, start_s + length_s + 1e-3)
            waited |= (beats.observer == server) & is_during
    return waited


def heartbeats_of_a_pair(beats: pd.DataFrame) -> int:
    return max(beats.groupby(PAIR).size(), default=0)


def replay(recording: Recording, settings: list[Setting], *files: str) -> list[pd.DataFrame]:
    """The wanted files of replay-detectors, each with a column `setting`."""
    crash_every = max(heartbeats_of_a_pair(recording.scored) // CRASHES, 1)
    parts: dict[str, list[pd.DataFrame]] = {file: [] for file in files}
    with tempfile.TemporaryDirectory() as folder:
        beats = pd.concat([recording.warm_up, recording.scored]).sort_values("sent_s", kind="stable")
        beats.to_csv(f"{folder}/recording.csv", index=False, float_format="%.9f")
        command = [program("replay-detectors"), "--quiet", f"--recording={folder}/recording.csv",
                   f"--warmup={heartbeats_of_a_pair(recording.warm_up)}", f"--crash-every={crash_every}"]
        command += [f"--{file}={folder}/{file}.csv" for file in files]
        for first in range(0, len(settings), BATCH):
            batch = [f"--detector={setting.text}" for setting in settings[first:first + BATCH]]
            if status := subprocess.run([*command, *batch]).returncode:
                sys.exit(status)  # it has said why
            for file in files:
                parts[file].append(pd.read_csv(f"{folder}/{file}.csv"))
    tables = [pd.concat(parts[file], ignore_index=True).infer_objects() for file in files]
    return [table.assign(setting=table.detector + ":" + table.parameters) for table in tables]


def hopeless_among(settings: list[Setting], recording: Recording) -> list[Setting]:
    """They fail both at the start and at the end of the run, so one bad spell condemns no setting."""
    by_pair = recording.scored.groupby(PAIR)
    for beats in (by_pair.head(TRIAL_HEARTBEATS), by_pair.tail(TRIAL_HEARTBEATS)):
        if settings:
            is_early = beats.groupby(PAIR).cumcount() < heartbeats_of_a_pair(beats) // 5
            trial = Recording(recording.cluster, beats[is_early], beats[~is_early])
            (pairs,) = replay(trial, settings, "qos")
            mistakes = pairs.groupby("setting").mistakes.sum()
            settings = [each for each in settings if mistakes[each.text] > HOPELESS * len(trial.scored)]
    return settings


def scores_of(recording: Recording, hours: float, timeout_s: float) -> Iterator[Score]:
    grid = grid_of(recording.cluster, timeout_s)
    hopeless = set(hopeless_among(grid, recording)) - {untuned_timeout(recording.cluster, timeout_s)}
    settings = [setting for setting in grid if setting not in hopeless]
    pairs, suspicions = replay(recording, settings, "qos", "suspicions")

    is_mistake = (suspicions.suspected == 1) & (suspicions.time_s >= recording.scored.sent_s.min())
    squares = suspicions[is_mistake].groupby("setting").time_s.agg(squares_of)
    pairs["trusted_hours"] = pairs.p_a * pairs.hours
    pairs["detection_s"] = pairs.t_d_mean_s * pairs.detected
    totals = pairs.groupby("setting")[["mistakes", "trusted_hours", "hours", "detection_s", "detected"]].sum()
    for text, total in totals.iterrows():
        yield Score(text, "replayed_false_positives", total.mistakes, hours, squares.get(text, 0))
        yield Score(text, "replayed_p_a", total.trusted_hours, total.hours)
        yield Score(text, "replayed_s", total.detection_s, total.detected)
