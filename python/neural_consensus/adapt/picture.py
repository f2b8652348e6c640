# SPDX-License-Identifier: MIT
"""Draws each part before and after adapting."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, classes_in, curve_of, mean_f1, pooled
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.plot_style import COLOURS, plt, save

COLOUR = {BEFORE: COLOURS[7], AFTER: COLOURS[4]}


def draw_forecast(axes: Any, figures: pd.DataFrame, target: float) -> None:
    for model, colour in {**COLOUR, TIMEOUT: COLOURS[1]}.items():
        curve = curve_of(figures[model])
        axes.plot(curve.index.to_numpy(), curve.to_numpy(), color=colour, label=model, linewidth=2)
    axes.axvline(target, color=COLOURS[0], linestyle=":", label="target")
    axes.set_xscale("symlog", linthresh=1)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlabel="false positives per pair-hour", ylabel="a lone observer's detection time, s",
             xlim=(0, 30 * target), ylim=(0, None))


def draw_classifier(axes: Any, figures: pd.DataFrame) -> None:
    names = classes_in(figures)
    places = np.arange(len(names) + 1)
    for shift, (model, colour) in zip((-0.2, 0.2), COLOUR.items()):
        values = [*(figures[model][f"f1_{name}"] for name in names), mean_f1(figures)[model]]
        axes.bar(places + shift, values, 0.4, color=colour, label=model)
    axes.set_xticks(places, [*names, "mean"], rotation=30, ha="right")
    axes.set(ylabel="F1", ylim=(0, 1))


def draw(outcomes: Sequence[Outcome], target: float, path: Path) -> None:
    """Each outcome has scores."""
    figure, panels = plt.subplots(1, len(outcomes), figsize=(4.8 * len(outcomes), 3.5), squeeze=False)
    for axes, outcome in zip(panels[0], outcomes):
        if outcome.part == CLASSIFIER:
            draw_classifier(axes, pooled(outcome.scores))
        else:
            draw_forecast(axes, pooled(outcome.scores), target)
        result = "adapted" if outcome.is_adapted else "attempt not kept"
        axes.set_title(f"{outcome.part}: {result}", pad=24)
        axes.legend(loc="lower center", bbox_to_anchor=(0.5, 0.98), ncol=4, columnspacing=1)
    figure.tight_layout()
    save(figure, path)
