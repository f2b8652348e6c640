# SPDX-License-Identifier: MIT
"""Detection time against false positives, over the settings of each detector, with a panel for each case."""

import math
from pathlib import Path
from typing import Any

from neural_consensus.compare.baselines import BEST_PHI, BEST_TIMEOUT, FAMILIES
from neural_consensus.compare.engine import Result
from neural_consensus.compare.frontier import Point
from neural_consensus.compare.report import drawing
from neural_consensus.compare.report.words import short_names
from neural_consensus.plot_style import plt, save

MOST_COLUMNS = 3
LABELS = {BEST_TIMEOUT: "fixed timeout", BEST_PHI: "phi accrual"}
MARK_GAP = 1.6  # least ratio of the false positives of two marks
MOST_SHOWN = 300  # times the limit of false positives; a detector's best and chosen settings always show
EXPLANATION = (" A line is the least time that a detector's settings reach with so many false positives. "
               "Large marks are the settings of the table, which were chosen for the dotted rate.")


def unbeaten(points: list[Point]) -> list[Point]:
    """From the fewest false positives to the shortest time."""
    front: list[Point] = []
    for point in sorted(points, key=lambda each: (each.false_positives.value, each.detection_s.value)):
        if not front or point.detection_s.value < front[-1].detection_s.value:
            front.append(point)
    return front


def spaced(front: list[Point]) -> list[Point]:
    """Those that get a mark. The intervals of all would hide the lines."""
    marked = front[:1]
    for point in front[1:]:
        if point.false_positives.value >= MARK_GAP * marked[-1].false_positives.value:
            marked.append(point)
    return marked


def draw_point(axes: Any, point: Point, look: drawing.Look, size: float) -> None:
    style = drawing.style_of(look, point.detection_s) | {"ecolor": f"{look.colour}60"}
    axes.errorbar(point.false_positives.value, point.detection_s.value, drawing.error_bar(point.detection_s),
                  drawing.error_bar(point.false_positives), markersize=size, **style)


def draw_case(axes: Any, result: Result, case: str, looks: dict[str, drawing.Look]) -> None:
    """The large marks differ in size, so that none hides another."""
    limit = result.tunings[case].limit
    table = {**result.comparison.detectors, **result.baselines[case]}
    shown = []
    for place, (name, look) in enumerate(reversed(looks.items())):
        points = [point for point in result.frontier if (point.case, point.detector) == (case, name)]
        front = unbeaten(points)
        front[1:] = [point for point in front[1:] if point.false_positives.value <= MOST_SHOWN * limit]
        axes.step([point.false_positives.value for point in front],
                  [point.detection_s.value for point in front],
                  where="post", color=look.colour, linewidth=1.2)
        chosen = [point for point in points if point.setting == table.get(name)]
        for point in spaced(front):
            if point not in chosen:
                draw_point(axes, point, look, 3.5)
        for point in chosen:
            draw_point(axes, point, look, max(9.5 - place, 6))
        shown += front + chosen
    rates = [point.false_positives.value for point in shown]
    times = [max(point.detection_s.value, 1e-4) for point in shown] or [1]
    axes.axvline(limit, color="#777777", linestyle=":", linewidth=1, zorder=0)
    axes.set_xscale("symlog", linthresh=1, linscale=0.5)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlim=(-0.2, 2 * max([5 * limit, *rates])))
    axes.set(yscale="log", ylim=(min(times) / 1.5, 1.5 * max(times)))
    drawing.plain_ticks(axes.yaxis)
    axes.set(xlabel="false positives per pair-hour", ylabel="detection time, s")


def draw(result: Result, path: Path, note: str, also: str) -> None:
    all_looks = drawing.looks_of(result.comparison.detectors)
    looks = {name: all_looks[name] for name in (*result.comparison.detectors, *FAMILIES)}
    names = short_names(list(result.tunings))
    columns = min(len(names), MOST_COLUMNS)
    rows = math.ceil(len(names) / columns)
    picture, grid = plt.subplots(rows, columns, figsize=(1.4 + 3.4 * columns, 0.5 + 2.8 * rows),
                                 squeeze=False)
    for axes, (case, name) in zip(grid.flat, names.items()):
        draw_case(axes, result, case, looks)
        axes.set_title(drawing.label_of(name, 40), weight="bold")
    for axes in grid.flat[len(names):]:
        axes.remove()
    picture.tight_layout()
    labelled = {LABELS.get(name, name): look for name, look in looks.items()}
    drawing.add_legend(picture, labelled, labelled, columns + 2)
    has_bounds = any(point.detection_s.bound for point in result.frontier)
    save(picture, path, note + EXPLANATION + (drawing.BOUNDS if has_bounds else ""), also)
