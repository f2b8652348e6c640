# SPDX-License-Identifier: MIT
"""All that a comparison has found: a row of panels for each case, and a column for each question."""

from pathlib import Path
from typing import Any

from neural_consensus.compare.engine import Result, alone_in, untuned_name
from neural_consensus.compare.report import drawing
from neural_consensus.compare.report.tables import HEADS, sections_of
from neural_consensus.compare.report.words import short_cell, short_names
from neural_consensus.plot_style import CLASSES, plt, save

INCIDENTS = {"crash_wait_s": "leader crashes", "memory_wait_s": "leader out of memory"}


def looks_of(result: Result) -> dict[str, drawing.Look]:
    untuned = {untuned_name(result.comparison): drawing.UNTUNED}
    return drawing.looks_of(result.comparison.detectors, alone_in(result.figures)) | untuned


def draw_points(axes: Any, result: Result, case: str, rate: str, gain: str) -> None:
    """Each point is smaller than the one before, so that none hides another."""
    size = 11.0
    highest_rate = 100.0
    for detector, look in looks_of(result).items():
        across, up = result.figures.get(case, detector, rate), result.figures.get(case, detector, gain)
        if across and up:
            axes.errorbar(across.value, up.value, drawing.error_bar(up), drawing.error_bar(across),
                          markersize=size, **drawing.style_of(look, up))
            size = max(size - 1.3, 5)
            highest_rate = max(highest_rate, across.value)
            every = result.figures.get(case, detector, "healthy_incidents")
            if every and rate == "healthy_baseless":
                drawing.draw_all_incidents(axes, across, every, up.value, look)
                highest_rate = max(highest_rate, every.value)
    axes.set_xscale("symlog", linthresh=1, linscale=0.5)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlim=(-0.2, 2 * highest_rate), xlabel=HEADS[rate], ylabel=HEADS[gain])


def draw_bars(axes: Any, result: Result, case: str, groups: dict[str, str], with_values: bool) -> None:
    """A group of bars for each figure."""
    looks = looks_of(result)
    detectors = result.figures.detectors_with(*groups)
    for place, detector in enumerate(detectors):
        width = 0.86 / len(detectors)
        for group, figure in enumerate(groups):
            if estimate := result.figures.get(case, detector, figure):
                bar = axes.bar(group - 0.43 + (place + 0.5) * width, estimate.value, width,
                               color=looks[detector].colour, yerr=drawing.error_bar(estimate),
                               error_kw={"elinewidth": 0.6})
                if with_values:
                    axes.bar_label(bar, [short_cell(estimate)], fontsize=8, padding=2, rotation=90)
    axes.set_xticks(range(len(groups)), list(groups.values()), fontsize=8)


def draw_speed(axes: Any, result: Result, case: str) -> None:
    draw_points(axes, result, case, "false_positives", "detection_s")
    times = [row.estimate.value for row in result.figures.rows if row.figure == "detection_s"]
    axes.set_yscale("log")
    axes.set_ylim(max(min(times, default=0), 0.002) / 2, 2 * max(times, default=1))
    drawing.plain_ticks(axes.yaxis)


def draw_classes(axes: Any, result: Result, case: str) -> None:
    draw_bars(axes, result, case, {f"f1_{name}": name for name in CLASSES}, with_values=False)
    plt.setp(axes.get_xticklabels(), rotation=25, ha="right", rotation_mode="anchor")
    axes.set(ylim=(0, 1), ylabel="F1")


def draw_warnings(axes: Any, result: Result, case: str) -> None:
    draw_points(axes, result, case, "false_warnings", "warned")
    axes.set_ylim(-0.08, 1.05)
    if not result.figures.get(case, result.comparison.reference, "warned"):
        axes.text(0.5, 0.5, "no resource ran out", transform=axes.transAxes, ha="center")


def draw_waits(axes: Any, result: Result, case: str) -> None:
    draw_bars(axes, result, case, INCIDENTS, with_values=True)
    axes.margins(y=0.25)
    axes.set_ylabel("longest wait, s")


def draw_incidents(axes: Any, result: Result, case: str) -> None:
    draw_points(axes, result, case, "healthy_baseless", "faults_named")
    axes.set(ylim=(-0.08, 1.05), xlabel="false incidents in a healthy hour, and all (×)")


def draw_foresight(axes: Any, result: Result, case: str) -> None:
    outcomes = {figure: HEADS[figure] for figure in ("crash_lost_s", "recovery_lost_s")}
    draw_bars(axes, result, case, outcomes, with_values=True)
    axes.margins(y=0.25)
    axes.set_ylabel(HEADS["lost_s"])


PANELS = {"speed": draw_speed, "classes": draw_classes, "incidents": draw_incidents,
          "warnings": draw_warnings, "waits": draw_waits, "foresight": draw_foresight}


def draw(result: Result, path: Path, note: str, also: str) -> None:
    sections = sections_of(result.figures, list(result.comparison.detectors))
    names = short_names([case.name for case in result.comparison.cases])
    columns = max(len(sections), 1)
    picture, grid = plt.subplots(len(names), columns, figsize=(1 + 3.2 * columns, 0.4 + 2.3 * len(names)),
                                 squeeze=False)
    for (case, name), row in zip(names.items(), grid):
        for section, axes in zip(sections, row):
            PANELS[section.question](axes, result, case)
        row[0].annotate(drawing.label_of(name, 18), (-52, 0.5), xycoords=("axes points", "axes fraction"),
                        rotation=90, ha="right", va="center", multialignment="center", size=12, weight="bold")
    for section, axes in zip(sections, grid[0]):
        axes.set_title(section.title, weight="bold")
    picture.tight_layout()
    drawn = [row.detector for row in result.figures.rows]
    drawing.add_legend(picture, looks_of(result), drawn, columns + 1)
    if result.comparison.asks("speed"):
        note += " Points differ in size so that none hides another."
    has_bounds = any(row.estimate.bound for row in result.figures.rows)
    save(picture, path, note + (drawing.BOUNDS if has_bounds else ""), also)
