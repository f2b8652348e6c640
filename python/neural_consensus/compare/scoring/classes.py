# SPDX-License-Identifier: MIT
"""Scores the classes that a detector reports, for each observer and moment."""

from collections.abc import Iterator

import numpy as np

from neural_consensus.compare.scoring.score import Score, squares_of
from neural_consensus.compare.scoring.truth import CLASSES, HEALTHY, Truth


def f1_scores(detector: str, truth: Truth, reported: np.ndarray) -> Iterator[Score]:
    for number, name in enumerate(CLASSES):
        is_true = truth.labels[truth.is_scored] == number
        is_reported = reported[truth.is_scored] == number
        hits = (is_true & is_reported).sum()
        yield Score(detector, f"f1_{name}", 2 * hits, is_true.sum() + is_reported.sum())
        yield Score(detector, f"moments_{name}", is_true.sum())


def wrong_reports(detector: str, figure: str, truth: Truth, reported: np.ndarray) -> Score:
    """Reports that begin about a calm peer, for each hour in which all peers of an observer are calm."""
    is_faulty = reported > HEALTHY
    begins = np.diff(is_faulty.astype(int), axis=0, prepend=0) > 0
    ticks, _ = np.nonzero(begins & truth.is_calm)
    peers_of_an_observer = len(truth.pairs) / len(truth.pairs.unique("observer"))
    hours = truth.is_calm.sum() * truth.tick_hours / peers_of_an_observer
    return Score(detector, figure, len(ticks), hours, squares_of(truth.times[ticks]))


def scores_of(detector: str, truth: Truth, reported: np.ndarray) -> Iterator[Score]:
    yield from f1_scores(detector, truth, reported)
    yield wrong_reports(detector, "wrong_reports", truth, reported)
