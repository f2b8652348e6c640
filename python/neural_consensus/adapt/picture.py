# SPDX-License-Identifier: MIT
"""Draws each part before and after adapting."""

import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, curve_of, pooled
from neural_consensus.adapt.report import Row, is_replayed, rows_of
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.plot_style import COLOURS, plt, save

COLOUR = {BEFORE: COLOURS[7], AFTER: COLOURS[4]}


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


def draw_bars(axes: Any, row: Row, figures: pd.DataFrame, names: dict[str, str]) -> None:
    values = row.measure(figures)[list(COLOUR)]
    heights = row.scale * values.fillna(0).to_numpy()
    bars = axes.bar([names[model] for model in COLOUR], heights, 0.7, color=list(COLOUR.values()))
    axes.bar_label(bars, [row.cell(value) for value in values], padding=2)
    axes.set_xlabel(textwrap.fill(row.title, 24, break_on_hyphens=False))
    axes.set(yticks=[], ylim=(0, 1.15 * heights.max() or 1))
    axes.spines["left"].set_visible(False)


def draw_part(figure: Any, outcome: Outcome, target: float) -> None:
    scores = outcome.trials[-1].scores
    figure.suptitle(f"{outcome.part}: {'adapted' if outcome.is_adapted else 'attempt not kept'}")
    names = {BEFORE: BEFORE, AFTER: AFTER if outcome.is_adapted else "rejected"}
    if is_replayed(scores):
        draw_curves(figure.subplots(), pooled(scores), target, names)
        return
    rows = [row for row in rows_of(outcome.part, scores, target) if not row.is_detail]
    for axes, row in zip(figure.subplots(1, len(rows)), rows):
        draw_bars(axes, row, pooled(scores), names)


def draw(outcomes: Sequence[Outcome], target: float, path: Path) -> None:
    """Each outcome has trials."""
    figure = plt.figure(figsize=(4.8 * len(outcomes), 3), constrained_layout=True)
    for own, outcome in zip(figure.subfigures(1, len(outcomes), squeeze=False, wspace=0.1)[0], outcomes):
        draw_part(own, outcome, target)
    save(figure, path)
