# SPDX-License-Identifier: MIT
"""Trains one part after the other, judges it on held-out data, and tests it on further data."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.decisions import Decision, contradiction
from neural_consensus.adapt.parts import Part, Trial
from neural_consensus.adapt.workshop import TEST, Workshop


@dataclass(frozen=True)
class Outcome:
    part: str
    is_adapted: bool
    reason: str
    trials: Sequence[Trial] = ()  # the last one is drawn
    scores: pd.DataFrame | None = None  # of the original, and of the model that the user gets
    deciding: Trial | None = None  # whose figures the reason gives


def rejection(part: Part, decision: Decision, trials: Sequence[Trial] = ()) -> Outcome:
    """The decision is that of the last trial, if there is one."""
    advice = f". To decide, it takes about {part.more_data(decision.more_data)}" if decision.more_data else ""
    return Outcome(part.name, False, decision.reason + advice, trials,
                   deciding=trials[-1] if trials else None)


def adapt_part(part: Part) -> tuple[Path, Outcome]:
    """A gain on the first held-out data has to stand a test on further data."""
    original = part.workshop.original
    (model,) = part.train(original)
    first = part.judge(part.first_stage, model)
    trials = [first]
    if not first.decision.is_adapted:
        return original, rejection(part, first.decision, trials)
    if first.stage is not TEST:
        trials.append(part.judge(TEST, model))
        if objection := contradiction(first.decision, trials[-1].decision):
            return original, Outcome(part.name, False, objection, trials, deciding=trials[-1])
    return model, Outcome(part.name, True, first.decision.reason, trials, deciding=first)


def adapt(workshop: Workshop, parts: Sequence[Part]) -> tuple[Path, list[Outcome]]:
    """Each part starts from the model so far. The forecast comes first, since it changes the incidents,
    whereas the classifier changes no suspicion."""
    model, outcomes = workshop.original, []
    for part in parts:
        start = model
        model, outcome = adapt_part(replace(part, workshop=replace(workshop, original=start)))
        stage, scores = outcome.trials[-1].stage, outcome.trials[-1].scores
        final = scores[scores.detector == (AFTER if outcome.is_adapted else BEFORE)].assign(detector=AFTER)
        if start != workshop.original:
            scores = part.scores(stage, {BEFORE: workshop.original})
        outcomes.append(replace(outcome, scores=pd.concat([scores[scores.detector == BEFORE], final])))
    return model, outcomes
