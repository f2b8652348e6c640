# SPDX-License-Identifier: MIT
"""The picture of a comparison: a column for each network, and a row for each question."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.patches import Patch

from neural_consensus.compare.figures import FAMILIES, settings_of
from neural_consensus.compare.runs import RAFT
from neural_consensus.plot_style import CLASSES, plain, plt, save

ROWS = {"Faster, and\nmore accurate?": "detection time, s", "Which failure?": "F1",
        "Before it\nhappens?": "resource crashes\nwarned of", "What do\nclients gain?": "longest wait, s"}
INCIDENTS = {"crash_wait_s": "leader crashes", "memory_wait_s": "leader out of memory"}
OWN_COLOURS = ["#d55e00", "#e69f00", "#cc79a7", "#009e73", "#8c510a", "#7b3294"]  # warm for the neural ones
BASELINE_COLOURS = ["#444444", "#0072b2", "#56b4e9", "#bbbbbb"]  # the last is Raft's


def errors(rows: Any) -> np.ndarray:
    return np.nan_to_num(np.array([rows.value - rows.low, rows.high - rows.value], float)).reshape(2, -1)


def in_words(ratio: float) -> str:
    factor = f"{max(ratio, 1 / max(ratio, 1e-3)):.1f}"
    return "as fast as" if factor == "1.0" else f"{factor}× {'faster' if ratio < 1 else 'slower'} than"


def draw_points(axes: Any, figures: pd.DataFrame, x: str, y: str, colours: dict[str, str]) -> None:
    """Each point is smaller than the one before, so that none hides another."""
    for place, name in enumerate(name for name in colours if (name, y) in figures.index):
        across, up = figures.loc[name, x], figures.loc[name, y]
        axes.errorbar(across.value, up.value, errors(up), errors(across), "o", color=colours[name],
                      markersize=max(13 - 2 * place, 5), elinewidth=0.7, capsize=2)
    axes.set_xscale("symlog", linthresh=1, linscale=0.5)
    axes.set_xticks([0, 1, 10, 100], ["0", "1", "10", "100"])
    axes.set_xlim(-0.2, np.fmax(200, 2 * figures.value[figures.index.isin([x], level=1)].max()))


def draw_bars(axes: Any, figures: pd.DataFrame, groups: dict[str, str], colours: dict[str, str]) -> None:
    """A group of bars for each figure. Two groups have room for the values."""
    names = figures[figures.index.isin(list(groups), level="figure")].index.unique("detector")
    for place, name in enumerate(names):
        rows, width = figures.loc[name].reindex(list(groups)), 0.86 / len(names)
        bars = axes.bar(np.arange(len(groups)) + (place + 0.5) * width - 0.43, rows.value, width,
                        color=colours[name], yerr=errors(rows), error_kw={"elinewidth": 0.6})
        if len(groups) <= 2:
            axes.bar_label(bars, fmt="%.2f", fontsize=9, padding=2, rotation=90)
    axes.set_xticks(range(len(groups)), groups.values(), fontsize=8)
    axes.margins(y=0.25)


def draw(figures: pd.DataFrame, healthy: pd.DataFrame, path: Path, note: str) -> None:
    networks, names = figures.network.unique(), [name for name in figures.detector.unique() if name != RAFT]
    colours = dict(zip([*names, RAFT], (OWN_COLOURS * len(names))[:len(names) - 3] + BASELINE_COLOURS))
    figure, grid = plt.subplots(4, len(networks), figsize=(1.6 + 3 * len(networks), 9), squeeze=False,
                                sharey="row", layout="constrained", height_ratios=[1.7, 1, 1, 1.3])
    for network, (times, classes, warnings, waits) in zip(networks, grid.T):
        own = figures[figures.network == network].set_index(["detector", "figure"])
        for name, family in FAMILIES.items():
            curve = settings_of(healthy[healthy.network == network], family).groupby("false_positives").min()
            times.step(curve.index, curve.replayed_s.cummin(), colours[name], where="post")
        draw_points(times, own, "false_positives", "detection_s", colours)
        ratios = [f"{in_words(own.value[name, 'neural_over_this'])} {name}" for name in names[-3:-1]]
        times.set(title="neural: " + ",\n".join(ratios), xlabel="false positives per pair-hour", yscale="log")
        times.text(0.5, 1.22, plain(network), transform=times.transAxes, ha="center", size=14, weight="bold")
        draw_bars(classes, own, {f"f1_{name}": name for name in CLASSES}, colours)
        plt.setp(classes.get_xticklabels(), rotation=25, ha="right", rotation_mode="anchor")
        draw_points(warnings, own, "false_warnings", "warned", colours)
        warnings.set(xlabel="false warnings per server-hour", ylim=(-0.08, 1))
        draw_bars(waits, own, INCIDENTS, colours)
    ticks, found = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5], figures.value[figures.figure == "detection_s"]
    grid[0, 0].set(yticks=ticks, yticklabels=ticks, ylim=(max(found.min(), 0.002) / 2, 2 * found.max()))
    grid[0, 0].minorticks_off()
    grid[1, 0].set_ylim(0, 1)
    for axes, (question, unit) in zip(grid[:, 0], ROWS.items()):
        axes.set_ylabel(unit)
        axes.annotate(question, (-68, 0.5), xycoords=("axes points", "axes fraction"), rotation=90,
                      ha="center", va="center", size=11, weight="bold")
    figure.legend(handles=[Patch(color=colour, label=plain(name)) for name, colour in colours.items()],
                  loc="lower center", bbox_to_anchor=(0.5, 1), ncol=3 * min(len(networks), 2), fontsize=11)
    figure.draw_without_rendering()  # lays the panels out, so that the note comes below them
    save(figure, path, f"{note} In the top row, lower left is better. Its curves are from a replay of all "
                       "settings, and its points from simulated crashes. Sizes only keep points apart.")
