# SPDX-License-Identifier: MIT
"""Draws the learning curves, and the matrix of sources and targets."""

import itertools
import math
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.compare.report.words import lines_of
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DIAGNOSED
from neural_consensus.compare.scoring.suspicions import DETECTION
from neural_consensus.plot_style import COLOURS, plain, plt, save
from neural_consensus.transfer.answer import interval_of, on_seeds, text_of
from neural_consensus.transfer.experiment import PRETRAINED, SCRATCH
from neural_consensus.transfer.figures import OF_TIMEOUT, Result

TITLES = {DIAGNOSED: "faults diagnosed, %", ALL_INCIDENTS: "incidents in a healthy hour",
          DETECTION: "detection time, s"}
SCALES = {DIAGNOSED: 100}
FIXED_STYLES = {PRETRAINED: (COLOURS[4], "o"), SCRATCH: (COLOURS[0], "x")}
OTHER_COLOURS = [COLOURS[place] for place in (1, 3, 5, 6, 2, 7)]
MOST_COLUMNS = 3  # of targets
SPREAD = 0.4  # over which the sources stand side by side, as a share of the step between two sizes


def name_of(result: Result, name: str, width: int = 40) -> str:
    return "\n".join(map(plain, lines_of(result.experiment.short_names[name], width)))


def styles_of(result: Result) -> dict[str, tuple[str, str]]:
    """Markers tell the sources apart in grey, too."""
    others = zip(itertools.cycle(OTHER_COLOURS), itertools.cycle("s^DvP<>"))
    sources = (*result.experiment.sources, SCRATCH)
    return {source: FIXED_STYLES.get(source) or next(others) for source in sources}


def draw_curves(axes: Any, result: Result, target: str, figure: str) -> None:
    sizes, styles, scale = [0, *result.experiment.minutes], styles_of(result), SCALES.get(figure, 1)
    shifts = SPREAD * (np.arange(len(styles)) - (len(styles) - 1) / 2) / len(styles)
    for shift, (source, (colour, marker)) in zip(shifts, styles.items()):
        points = {place + shift: value for place, minutes in enumerate(sizes)
                  if (value := result.get(source, target, minutes, figure))}
        values, lows, highs = scale * np.array(list(points.values())).T
        label = "from scratch" if source == SCRATCH else name_of(result, source)
        axes.vlines(list(points), lows, highs, color=colour, linewidth=0.8, alpha=0.7)
        axes.plot(list(points), values, color=colour, marker=marker, markersize=4.5, linewidth=1.3,
                  label=label, linestyle="--" if source == SCRATCH else "-", clip_on=False)
    axes.axhline(scale * result.at(PRETRAINED, target, 0, figure).value, color=COLOURS[4], linewidth=0.8,
                 linestyle=":", label="pretrained, unchanged", zorder=0)
    if figure == DETECTION:
        axes.axhline(result.at(PRETRAINED, target, 0, OF_TIMEOUT).value, color=COLOURS[7], linewidth=1,
                     linestyle="-.", label="best timeout", zorder=0)
    axes.set_xticks(range(len(sizes)), [f"{minutes:g}" for minutes in sizes])
    axes.set_xlim(-SPREAD, len(sizes) - 1 + SPREAD)


def scale_axis(axes: Any, figure: str) -> None:
    """A model on a foreign network may open a hundred times the incidents of another."""
    if figure == ALL_INCIDENTS:
        axes.set_yscale("symlog", linthresh=10, linscale=0.6)
        axes.yaxis.set_major_formatter("{x:g}")
        axes.set_ylim(0, max(1.3 * axes.dataLim.y1, 10))
    elif figure == DETECTION:
        axes.set_ylim(0, None)


