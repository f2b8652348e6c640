# SPDX-License-Identifier: MIT
"""Draws each part before and after adapting."""

import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, SingleFigure, curve_of, pooled
from neural_consensus.adapt.report import REJECTED, Row, is_replayed, probes_of, rows_of
from neural_consensus.compare.figures import FIGURES, OF_WHOLE_CLUSTER, estimate_of
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.plot_style import COLOURS, plt, save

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


def draw_probe(axes: Any, probe: pd.DataFrame, names: dict[str, str]) -> None:
    places = np.arange(len(probe))
    for shift, (model, colour) in zip((-0.2, 0.2), COLOUR.items()):
        shares = (probe[model] / probe.faults).to_numpy()
        axes.barh(places + shift, 100 * shares, 0.4, color=colour, label=names[model])
    axes.set_yticks(places, [f"{kind} ({faults})" for kind, faults in probe.faults.items()], fontsize=8)
    axes.set(xlabel="diagnosed correctly\nin the probe, %", xlim=(0, 100), ylim=(len(probe) - 0.4, -0.6))
    axes.legend(loc="lower center", bbox_to_anchor=(0.5, 0.98), ncol=2, fontsize=8)


def draw_part(figure: Any, outcome: Outcome, target: float) -> None:
    scores, probe = outcome.trials[-1].scores, probes_of(outcome)
    figure.suptitle(f"{outcome.part}: {'adapted' if outcome.is_adapted else 'attempt not kept'}")
    names = {BEFORE: BEFORE, AFTER: AFTER if outcome.is_adapted else REJECTED}
    if is_replayed(scores):
        draw_curves(figure.subplots(), pooled(scores), target, names)
        return
    rows = [row for row in rows_of(outcome.part, scores, target) if not row.is_detail]
    widths = [1.0] * len(rows) + [1.3] * (not probe.empty)
    panels = figure.subplots(1, len(widths), gridspec_kw={"width_ratios": widths})
    for axes, row in zip(panels, rows):
        draw_bars(axes, row, scores, names)
    if not probe.empty:
        draw_probe(panels[-1], probe, names)


def draw(outcomes: Sequence[Outcome], target: float, subject: str, path: Path, also: str = "png") -> None:
    """Each outcome has trials. The subject names the model and the networks."""
    widths = [4.8 if probes_of(outcome).empty else 8.8 for outcome in outcomes]
    figure = plt.figure(figsize=(sum(widths), 3.4), constrained_layout=True)
    parts = figure.subfigures(1, len(outcomes), squeeze=False, wspace=0.1, width_ratios=widths)[0]
    for own, outcome in zip(parts, outcomes):
        draw_part(own, outcome, target)
    has_bars = not all(is_replayed(outcome.trials[-1].scores) for outcome in outcomes)
    has_probe = not all(probes_of(outcome).empty for outcome in outcomes)
    note = (f"{subject}. " + "Held-out runs, with intervals of 95 %. " * has_bars
            + "The probe also has the runs that chose the model. Brackets count its faults." * has_probe)
    save(figure, path, note, also)
