# SPDX-License-Identifier: MIT
"""Tries many settings of detectors on the same heartbeats."""

import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pandas as pd

from neural_consensus.compare.scoring.score import CLUSTER, PAIR, Score, squares_of
from neural_consensus.compare.settings import Cluster, SettingList, grid_of, untuned_timeout
from neural_consensus.programs import program

RATE, TIME = "replayed_false_positives", "replayed_s"
NAMING = ["detector", "parameters"]  # the columns that name a setting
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


def cluster_of(beats: pd.DataFrame) -> Cluster:
    period_s = beats.groupby(PAIR).sent_s.diff().median()
    return Cluster(servers=beats.target.nunique(),
                   observers=int(beats.groupby("target").observer.nunique().min()),
                   period_s=float(f"{period_s:.2g}"))


def recording_of(run: Path) -> Recording:
    beats, start_s = healthy_heartbeats(run)
    beats = beats[[*PAIR, "seq", "sent_s", "arrived_s"]]
    is_early = beats.sent_s < start_s
    return Recording(cluster_of(beats), beats[is_early], beats[~is_early])


def waited_for_observer(run: Path, beats: pd.DataFrame) -> pd.Series:
    waited = pd.Series(False, beats.index)
    if (run / "pauses.csv").exists():
        for server, start_s, length_s in pd.read_csv(run / "pauses.csv").itertuples(index=False):
            is_during = beats.arrived_s.between(start_s, start_s + length_s + 1e-3)
            waited |= (beats.observer == server) & is_during
    return waited


def heartbeats_of_a_pair(beats: pd.DataFrame) -> int:
    return max(beats.groupby(PAIR).size(), default=0)


def replay(recording: Recording, texts: Sequence[str], replayer: Sequence[str],
           *others: str) -> list[pd.DataFrame]:
    """The file qos of replay-detectors and the other wanted ones, each with a column `setting`."""
    crash_every = max(heartbeats_of_a_pair(recording.scored) // CRASHES, 1)
    parts: dict[str, list[pd.DataFrame]] = {file: [] for file in ("qos", *others)}
    with tempfile.TemporaryDirectory() as folder:
        beats = pd.concat([recording.warm_up, recording.scored]).sort_values("sent_s", kind="stable")
        beats.to_csv(f"{folder}/recording.csv", index=False, float_format="%.9f")
        command = [*replayer, "--quiet", f"--recording={folder}/recording.csv",
                   f"--warmup={heartbeats_of_a_pair(recording.warm_up)}", f"--crash-every={crash_every}"]
        command += [f"--{file}={folder}/{file}.csv" for file in parts]
        for first in range(0, len(texts), BATCH):
            batch = texts[first:first + BATCH]
            if status := subprocess.run([*command, *(f"--detector={text}" for text in batch)]).returncode:
                sys.exit(status)  # it has said why
            tables = [pd.read_csv(f"{folder}/{file}.csv", dtype=dict.fromkeys(NAMING, str)) for file in parts]
            # The files have the settings in the given order, but may spell them in another way.
            names = tables[0][NAMING].drop_duplicates().assign(setting=batch)
            for file, table in zip(parts, tables):
                parts[file].append(table.merge(names, on=NAMING))
    return [pd.concat(tables, ignore_index=True).infer_objects() for tables in parts.values()]


def hopeless_among(texts: list[str], recording: Recording) -> list[str]:
    """They fail both at the start and at the end of the run, so one bad spell condemns no setting."""
    by_pair = recording.scored.groupby(PAIR)
    for beats in (by_pair.head(TRIAL_HEARTBEATS), by_pair.tail(TRIAL_HEARTBEATS)):
        if texts:
            is_early = beats.groupby(PAIR).cumcount() < heartbeats_of_a_pair(beats) // 5
            trial = Recording(recording.cluster, beats[is_early], beats[~is_early])
            (pairs,) = replay(trial, texts, [program("replay-detectors")])
            mistakes = pairs.groupby("setting").mistakes.sum()
            texts = [text for text in texts if mistakes[text] > HOPELESS * len(trial.scored)]
    return texts


def hopeful_baselines(recording: Recording, timeout_s: float) -> list[str]:
    grid = [setting.text for setting in grid_of(recording.cluster, timeout_s)]
    hopeless = set(hopeless_among(grid, recording)) - {untuned_timeout(recording.cluster, timeout_s).text}
    return [text for text in grid if text not in hopeless]


def of_settings(recording: Recording, texts: Sequence[str], replayer: Sequence[str],
                hours: float | None) -> Iterator[Score]:
    pairs, suspicions = replay(recording, texts, replayer, "suspicions")
    is_mistake = (suspicions.suspected == 1) & (suspicions.time_s >= recording.scored.sent_s.min())
    squares = suspicions[is_mistake].groupby("setting").time_s.agg(squares_of)
    pairs["trusted_hours"] = pairs.p_a * pairs.hours
    pairs["detection_s"] = pairs.t_d_mean_s * pairs.detected
    totals = pairs.groupby("setting")[["mistakes", "trusted_hours", "hours", "detection_s", "detected"]].sum()
    for text, total in totals.iterrows():
        yield Score(text, RATE, total.mistakes, hours or total.hours, squares.get(text, 0))
        yield Score(text, "replayed_p_a", total.trusted_hours, total.hours)
        yield Score(text, TIME, total.detection_s, total.detected)


def of_all(recording: Recording, baselines: Sequence[str], lists: Sequence[SettingList],
           hours: float | None = None) -> Iterator[Score]:
    """Each setting once. The memory of a listed detector is unknown, so it gets the whole warm-up."""
    remembered = replace(recording, warm_up=recording.warm_up.groupby(PAIR).tail(REMEMBERED))
    yield from of_settings(remembered, baselines, [program("replay-detectors")], hours)
    done = set(baselines)
    for each in lists:
        texts = [setting.text for setting in each.settings(recording.cluster) if setting.text not in done]
        if texts:
            yield from of_settings(recording, texts, each.replayer, hours)
            done.update(texts)


def scores_of(recording: Recording, hours: float | None, timeout_s: float,
              lists: Sequence[SettingList] = ()) -> Iterator[Score]:
    """For the tuning. `hours` is the exposure, where it is not that of the replay."""
    for name, value in vars(recording.cluster).items():
        yield Score(CLUSTER, name, value)
    yield from of_all(recording, hopeful_baselines(recording, timeout_s), lists, hours)
