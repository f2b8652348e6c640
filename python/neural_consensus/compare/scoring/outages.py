# SPDX-License-Identifier: MIT
"""Scores a run in which one server after the other falls silent: how soon is it suspected?"""

import csv
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from neural_consensus.compare.scoring.score import Score, label_of, summary_of

CRASH = "host-crash"
CUTS = ("partition", "flapping")
RECOVERY_S = 4  # that a run lasts at least after an outage
SAMPLE = "observer_detection_s"  # one observer and one crash, for percentiles


def of_kind(figure: str, kind: str) -> str:
    """The name of a figure that was measured with this kind of fault."""
    return figure if kind == CRASH else f"{figure}:{kind}"


def observers_times(changes: list[dict[str, str]], crash: dict[str, Any]) -> list[float]:
    """When the suspicions began that the crash has raised, and that last until its end."""
    latest = {}
    for change in changes:
        if change["target"] == crash["target"] and float(change["time_s"]) < crash["end_s"]:
            latest[change["observer"]] = change
    begins = [float(change["time_s"]) for change in latest.values() if change["suspected"] == "1"]
    return [begin - crash["start_s"] for begin in begins if begin >= crash["start_s"]]


def median_scores(fault: dict[str, Any], label: str, text: str) -> Iterator[Score]:
    """An outage that most observers of its server miss counts with its length, which is a lower bound.
    A flapping link has many short outages, so it has no such bound."""
    notice = fault["suspected"][label]
    # For a cut, the summary also counts the cut-off server as an observer of each peer.
    observers = notice["observers"] // 2 if fault["kind"] in CUTS else notice["observers"]
    figure = of_kind("detection_s", fault["kind"])
    if notice["observers"] == 0:  # all were down or suspected it already, so the score only keeps the pairs
        yield Score(text, figure, 0, 0)
    elif 2 * notice["noticed"] >= max(observers, 1):
        yield Score(text, figure, notice["median_s"])
    elif fault["kind"] != "flapping":
        yield Score(text, figure, fault["end_s"] - fault["start_s"], is_capped=True)
    yield Score(text, of_kind("detected", fault["kind"]), notice["noticed"], notice["observers"])
    trust = (fault["trusted_again"] or {}).get(label)
    if trust and trust["observers"] > 0:
        is_late = 2 * trust["noticed"] < trust["observers"]
        time_s = RECOVERY_S if is_late else trust["median_s"]
        yield Score(text, of_kind("trusted_again_s", fault["kind"]), time_s, is_capped=is_late)


def samples(crash: dict[str, Any], label: str, text: str, changes: list[dict[str, str]]) -> Iterator[Score]:
    times = observers_times(changes, crash)
    for time_s in times:
        yield Score(text, SAMPLE, time_s)
    for _ in range(crash["suspected"][label]["observers"] - len(times)):
        yield Score(text, SAMPLE, crash["end_s"] - crash["start_s"], is_capped=True)


def scores_of(run: Path, detector: str) -> Iterator[Score]:
    with (run / "suspicions.csv").open(newline="", encoding="utf-8") as file:
        changes = list(csv.DictReader(file))
    ended = [fault for fault in summary_of(run)["faults"] if fault["end_s"] is not None]
    label = label_of(detector)
    for fault in ended:
        yield from median_scores(fault, label, detector)
        if fault["kind"] == CRASH:
            yield from samples(fault, label, detector, changes)
