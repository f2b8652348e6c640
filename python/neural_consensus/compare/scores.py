# SPDX-License-Identifier: MIT
"""Reduces the files of one run to scores.csv, in which each figure is a part and a whole: summed over the
runs, their ratio is the figure.

python3 -m neural_consensus.compare.scores KIND ARGUMENT... RUN PLACE"""

import csv
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from neural_consensus.compare.runs import CRASH_S
from neural_consensus.texts import labels_of

Score = tuple[str, str, float, float]  # detector, figure, part, whole
GIVES_UP_S = 5  # the default of RaftClientApplication::Timeout
AROUND_S = 2  # requests count that are under way within this time of a crash


def healthy(run: Path, summary: dict[str, Any], timeout: str, *detectors: str) -> Iterator[Score]:
    from neural_consensus.compare.replay import replayed  # pandas loads as long as a short run takes
    live = {text: summary["detectors"][label] for label, text in labels_of(detectors).items()}
    yield from ((text, "false_positives", own["mistakes"], own["pair_hours"]) for text, own in live.items())
    yield from replayed(run, live["neural"]["pair_hours"], float(timeout))


def crashes(run: Path, summary: dict[str, Any], *detectors: str) -> Iterator[Score]:
    """The time of the median observer. A crash that most observers miss counts with its length."""
    for label, text in labels_of(detectors).items():
        for notice in (fault["suspected"][label] for fault in summary["faults"]):
            is_missed = 2 * notice["noticed"] < max(notice["observers"], 1)
            yield text, "detection_s", CRASH_S if is_missed else notice["median_s"], 1


def faults(run: Path, summary: dict[str, Any], *detectors: str) -> Iterator[Score]:
    from neural_consensus.compare.classes import scores_of
    return scores_of(run, labels_of(detectors))


def waits(run: Path, summary: dict[str, Any], detector: str) -> Iterator[Score]:
    """The longest wait of a request, around the plain crash and around the one for want of memory."""
    history = run / "history.ndjson"
    requests = map(json.loads, history.read_text().splitlines() if history.exists() else [])
    spans = [(one["call"], one["ret"] if one["ret"] >= 0 else one["call"] + GIVES_UP_S) for one in requests]
    crash, heap = summary["faults"][:2]
    for figure, time in (("crash_wait_s", crash["start_s"]), ("memory_wait_s", heap["end_s"])):
        if near := [end - call for call, end in spans if end >= time - AROUND_S and call <= time + AROUND_S]:
            yield detector, figure, max(near), 1


if __name__ == "__main__":
    kind, *arguments, folder, place = sys.argv[1:]
    scorer: Any = {each.__name__: each for each in (healthy, crashes, faults, waits)}[kind]
    found = scorer(Path(folder), json.loads(Path(folder, "summary.json").read_text()), *arguments)
    with Path(place, "scores.csv").open("w", newline="") as file:
        csv.writer(file).writerows([("detector", "figure", "part", "whole"), *found])
