# SPDX-License-Identifier: MIT
"""Table and picture of baseless incidents and faults named, by the minutes of training data."""

from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.compare.figures import Estimate
from neural_consensus.compare.report.words import cell
from neural_consensus.plot_style import COLOURS, plain, plt, save

ORIGINAL, SHIPPED = "trained without pauses", "shipped"
TITLES = {"healthy_baseless": "baseless incidents in a healthy hour", "faults_named": "share of faults named"}
NOTE = ("All models watch the last quarter of each recording, and have the shipped forecast. The intervals "
        "of 95 % cover other faults, but not other hours of the hosts. Public logs show troubled JVMs, and "
        "none is known to be of a consensus server.")


class Point(NamedTuple):
    recording: str
    model: str
    minutes: float
    kept: str  # whether adapt keeps an adapted model, or why not
    figure: str
    value: float
    low: float
    high: float
    out_of: float  # hours or faults


def rows_of(table: pd.DataFrame) -> list[list[str]]:
    rows = [["recording", "model", "minutes", *TITLES.values(), "kept by `adapt`"]]
    for (recording, model, minutes), own in table.groupby(["recording", "model", "minutes"], sort=False):
        cells = [cell(Estimate(each.value, each.low, each.high, each.out_of)) for each in own.itertuples()]
        rows.append([recording, model, f"{minutes:g}", *cells, own.kept.iloc[0] or "-"])
    return rows


def draw_panel(axes: Any, points: pd.DataFrame) -> None:
    for model, colour, style in ((ORIGINAL, COLOURS[3], "--"), (SHIPPED, COLOURS[7], "-")):
        (point,) = points[points.model == model].itertuples()
        axes.axhline(point.value, color=colour, linestyle=style, linewidth=2, label=model)
        axes.axhspan(point.low, point.high, color=colour, alpha=0.1, linewidth=0)
    for model, colour, shift in ((ADAPTED, COLOURS[4], 0.97), (SCRATCH, COLOURS[1], 1.03)):
        own = points[points.model == model]
        minutes = own.minutes.to_numpy()
        axes.plot(shift * minutes, own.value.to_numpy(), "o-", color=colour, label=model)
        axes.vlines(shift * minutes, own.low, own.high, color=colour, linewidth=0.8)
    axes.set(xscale="log", xlim=(minutes.min() / 1.4, minutes.max() * 1.4))
    axes.set_xticks(minutes, [f"{each:g}" for each in minutes])
    axes.minorticks_off()


def draw(table: pd.DataFrame, path: Path) -> None:
    recordings = table.groupby("recording", sort=False)
    figure, panels = plt.subplots(2, len(recordings), figsize=(1 + 3 * len(recordings), 6), squeeze=False,
                                  sharey="row")
    panels[0, 0].set_yscale("symlog", linthresh=10)
    panels[0, 0].yaxis.set_major_formatter("{x:g}")
    for column, (recording, own) in zip(panels.T, recordings):
        for axes, name in zip(column, TITLES):
            draw_panel(axes, own[own.figure == name])
        column[0].set_title(plain(recording))
        column[1].set_xlabel("simulated minutes of training data")
    panels[0, 0].set(ylabel=TITLES["healthy_baseless"], ylim=(-1, 1.5 * table.high.max()))
    panels[1, 0].set(ylabel=TITLES["faults_named"], ylim=(-0.03, 1))
    figure.legend(*panels[0, 0].get_legend_handles_labels(), loc="lower center", ncol=2,
                  bbox_to_anchor=(0.5, 0.99))
    figure.tight_layout()
    save(figure, path)