def draw_curve(result: Result, path: Path, also: str) -> None:
    targets = list(result.experiment.targets)
    figures = [DIAGNOSED, ALL_INCIDENTS] if result.is_of_classifier else [DETECTION]
    columns = min(len(targets), MOST_COLUMNS)
    bands = math.ceil(len(targets) / columns)
    heights = [2.5, 1.7][:len(figures)] * bands
    drawing, panels = plt.subplots(len(heights), columns, figsize=(1.4 + 2.9 * columns, 0.4 + sum(heights)),
                                   squeeze=False, sharey="row" if result.is_of_classifier else "none",
                                   gridspec_kw={"height_ratios": heights})
    stacks = [stack for band in np.split(panels, bands) for stack in band.T]
    for stack, target in zip(stacks, targets):
        for axes, figure in zip(stack, figures):
            draw_curves(axes, result, target, figure)
        stack[0].set_title(f"on {name_of(result, target, 30)}")
        stack[-1].set_xlabel(f"{'labelled ' * result.is_of_classifier}minutes of the target")
    for stack in stacks[len(targets):]:
        for axes in stack:
            axes.set_visible(False)
    for row, figure in zip(panels, itertools.cycle(figures)):
        row[0].set_ylabel(TITLES[figure])
        for axes in row[:1] if result.is_of_classifier else row:
            scale_axis(axes, figure)
    drawing.tight_layout()
    drawing.legend(*panels[0, 0].get_legend_handles_labels(), loc="lower center", bbox_to_anchor=(0.5, 0.99),
                   ncol=2 * columns)
    equal = "" if result.is_of_classifier else "All have equal false positives. "
    save(drawing, path, f"At 0 minutes, a source is unchanged. {equal}{on_seeds(result)}", also)


def draw_cells(axes: Any, result: Result, sources: list[str], minutes: float,
               limits: tuple[float, float]) -> None:
    """Darker is better."""
    targets = list(result.experiment.targets)
    colours = plt.get_cmap("Blues")
    for (row, source), (column, target) in itertools.product(enumerate(sources), enumerate(targets)):
        if not (value := result.get(source, target, minutes)):
            axes.text(column, row, "-", ha="center", va="center")
            continue
        share = (value.value - limits[0]) / (limits[1] - limits[0] or 1)
        depth = 0.08 + 0.8 * (share if result.is_of_classifier else 1 - share)
        corner = (column - 0.5, row - 0.5)
        axes.add_patch(plt.Rectangle(corner, 1, 1, facecolor=colours(depth), edgecolor="white"))
        details = [interval_of(result, value)]
        if result.is_of_classifier:
            details.append(f"{result.at(source, target, minutes, ALL_INCIDENTS).value:.0f} incidents/h")
        style = {"ha": "center", "color": "white" if depth > 0.6 else "black"}
        axes.text(column, row - 0.08, text_of(result, value.value), va="bottom", fontsize=11, **style)
        axes.text(column, row - 0.02, "\n".join(filter(None, details)), va="top", fontsize=7, **style)
    axes.set_xticks(range(len(targets)), [name_of(result, target, 12) for target in targets])
    axes.set_yticks(range(len(sources)), [name_of(result, source, 20) for source in sources])
    axes.set(xlim=(-0.5, len(targets) - 0.5), ylim=(len(sources) - 0.5, -0.5), xlabel="target",
             title=f"after {minutes:g} min" if minutes else "unchanged")
    axes.tick_params(length=0)
    axes.spines[:].set_visible(False)


def draw_matrix(result: Result, path: Path, also: str) -> None:
    experiment = result.experiment
    sources, sizes = [*experiment.sources, SCRATCH], (0, experiment.minutes[0])
    shown = [value.value for key, value in result.values.items()
             if key.figure == result.main_figure and key.minutes in sizes]
    inches = (1.7 + 2.1 * len(experiment.targets), 1.1 + 0.65 * len(sources))
    drawing, panels = plt.subplots(1, 2, figsize=inches, sharey=True)
    for axes, minutes in zip(panels, sizes):
        draw_cells(axes, result, sources, minutes, (min(shown), max(shown)))
    panels[0].set_ylabel("source")
    equal = "" if result.is_of_classifier else ", at equal false positives"
    drawing.suptitle(TITLES[result.main_figure].capitalize() + equal)
    drawing.tight_layout()
    incidents = " Incidents are those of a healthy cluster." * result.is_of_classifier
    save(drawing, path, f"Darker is better.{incidents} {on_seeds(result)}", also)
