# SPDX-License-Identifier: MIT
"""The brief table as a picture: a panel for each of its columns, with a row for each case."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.compare.engine import alone_in
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import brief, drawing
from neural_consensus.compare.report.words import short_names
from neural_consensus.plot_style import plt, save

MOST_COLUMNS = 3


@dataclass(frozen=True)
class Panel:
    title: str
    unit: str
    scale: str  # log for times, symlog for rates, share, or linear
    factor: float = 1  # from the figure to the unit


PANELS = {
    "detection_s": Panel("Time to detect a crash", "seconds; left is better", "log"),
    "false_positives": Panel("False positives", "per pair-hour; left is better", "symlog"),
    "faults_named": Panel("Faults diagnosed correctly", "%; right is better", "share", 100),
    "healthy_baseless": Panel("False incidents, and all (×)", "per healthy hour; left is better", "symlog"),
    "crash_wait_s": Panel("Clients' wait after a crash", "seconds; left is better", "log"),
    "warned": Panel("Crashes warned of", "%; right is better", "share", 100),
    "precision": Panel("True warnings", "%; right is better", "share", 100),
    "bytes_per_s": Panel("Traffic of the detector", "kB/s from a server; left is better", "linear", 0.001),
    "healthy_wrong_reports": Panel("Wrong reports without faults", "per observer-hour", "symlog"),
}


def draw_panel(axes: Any, figure: str, figures: Figures, looks: dict[str, drawing.Look]) -> None:
    """Each detector has its own height within the row of a case, so that equal values hide nothing."""
    panel, values = PANELS[figure], []
    for (detector, look), lift in zip(looks.items(), np.linspace(-0.27, 0.27, len(looks))):
        for case, measured in figures.by_case(detector, figure).items():
            estimate, height = measured.times(panel.factor), figures.cases.index(case) + lift
            axes.errorbar(estimate.value, height, xerr=drawing.error_bar(estimate), markersize=6,
                          **drawing.style_of(look, estimate))
            values.append(estimate.value)
            if figure == "healthy_baseless" and (every := figures.get(case, detector, "healthy_incidents")):
                drawing.draw_all_incidents(axes, estimate, every, height, look)
                values.append(every.value)
    for row in range(0, len(figures.cases), 2):
        axes.axhspan(row - 0.5, row + 0.5, color="#f2f2f2", linewidth=0, zorder=0)
    if panel.scale == "log":
        axes.set_xscale("log")
        axes.set_xlim(max(min(values), 1e-4) / 2, max(*values, 1e-4) * 2)
        drawing.plain_ticks(axes.xaxis)
    elif panel.scale == "symlog":
        axes.set_xscale("symlog", linthresh=1)
        axes.set_xlim(-0.1, max(*values, 5) * 3)
        axes.xaxis.set_major_formatter("{x:g}")
    else:
        axes.set_xlim((-3, 103) if panel.scale == "share" else (0, 1.15 * max(*values, 1e-3)))
    axes.set_title(panel.title, weight="bold")
    axes.set_xlabel(panel.unit)
    axes.grid(axis="x", color="#dddddd", linewidth=0.6)
    axes.tick_params(axis="y", length=0, labelsize=10)


def draw(figures: Figures, own: list[str], path: Path, note: str, also: str = "png",
         columns: Sequence[str] = ()) -> None:
    """`own` names the detectors under test. `columns` replaces the figures of the brief table."""
    columns = [figure for figure in columns or brief.columns_of(figures) if figures.detectors_with(figure)]
    known = drawing.looks_of(own, alone_in(figures))
    looks = {name: known.get(name, drawing.UNTUNED) for name in brief.detectors_of(figures, own)}
    labels = [drawing.label_of(name) for name in short_names(figures.cases).values()]
    rows = max(math.ceil(len(columns) / MOST_COLUMNS), 1)
    picture, grid = plt.subplots(rows, max(math.ceil(len(columns) / rows), 1), squeeze=False, sharey=True,
                                 figsize=(8.6, rows * (1.2 + 0.46 * len(figures.cases))))
    for axes, figure in zip(grid.flat, columns):
        measured = figures.detectors_with(figure)
        draw_panel(axes, figure, figures, {name: look for name, look in looks.items() if name in measured})
    for axes in grid.flat[max(len(columns), 1):]:
        axes.remove()
    grid[0, 0].set_yticks(range(len(labels)), labels)
    grid[0, 0].set_ylim(max(len(labels), 1) - 0.5, -0.5)
    picture.tight_layout()
    drawn = [name for name in figures.detectors_with(*columns) if name in looks]
    drawing.add_legend(picture, looks, drawn, columns=6 if len(drawn) <= 6 else 4)
    has_bounds = any(each.estimate.bound for each in figures.rows)
    save(picture, path, note + (drawing.BOUNDS if has_bounds else ""), also)
