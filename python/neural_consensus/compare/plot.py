# SPDX-License-Identifier: MIT
"""The picture of a comparison: a column for each network, and a row for each question."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.patches import Patch

from neural_consensus.compare.baselines import FAMILIES, settings_of
from neural_consensus.compare.runs import RAFT
from neural_consensus.plot_style import CLASSES, plain, plt, save

QUESTIONS = ["Faster, and\nmore accurate?", "Which failure?", "Before it\nhappens?", "What do\nclients gain?"]
UNITS = ["detection time, s", "F1", "crashes warned of", "longest wait, s"]
INCIDENTS = {"crash_wait_s": "leader crashes", "memory_wait_s": "leader out of memory"}
OWN_COLOURS = ["#d55e00", "#e69f00", "#cc79a7", "#009e73", "#8c510a", "#7b3294"]  # warm for the neural ones
BASELINE_COLOURS = ["#555555", "#0072b2", "#56b4e9"]


def errors(rows: Any) -> np.ndarray:
    return np.nan_to_num(np.array([rows.value - rows.low, rows.high - rows.value], float)).reshape(2, -1)


def draw_curves(axes: Any, figures: pd.DataFrame, healthy: pd.DataFrame, colours: dict[str, str]) -> None:
    """Lines are the fastest settings of the baselines in a replay, and points are measured on crashes."""
    for name, family in FAMILIES.items():
        settings = settings_of(healthy, family).sort_values(["false_positives", "replayed_s"])
        axes.step(settings.false_positives, settings.replayed_s.cummin(), where="post", color=colours[name])
    times, rates = (figures.xs(figure, level="figure") for figure in ("detection_s", "false_positives"))
    for place, name in enumerate(times.index):
        axes.errorbar(rates.value[name], times.value[name], errors(times.loc[name]), errors(rates.loc[name]),
                      "o", color=colours[name], markersize=max(13 - 2 * place, 5), elinewidth=1)
    axes.set_xscale("symlog", linthresh=1, linscale=0.5)
    axes.set_xticks([0, 1, 10, 100], ["0", "1", "10", "100"])
    axes.set(xlim=(-0.2, max(200, 2 * rates.value.max())), xlabel="false positives per pair-hour")
    ratios = [f"{times.value['neural'] / times.value[name]:.2f} × {name}" for name in times.index[-3:-1]]
    axes.set_title("detection time of neural:\n" + ", ".join(ratios), fontsize=9)


def draw_bars(axes: Any, figures: pd.DataFrame, groups: dict[str, str], colours: dict[str, str]) -> None:
    """A group of bars for each figure. A single group or two have room for the values."""
    shown = figures[figures.index.isin(list(groups), level="figure")]
    names = list(shown.index.unique("detector"))
    for place, name in enumerate(names):
        rows = shown.loc[name].reindex(list(groups))
        at = np.arange(len(groups)) + 0.86 * ((place + 0.5) / len(names) - 0.5)
        bars = axes.bar(at, rows.value, 0.86 / len(names), color=colours[name], yerr=errors(rows),
                        error_kw={"elinewidth": 0.6})
        if len(groups) <= 2:
            axes.bar_label(bars, fmt="%.2f", fontsize=8, padding=2, rotation=90 * (len(groups) - 1))
    axes.margins(y=0.2)
    axes.set_xticks(range(len(groups)), groups.values(), fontsize=7.5)


def draw_warnings(axes: Any, figures: pd.DataFrame, colours: dict[str, str]) -> None:
    draw_bars(axes, figures, {"warned": ""}, colours)
    below = figures.value.unstack().reindex(index=list(colours)[:-1], columns=["lead_s", "false_warnings"])
    axes.set_xticks(0.86 * ((np.arange(len(below)) + 0.5) / len(below) - 0.5),
                    [f"{lead:.1f} s\n{false:.0f}".replace("nan s", "-") for lead, false in below.to_numpy()])
    axes.set(xlabel="lead time; false warnings per server-hour")


def draw(figures: pd.DataFrame, healthy: pd.DataFrame, path: Path, note: str) -> None:
    networks = list(figures.network.unique())
    names = [name for name in figures.detector.unique() if name != RAFT]
    colours = dict(zip(names[:-3], OWN_COLOURS * len(names))) | dict(zip(names[-3:], BASELINE_COLOURS))
    colours[RAFT] = "#bbbbbb"
    figure, grid = plt.subplots(4, len(networks), figsize=(1.6 + 3.1 * len(networks), 9), squeeze=False,
                                sharey="row", layout="constrained", height_ratios=[1.6, 1, 1, 1.2])
    for network, (curves, classes, warnings, waits) in zip(networks, grid.T):
        own = figures[figures.network == network].set_index(["detector", "figure"])
        draw_curves(curves, own, healthy[healthy.network == network], colours)
        curves.text(0.5, 1.2, plain(network), transform=curves.transAxes, ha="center", size=14, weight="bold")
        draw_bars(classes, own, {f"f1_{name}": name for name in CLASSES}, colours)
        classes.tick_params("x", labelrotation=25)
        draw_warnings(warnings, own, colours)
        draw_bars(waits, own, INCIDENTS, colours)
    tops = [1.2 * figures.value[figures.figure == "detection_s"].max(), 1, 1.1, None]
    for axes, question, unit, top in zip(grid[:, 0], QUESTIONS, UNITS, tops):
        axes.set(ylabel=unit, ylim=(0, top))
        axes.annotate(question, (-62, 0.5), xycoords=("axes points", "axes fraction"), rotation=90,
                      ha="center", va="center", size=11, weight="bold")
    figure.legend(handles=[Patch(color=colour, label=plain(name)) for name, colour in colours.items()],
                  loc="lower center", bbox_to_anchor=(0.5, 1), ncol=3 * min(len(networks), 2), fontsize=11)
    figure.draw_without_rendering()  # lays the panels out, so that the note comes below them
    save(figure, path, f"{note} Lines show each baseline's fastest setting for a rate of false positives.")
