# SPDX-License-Identifier: MIT
"""Scores a run without faults: false positives, wrong reports of a class, and incidents."""

from collections.abc import Iterator
from pathlib import Path

import pandas as pd

from neural_consensus.compare.scoring import incidents, replay
from neural_consensus.compare.scoring.classes import wrong_reports
from neural_consensus.compare.scoring.score import CLUSTER, Score, squares_of, summary_of
from neural_consensus.compare.scoring.truth import Truth, verdicts_of
from neural_consensus.texts import labels_of


def scores_of(run: Path, detectors: list[str], timeout_s: float | None) -> Iterator[Score]:
    """With a timeout, all classical settings are replayed, too."""
    totals = summary_of(run)["detectors"]
    hours = next(iter(totals.values()))["pair_hours"]
    mistakes = pd.read_csv(run / "mistakes.csv")
    verdicts = verdicts_of(run)
    truth = Truth(run)
    for label, text in labels_of(detectors).items():
        starts = mistakes.start_s[mistakes.detector == label]
        yield Score(text, "false_positives", len(starts), hours, squares_of(starts))
        yield Score(text, "p_a", (totals[label]["p_a"] or 0) * hours, hours)
        deadlines = totals[label].get("deadlines_by", {})
        yield Score(text, "by_forecast", deadlines.get("forecast", 0), sum(deadlines.values()))
        if label in verdicts:
            yield wrong_reports(text, "healthy_wrong_reports", truth, truth.at_ticks(verdicts[label]))
            yield from incidents.of_healthy_run(text, truth, incidents.rows_of(run, label))

    recording = replay.recording_of(run)
    yield Score(CLUSTER, "servers", recording.cluster.servers)
    yield Score(CLUSTER, "observers", recording.cluster.observers)
    yield Score(CLUSTER, "period_s", recording.cluster.period_s)
    if timeout_s is not None:
        yield from replay.scores_of(recording, hours, timeout_s)
