# SPDX-License-Identifier: MIT
"""Trains each part, chooses on held-out data which ones to keep, and tests the result on further data."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST, Part
from neural_consensus.adapt.recipes import ADAPTED
from neural_consensus.adapt.workshop import CHOICE, TEST, Workshop, adapt_detector


@dataclass(frozen=True)
class Outcome:
    part: str
    is_adapted: bool
    reason: str  # why it stays as it was, or why the test does not confirm its gain
    scores: pd.DataFrame | None = None  # of the test if it is adapted, otherwise of any rejected attempt


def outcome_of(part: Part, decision: Decision, scores: pd.DataFrame | None = None) -> Outcome:
    advice = f". To decide, it takes about {part.more_data(decision.more_data)}" if decision.more_data else ""
    if not decision.is_adapted:
        return Outcome(part.name, False, decision.reason + advice, scores)
    test = part.decide(scores)
    return Outcome(part.name, True, "" if test.is_adapted else test.reason, scores)


def joined(workshop: Workshop, kept: dict[str, Path]) -> Path:
    """The model with all parts that are kept."""
    if len(kept) < 2:
        return next(iter(kept.values()), workshop.original)
    model = workshop.runner.folder / "both.ncm"
    adapt_detector(f"--model={kept[CLASSIFIER]}", f"--forecast={kept[FORECAST]}", f"--out={model}")
    return model


def adapt(workshop: Workshop, parts: Sequence[Part]) -> tuple[Path, list[Outcome]]:
    kept: dict[str, Path] = {}
    choices = []
    for part in parts:
        (attempt,) = part.train(ADAPTED)
        scores = part.scores(CHOICE, {BEFORE: workshop.original, AFTER: attempt})
        decision = part.decide(scores)
        choices.append((part, decision, scores))
        if decision.is_adapted:
            kept[part.name] = attempt
    model = joined(workshop, kept)
    tested = {BEFORE: workshop.original, AFTER: model}
    return model, [outcome_of(part, decision, part.scores(TEST, tested) if decision.is_adapted else scores)
                   for part, decision, scores in choices]
