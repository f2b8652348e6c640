# SPDX-License-Identifier: MIT
"""Scores a run without faults: false positives, wrong reports of a class, and incidents."""

from collections.abc import Iterator
from pathlib import Path

import pandas as pd

from neural_consensus.compare.scoring import incidents, replay
from neural_consensus.compare.scoring.classes import wrong_reports
from neural_consensus.compare.scoring.score import CLUSTER, Score, label_of, squares_of, summary_of
from neural_consensus.compare.scoring.truth import Truth, verdicts_of


def scores_of(run: Path, detector: str, is_reference: bool = False,
              timeout_s: float | None = None) -> Iterator[Score]:
    """The run of the reference also describes the cluster. With a timeout, its heartbeats are replayed to
    all classical settings."""
    label = label_of(detector)
    totals = summary_of(run)["detectors"][label]
    hours = totals["pair_hours"]
    starts = pd.read_csv(run / "mistakes.csv").start_s
    yield Score(detector, "false_positives", len(starts), hours, squares_of(starts))
    yield Score(detector, "p_a", (totals["p_a"] or 0) * hours, hours)
    deadlines = totals.get("deadlines_by", {})
    yield Score(detector, "by_forecast", deadlines.get("forecast", 0), sum(deadlines.values()))
    if verdicts := verdicts_of(run):
        truth = Truth(run)
        yield wrong_reports(detector, "healthy_wrong_reports", truth, truth.at_ticks(verdicts[label]))
        yield from incidents.of_healthy_run(detector, truth, run, label)
    if not is_reference:
        return

    recording = replay.recording_of(run)
    yield Score(CLUSTER, "servers", recording.cluster.servers)
    yield Score(CLUSTER, "observers", recording.cluster.observers)
    yield Score(CLUSTER, "period_s", recording.cluster.period_s)
    if timeout_s is not None:
        yield from replay.scores_of(recording, hours, timeout_s)
