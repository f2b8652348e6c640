# SPDX-License-Identifier: MIT
"""What the studies that are presets of `adapt` share."""

from collections.abc import Sequence
from pathlib import Path

from neural_consensus.adapt import options
from neural_consensus.adapt.parts import Classifier


def classifier_of(words: Sequence[str], folder: Path, cores: int) -> Classifier:
    """`words` are options of adapt."""
    given = options.parse([*words, f"--jobs={cores}", f"--work={folder}", "--out=unused.ncm"])
    _, (_, part) = options.plan_of(given)
    if not isinstance(part, Classifier):
        raise ValueError(f"{folder.name}: adapt cannot train a classifier with {' '.join(words)}")
    return part
