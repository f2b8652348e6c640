# SPDX-License-Identifier: MIT
"""Scores classifiers of several origins on the test runs of the tool adapt."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from neural_consensus.adapt import options
from neural_consensus.adapt.parts import Classifier
from neural_consensus.adapt.workshop import TEST
from neural_consensus.compare.figures import FIGURES, estimate_of
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DIAGNOSED, FALSE_WHEN_HEALTHY

ORIGINAL, SHIPPED = "trained without pauses", "shipped"
LONGER = "from scratch, trained longer"


class Origin(NamedTuple):
    model: str
    minutes: float = 0
    kept: str = ""  # whether adapt keeps an adapted model, or why not


class Point(NamedTuple):
    recording: str  # or a simulated deployment
    model: str
    minutes: float
    kept: str
    figure: str
    value: float
    low: float
    high: float
    out_of: float  # hours or faults
    training: int  # from 1


def classifier_of(words: Sequence[str], folder: Path, cores: int) -> Classifier:
    """`words` are options of adapt."""
    given = options.parse([*words, f"--jobs={cores}", f"--work={folder}", "--out=unused.ncm"])
    _, (_, part) = options.plan_of(given)
    if not isinstance(part, Classifier):
        raise ValueError(f"{folder.name}: adapt cannot train a classifier with {' '.join(words)}")
    return part


def points_of(deployment: str, part: Classifier, models: Mapping[Origin, Sequence[Path]]) -> Iterator[Point]:
    """Each origin has a file for each of its trainings."""
    scores = part.scores(TEST, {str(file): file for files in models.values() for file in files})
    for origin, files in models.items():
        for training, file in enumerate(files, 1):
            for figure in (FALSE_WHEN_HEALTHY, ALL_INCIDENTS, DIAGNOSED):
                own = scores[(scores.detector == str(file)) & (scores.figure == figure)]
                estimate = estimate_of(own, FIGURES["classes"][figure])
                yield Point(deployment, *origin, figure, *estimate[:4], training)
