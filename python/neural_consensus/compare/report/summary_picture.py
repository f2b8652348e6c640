# SPDX-License-Identifier: MIT
"""The answer at a glance: at most three panels, with a row for each case."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.compare.baselines import BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.engine import OPERATOR, RAFT
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import drawing
from neural_consensus.compare.report.words import short_names
from neural_consensus.compare.scoring.score import ORACLE
from neural_consensus.plot_style import plt, save

MOST_PANELS = 3


@dataclass(frozen=True)
class Panel:
    figure: str
    title: str
    unit: str
    scale: str  # log for times, symlog for rates, linear for shares
    baselines: tuple[str, ...]


TUNED = (BEST_TIMEOUT, BEST_SINGLE)
# The first ones that were measured are drawn.
PANELS = [
    Panel("detection_s", "Time to detect a crash", "seconds; left is better", "log", TUNED),
    Panel("mean_f1", "Classifying the failure", "macro-F1; right is better", "linear",
          (BEST_TIMEOUT, ORACLE)),
    Panel("crash_wait_s", "Clients' wait after a crash", "seconds; left is better", "log", (*TUNED, RAFT)),
    Panel("false_positives", "False positives", "per pair-hour; left is better", "symlog", TUNED),
    Panel("warned", "Crashes warned of", "share; right is better", "linear", (OPERATOR, ORACLE)),
    Panel("precision", "True warnings", "share; right is better", "linear", (OPERATOR, ORACLE)),
    Panel("false_warnings", "False warnings", "per server-hour; left is better", "symlog", (OPERATOR,)),
    Panel("faults_named", "Faults diagnosed correctly", "share; right is better", "linear", (ORACLE,)),
    Panel("healthy_baseless", "False incidents", "per healthy hour; left is better", "symlog", ()),
    Panel("wrong_reports", "Wrong reports", "per observer-hour; left is better", "symlog", ()),
    Panel("healthy_wrong_reports", "Wrong reports without faults", "per observer-hour", "symlog", ()),
    Panel("memory_wait_s", "Wait when out of memory", "seconds; left is better", "log", (*TUNED, RAFT)),
    Panel("left_in_time", "Leaders that left in time", "share; right is better", "linear", (BEST_TIMEOUT,)),
]


def draw_panel(axes: Any, panel: Panel, figures: Figures, looks: dict[str, drawing.Look]) -> None:
    """Each detector has its own height within the row of a case, so that equal values hide nothing."""
    values = []
    for (detector, look), lift in zip(looks.items(), np.linspace(-0.27, 0.27, len(looks))):
        for case, estimate in figures.by_case(detector, panel.figure).items():
            axes.errorbar(estimate.value, figures.cases.index(case) + lift, xerr=drawing.error_bar(estimate),
                          markersize=6, **drawing.style_of(look, estimate))
            values.append(estimate.value)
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
        axes.set_xlim(-0.03, 1.03)
    axes.set_title(panel.title, weight="bold")
    axes.set_xlabel(panel.unit)
    axes.grid(axis="x", color="#dddddd", linewidth=0.6)
    axes.tick_params(axis="y", length=0, labelsize=10)


def draw(figures: Figures, own: list[str], path: Path, note: str) -> None:
    """`own` names the detectors under test."""
    untuned = {row.detector: drawing.UNTUNED for row in figures.rows if row.detector.startswith("timeout ")}
    looks = drawing.looks_of(own) | untuned
    panels = [panel for panel in PANELS if figures.detectors_with(panel.figure)][:MOST_PANELS]
    labels = [drawing.label_of(name) for name in short_names(figures.cases).values()]
    picture, (row,) = plt.subplots(1, max(len(panels), 1), figsize=(8.6, 1.2 + 0.46 * len(figures.cases)),
                                   squeeze=False, sharey=True)
    drawn = []
    for axes, panel in zip(row, panels):
        wanted = (*own, *panel.baselines, *(untuned if BEST_SINGLE in panel.baselines else ()))
        shown = [name for name in figures.detectors_with(panel.figure) if name in wanted]
        draw_panel(axes, panel, figures, {name: looks[name] for name in shown})
        drawn += shown
    row[0].set_yticks(range(len(labels)), labels)
    row[0].set_ylim(max(len(labels), 1) - 0.5, -0.5)
    picture.tight_layout()
    drawing.add_legend(picture, looks, drawn, columns=6 if len(set(drawn)) <= 6 else 4)
    has_bounds = any(each.estimate.bound for each in figures.rows)
    save(picture, path, note + (drawing.BOUNDS if has_bounds else ""))
