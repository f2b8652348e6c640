# SPDX-License-Identifier: MIT
"""Scores the run that tunes: describes its cluster, and replays its heartbeats to all settings."""

from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.scoring import replay
from neural_consensus.compare.scoring.score import CLUSTER, Score, label_of, summary_of


def scores_of(run: Path, detector: str, timeout_s: float) -> Iterator[Score]:
    recording = replay.recording_of(run)
    for name, value in vars(recording.cluster).items():
        yield Score(CLUSTER, name, value)
    hours = summary_of(run)["detectors"][label_of(detector)]["pair_hours"]
    yield from replay.scores_of(recording, hours, timeout_s)
