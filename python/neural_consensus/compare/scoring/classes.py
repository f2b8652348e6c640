# SPDX-License-Identifier: MIT
"""Scores the classes that a detector reports, for each observer and moment."""

from collections.abc import Iterator

import numpy as np

from neural_consensus.compare.scoring.score import Score, squares_of
from neural_consensus.compare.scoring.truth import CLASSES, HEALTHY, Truth


def f1_terms(matrix: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The F1 of each class as numerator and denominator, which add up over runs. The matrix counts moments
    by true and reported class, and may have further axes in front."""
    return 2 * np.diagonal(matrix, axis1=-2, axis2=-1), matrix.sum(axis=-1) + matrix.sum(axis=-2)


def f1_scores(detector: str, truth: Truth, reported: np.ndarray) -> Iterator[Score]:
    size = len(CLASSES) + 1  # the last place is for moments without a report
    cells = truth.labels[truth.is_scored].astype(int) % size * size + reported[truth.is_scored] % size
    matrix = np.bincount(cells, minlength=size * size).reshape(size, size)
    for name, part, whole, moments in zip(CLASSES, *f1_terms(matrix), matrix.sum(axis=1)):
        yield Score(detector, f"f1_{name}", part, whole)
        yield Score(detector, f"moments_{name}", moments)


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
