# SPDX-License-Identifier: MIT
"""Draws what a classifier has gained in diagnoses, beside what that costs in incidents and in time."""

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from neural_consensus.adapt.parts import Trial
from neural_consensus.adapt.report import groups_of
from neural_consensus.compare.figures import Kind, estimate_of
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DELAY, FALSE_WHEN_HEALTHY, NOISE
from neural_consensus.intervals import wilson
from neural_consensus.texts import minutes_text

INCIDENTS = {"false": FALSE_WHEN_HEALTHY, "needless: false, or\nof natural slowness": NOISE,
             "all, also of\nreal outages": ALL_INCIDENTS}


class Bar(NamedTuple):
    value: float
    low: float
    high: float
    text: str


Bars = Mapping[str, Mapping[str, Bar]]  # by the title of a row, and by model


def bar_of_share(right: int, faults: int) -> Bar:
    low, high = wilson(right, faults)
    return Bar(100 * right / faults, 100 * low, 100 * high, f"{right} of {faults}")


def bars_of_diagnoses(scores: pd.DataFrame, models: list[str]) -> Bars:
    return {title: {model: bar_of_share(row[model], row.faults) for model in models}
            for title, row in groups_of(scores).iterrows()}


def bar_of(scores: pd.DataFrame, model: str, figure: str, kind: Kind) -> Bar:
    own = scores[(scores.figure == figure) & (scores.detector == model)]
    if not own.whole.any():
        return Bar(0, np.nan, np.nan, "-")
    value, low, high = estimate_of(own, kind)[:3]
    return Bar(value, low, high, f"{value:.1f}" if kind is Kind.TIME else f"{value:.0f}")


def draw_rows(axes: Any, bars: Bars, title: str, names: Mapping[str, str],
              colours: Mapping[str, str]) -> None:
    """The numbers stand in a column behind the bars."""
    for place, row in enumerate(bars.values()):
        for shift, (model, bar) in zip((-0.2, 0.2), row.items()):
            axes.barh(place + shift, bar.value, 0.38, color=colours[model],
                      label=None if place else names[model])
            axes.plot([bar.low, bar.high], [place + shift] * 2, color="black", linewidth=0.6, alpha=0.6)
            axes.text(1.02, place + shift, bar.text, transform=axes.get_yaxis_transform(), va="center",
                      fontsize=8, color="black" if shift > 0 else "dimgrey")
    axes.set_yticks(range(len(bars)), list(bars))
    axes.set_title(title, loc="left")
    axes.set(xlim=(0, None), ylim=(len(bars) - 0.5, -0.5))


def draw(figure: Any, trial: Trial, names: Mapping[str, str], colours: Mapping[str, str]) -> None:
    scores, models = trial.scores, list(colours)
    panels = figure.subplot_mosaic([["diagnoses", "incidents"], ["diagnoses", "delay"]],
                                   gridspec_kw={"width_ratios": [1.5, 1], "height_ratios": [3, 1]})
    draw_rows(panels["diagnoses"], bars_of_diagnoses(scores, models), "Random faults diagnosed correctly, %",
              names, colours)
    panels["diagnoses"].set_xlim(0, 100)
    incidents = {title: {model: bar_of(scores, model, name, Kind.RATE) for model in models}
                 for title, name in INCIDENTS.items()}
    hours = scores.whole[(scores.figure == NOISE) & (scores.detector == models[0])].sum()
    title = f"Incidents an hour, in {minutes_text(round(60 * hours), 'healthy ')}"
    draw_rows(panels["incidents"], incidents, title, names, colours)
    panels["incidents"].legend(loc="upper right")
    delay = {"any cause": {model: bar_of(scores, model, DELAY, Kind.TIME) for model in models}}
    draw_rows(panels["delay"], delay, "Seconds until slowness is diagnosed", names, colours)
