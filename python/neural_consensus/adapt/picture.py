# SPDX-License-Identifier: MIT
"""Draws each part before and after adapting."""

import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from neural_consensus.adapt import classifier_picture
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, SingleFigure, curve_of, pooled
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.adapt.report import REJECTED, Row, is_replayed, rows_of
from neural_consensus.compare.figures import FIGURES, OF_WHOLE_CLUSTER, estimate_of
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.plot_style import COLOURS, plain, plt, save

COLOUR = {BEFORE: COLOURS[7], AFTER: COLOURS[4]}
KINDS = {name: kind for kinds in FIGURES.values() for name, kind in kinds.items()}


def draw_curves(axes: Any, figures: pd.DataFrame, target: float, names: dict[str, str]) -> None:
    for model, colour in {**COLOUR, TIMEOUT: COLOURS[1]}.items():
        curve = curve_of(figures[model])
        axes.plot(curve.index.to_numpy(), curve.to_numpy(), color=colour, label=names.get(model, model),
                  linewidth=2)
    axes.axvline(target, color=COLOURS[0], linestyle=":", label="target")
    axes.set_xscale("symlog", linthresh=1)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlabel="false positives per pair-hour", ylabel="a lone observer's detection time, s",
             xlim=(0, 30 * target), ylim=(0, None))
    axes.legend()


def draw_bars(axes: Any, row: Row, scores: pd.DataFrame, names: dict[str, str]) -> None:
    """The intervals are those that compare gives to the figure."""
    assert isinstance(row.measure, SingleFigure)
    name = row.measure.name
    observers = 0 if name in OF_WHOLE_CLUSTER else scores.observers.max()
    for model, colour in COLOUR.items():
        own = scores[(scores.figure == name) & (scores.detector == model)]
        value = low = high = np.nan
        if own.whole.any():
            value, low, high = estimate_of(own, KINDS[name], observers)[:3]
        label = f"{names[model]}\n{row.cell(value)}"
        axes.bar(label, row.scale * np.nan_to_num(value), 0.7, color=colour)
        if np.isfinite([low, high]).all():
            axes.plot([label, label], [row.scale * low, row.scale * high], color=COLOURS[0], linewidth=1,
                      marker="_", clip_on=False)
    axes.set(ylabel=textwrap.fill(row.title, 36, break_on_hyphens=False), ylim=(0, None))


def draw_part(figure: Any, outcome: Outcome, target: float) -> None:
    scores = outcome.trials[-1].scores
    verdict = f"{outcome.part} {'adapted' if outcome.is_adapted else 'not kept'}: {outcome.reason}"
    verdict = verdict.replace("p = ", "p\N{NO-BREAK SPACE}=\N{NO-BREAK SPACE}")
    figure.suptitle(textwrap.fill(plain(verdict), 100 if outcome.part == CLASSIFIER else 50))
    names = {BEFORE: BEFORE, AFTER: AFTER if outcome.is_adapted else REJECTED}
    if outcome.part == CLASSIFIER:
        classifier_picture.draw(figure, outcome.trials[-1], names, COLOUR)
    elif is_replayed(scores):
        draw_curves(figure.subplots(), pooled(scores), target, names)
    else:
        rows = list(rows_of(outcome.part, scores, target))
        for axes, row in zip(figure.subplots(1, len(rows)), rows):
            draw_bars(axes, row, scores, names)


def draw(outcomes: Sequence[Outcome], target: float, subject: str, path: Path, also: str = "png") -> None:
    """Each outcome has trials. The subject names the model and the networks."""
    has_classifier = any(outcome.part == CLASSIFIER for outcome in outcomes)
    heights = [4.6 if outcome.part == CLASSIFIER else 3.2 for outcome in outcomes]
    figure = plt.figure(figsize=(9.5 if has_classifier else 4.8, sum(heights)), constrained_layout=True)
    parts = figure.subfigures(len(outcomes), 1, squeeze=False, facecolor="none", height_ratios=heights)[:, 0]
    for own, outcome in zip(parts, outcomes):
        draw_part(own, outcome, target)
    figure.canvas.draw()  # settles the layout, below which the note stands
    has_bars = not all(is_replayed(outcome.trials[-1].scores) for outcome in outcomes)
    save(figure, path, f"{subject}. " + "Held-out runs, with intervals of 95 %." * has_bars, also)
