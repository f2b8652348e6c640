# SPDX-License-Identifier: MIT
"""Scores a run whose crashes follow a healthy time: the false positives of each healthy minute, and the
detection time of each crash."""

from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.scoring import outages
from neural_consensus.compare.scoring.minutes import HOUR_S, by_minute, rates, read_rows
from neural_consensus.compare.scoring.score import Score, label_of, summary_of

FALSE_POSITIVES, DETECTION = "false_positives", "detection_s"


def scores_of(run: Path, detector: str, start_s: float, healthy_s: float) -> Iterator[Score]:
    pair_hours = len(read_rows(run / "qos.csv")) * healthy_s / HOUR_S
    errors = by_minute(read_rows(run / "mistakes.csv"), start_s, healthy_s)
    yield from rates(detector, FALSE_POSITIVES, errors, pair_hours)
    for fault in summary_of(run)["faults"]:
        if fault["kind"] == outages.CRASH and fault["end_s"] is not None:
            yield from outages.median_scores(fault, label_of(detector), detector)
