# SPDX-License-Identifier: MIT
"""Draws the learning curves, and the matrix of sources and targets."""

import itertools
import math
import textwrap
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DIAGNOSED
from neural_consensus.compare.scoring.suspicions import DETECTION
from neural_consensus.plot_style import COLOURS, plain, plt, save
from neural_consensus.transfer.answer import interval_of, mark_of, model_name, on_marks, on_seeds, text_of
from neural_consensus.transfer.experiment import PRETRAINED, SCRATCH, UNLABELLED
from neural_consensus.transfer.figures import OF_RULES, OF_TIMEOUT, Result

TITLES = {DIAGNOSED: "faults diagnosed, %", ALL_INCIDENTS: "incidents in a\nhealthy hour",
          DETECTION: "detection time, s"}
SCALES = {DIAGNOSED: 100}
FIXED_STYLES = {PRETRAINED: (COLOURS[4], "o"), UNLABELLED: (COLOURS[2], "."), SCRATCH: (COLOURS[0], "x")}
OTHER_COLOURS = [COLOURS[place] for place in (1, 3, 5, 6, 7)]
MOST_COLUMNS = 3  # of targets
SPREAD = 0.4  # over which the sources stand side by side, as a share of the step between two sizes


def name_of(result: Result, name: str, width: int = 40) -> str:
    return "\n".join(map(plain, textwrap.wrap(result.experiment.short_names[name], width)))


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
        label = model_name(result, source) if source in FIXED_STYLES else name_of(result, source)
        axes.plot([list(points)] * 2, [lows, highs], color=colour, linewidth=0.8, alpha=0.7)
        axes.plot(list(points), values, color=colour, marker=marker, markersize=4.5, linewidth=1.3,
                  label=label, linestyle="--" if source == SCRATCH else "-", clip_on=False)
        for place, minutes in enumerate(sizes):
            if place + shift in points and result.is_eager(source, target, minutes):
                axes.annotate(" *", (place + shift, points[place + shift].value), color=colour)
    axes.axhline(scale * result.at(PRETRAINED, target, 0, figure).value, color=COLOURS[4], linewidth=0.8,
                 linestyle=":", label="pretrained, unchanged", zorder=0)
    baseline = OF_RULES + figure if result.is_of_classifier else OF_TIMEOUT
    axes.axhline(scale * result.at(PRETRAINED, target, 0, baseline).value, color=COLOURS[7], linewidth=1,
                 linestyle="-.", label="alert rules" if result.is_of_classifier else "best timeout", zorder=0)
    axes.set_xticks(range(len(sizes)), [f"{minutes:g}" for minutes in sizes])
    axes.set_xlim(-SPREAD, len(sizes) - 1 + SPREAD)


def scale_axes(row: Any, figure: str) -> None:
    """One model may open a hundred times the incidents of another, or take ten times as long."""
    for axes in row:
        if figure == ALL_INCIDENTS:
            axes.set_yscale("symlog", linthresh=10, linscale=0.6)
            axes.yaxis.set_major_formatter("{x:g}")
            axes.set_ylim(0, max(10, *(1.3 * each.dataLim.y1 for each in row)))
        elif figure == DETECTION:
            axes.set_yscale("log")
            axes.yaxis.set_major_formatter("{x:g}")
            axes.yaxis.set_minor_formatter("{x:g}" if axes.dataLim.y1 < 10 * axes.dataLim.y0 else "")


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
        stack[-1].set_xlabel("minutes of the target")
    for stack in stacks[len(targets):]:
        for axes in stack:
            axes.set_visible(False)
    for row, figure in zip(panels, itertools.cycle(figures)):
        row[0].set_ylabel(TITLES[figure])
        scale_axes(row, figure)
    drawing.align_ylabels()
    drawing.tight_layout()
    lines, labels = panels[0, 0].get_legend_handles_labels()
    rows = math.ceil(len(labels) / (2 * columns))
    drawing.legend(lines, labels, loc="lower center", bbox_to_anchor=(0.5, 0.99),
                   ncol=math.ceil(len(labels) / rows))
    equal = "" if result.is_of_classifier else f"False positives are equal.{on_marks(result)} "
    save(drawing, path, f"At 0 minutes, a source is unchanged. {equal}{on_seeds(result)}", also)


def sizes_of_matrix(result: Result) -> tuple[float, float]:
    return 0, result.experiment.minutes[0]


def depth_of(result: Result, target: str, value: float) -> float:
    """From 0 for the worst cell to 1 for the best. Times are compared only within a target, since they depend
    far more on the network than on the model."""
    shown = [each.value for key, each in result.values.items()
             if key.figure == result.main_figure and key.minutes in sizes_of_matrix(result)
             and (result.is_of_classifier or key.target == target) and not result.is_eager(*key[:3])]
    if not result.is_of_classifier:
        return min(shown) / value
    return (value - min(shown)) / (max(shown) - min(shown) or 1)


def draw_cells(axes: Any, result: Result, sources: list[str], minutes: float) -> None:
    targets = list(result.experiment.targets)
    colours = plt.get_cmap("Blues")
    for (row, source), (column, target) in itertools.product(enumerate(sources), enumerate(targets)):
        if not (value := result.get(source, target, minutes)):
            axes.text(column, row, "-", ha="center", va="center")
            continue
        is_eager = result.is_eager(source, target, minutes)
        depth = 0.08 if is_eager else 0.08 + 0.8 * depth_of(result, target, value.value)
        corner = (column - 0.5, row - 0.5)
        axes.add_patch(plt.Rectangle(corner, 1, 1, facecolor=colours(depth), edgecolor="white"))
        details = [interval_of(result, value)]
        if result.is_of_classifier:
            details.append(f"{result.at(source, target, minutes, ALL_INCIDENTS).value:.0f} incidents/h")
        style = {"ha": "center", "color": "white" if depth > 0.6 else "black"}
        text = text_of(result, value.value) + mark_of(result, source, target, minutes)
        axes.text(column, row - 0.08, text, va="bottom", fontsize=11, **style)
        axes.text(column, row - 0.02, "\n".join(filter(None, details)), va="top", fontsize=7, **style)
    axes.set_xticks(range(len(targets)), [name_of(result, target, 13) for target in targets])
    axes.set_yticks(range(len(sources)), [name_of(result, source, 20) for source in sources])
    axes.set(xlim=(-0.5, len(targets) - 0.5), ylim=(len(sources) - 0.5, -0.5), xlabel="target",
             title=f"after {minutes:g} min" if minutes else "unchanged")
    axes.tick_params(length=0)
    axes.spines[:].set_visible(False)


def draw_matrix(result: Result, path: Path, also: str) -> None:
    experiment = result.experiment
    sources = [each for each in (*experiment.sources, SCRATCH) if each != UNLABELLED]
    inches = (1.7 + 2.1 * len(experiment.targets), 1.1 + 0.65 * len(sources))
    drawing, panels = plt.subplots(1, 2, figsize=inches, sharey=True)
    for axes, minutes in zip(panels, sizes_of_matrix(result)):
        draw_cells(axes, result, sources, minutes)
    panels[0].set_ylabel("source")
    equal = "" if result.is_of_classifier else ", at equal false positives"
    drawing.suptitle(TITLES[result.main_figure].capitalize() + equal)
    drawing.tight_layout()
    note = ("Darker cells have more diagnoses. Incidents are those of a healthy cluster."
            if result.is_of_classifier else "Within a target, darker cells are faster.")
    save(drawing, path, f"{note}{on_marks(result)} {on_seeds(result)}", also)
