# SPDX-License-Identifier: MIT
"""Two recordings side by side: how long their silences are, and ten minutes of each."""

import numpy as np
import pandas as pd
from matplotlib.axes import Axes

from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.silences.measures import Silences

STRIP = 600  # seconds of a recording that are shown


def draw(named: dict[str, tuple[Silences, pd.DataFrame]], path: str) -> None:
    figure, axes = plt.subplots(
        2, 2, figsize=(11, 4.8), width_ratios=[1, 1.5], sharex="col", constrained_layout=True
    )
    grid = axes[0, 0].get_gridspec()
    for axis in axes[:, 0]:
        axis.remove()
    curves = figure.add_subplot(grid[:, 0])
    highest = 0.0
    for (name, (silences, heartbeats)), strip, colour in zip(named.items(), axes[:, 1], COLOURS[5:3:-1]):
        lengths = np.sort(silences.lengths)[::-1]
        count = np.arange(1, len(lengths) + 1) / silences.hours
        curves.plot(lengths, count, color=colour, linewidth=2, label=name)
        highest = max(highest, draw_strip(strip, heartbeats, colour))
        strip.set_title(name, loc="left")
    curves.set(
        xscale="log",
        yscale="log",
        xlim=(0.3, 20),
        ylim=(0.1, 1000),
        xlabel="than so many seconds",
        ylabel="silences an hour",
    )
    curves.set_title("How often a silence is longer", loc="left")
    curves.legend()
    for strip in axes[:, 1]:
        strip.set(ylim=(0.02, 1.5 * highest), yscale="log", ylabel="delay, s")
    axes[1, 1].set_xlabel("ten minutes of each, s (| is a loss)")
    save(figure, path)


def draw_strip(axis: Axes, heartbeats: pd.DataFrame, colour: str) -> float:
    """Draws ten minutes of one pair, which have more delays over 0.5 s than two thirds of all."""
    delay = heartbeats.arrived_s - heartbeats.sent_s
    strips = ((heartbeats.sent_s - heartbeats.sent_s.iloc[0]) // STRIP).astype(int)
    bad = (delay.fillna(1) > 0.5).groupby(strips).sum()
    bad = bad.iloc[: max(1, len(bad) - 1)].sort_values(kind="stable")  # the last strip is shorter
    chosen = strips == bad.index[len(bad) * 2 // 3]
    time = heartbeats.sent_s[chosen] - heartbeats.sent_s[chosen].iloc[0]
    axis.plot(time, delay[chosen], ".", color=colour, markersize=2)
    lost = delay[chosen].isna()
    axis.plot(time[lost], np.full(int(lost.sum()), 0.025), "|", color="black", markersize=5)
    return float(delay[chosen].max())
