# SPDX-License-Identifier: MIT
"""Scores the run that tunes, by a replay of its heartbeats to all settings."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from neural_consensus.compare.scoring import replay
from neural_consensus.compare.scoring.score import Score, label_of, summary_of
from neural_consensus.compare.settings import SettingList


def scores_of(run: Path, detector: str, timeout_s: float, lists: list[dict[str, Any]]) -> Iterator[Score]:
    """`lists` has the fields of each SettingList."""
    hours = summary_of(run)["detectors"][label_of(detector)]["pair_hours"]
    return replay.scores_of(replay.recording_of(run), hours, timeout_s,
                            [SettingList(**fields) for fields in lists])
