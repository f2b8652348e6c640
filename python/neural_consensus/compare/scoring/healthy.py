# SPDX-License-Identifier: MIT
"""Scores a run without faults: false positives, traffic, wrong reports of a class, and incidents."""

from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.scoring.minutes import read_rows
from neural_consensus.compare.scoring.score import CLUSTER, Score, label_of, squares_of, summary_of
from neural_consensus.traffic import protocol_bytes_per_s


def of_classifier(run: Path, detector: str) -> Iterator[Score]:
    # These load pandas, which takes as long as the short run of a classical detector.
    from neural_consensus.compare.scoring import classes, incidents
    from neural_consensus.compare.scoring.truth import Truth, verdicts_of

    label = label_of(detector)
    if verdicts := verdicts_of(run):
        truth = Truth(run)
        yield classes.wrong_reports(detector, "healthy_wrong_reports", truth, truth.at_ticks(verdicts[label]))
        yield from incidents.of_healthy_run(detector, truth, run, label)


def scores_of(run: Path, detector: str) -> Iterator[Score]:
    summary = summary_of(run)
    totals = summary["detectors"][label_of(detector)]
    hours = totals["pair_hours"]
    starts = [float(row["start_s"]) for row in read_rows(run / "mistakes.csv")]
    yield Score(detector, "false_positives", len(starts), hours, squares_of(starts))
    yield Score(detector, "p_a", (totals["p_a"] or 0) * hours, hours)
    deadlines = totals.get("deadlines_by", {})
    yield Score(detector, "by_forecast", deadlines.get("forecast", 0), sum(deadlines.values()))
    yield Score(detector, "bytes_per_s", totals["bytes_per_s"])
    if of_protocol := protocol_bytes_per_s(summary):
        yield Score(detector, "protocol_bytes_per_s", of_protocol)
    observers = Counter(row["target"] for row in read_rows(run / "qos.csv"))
    yield Score(CLUSTER, "observers", min(observers.values(), default=1))
    if (run / "verdicts.csv").exists():
        yield from of_classifier(run, detector)
