# SPDX-License-Identifier: MIT
"""Draws what each setting costs: time without writes, and needless elections."""

from __future__ import annotations

from pathlib import Path

import numpy as np

from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.timeouts.answer import Tried

RAREST = 0.01  # elections a month: nobody cares how much rarer they are


def draw(title: str, tried: list[Tried], marked: dict[str, Tried], most: float, file: Path) -> None:
    """One line through all settings, and a mark for each that has a name."""
    label = "seconds without writes after the leader's crash (median)"
    if not np.isfinite([each.pause for each in marked.values()]).all():  # no leader is elected
        label = "timeout, s"
        tried = [each._replace(pause=each.timeout) for each in tried]
        marked = {name: each._replace(pause=each.timeout) for name, each in marked.items()}
    line = sorted((each for each in tried if np.isfinite(each.pause)), key=lambda each: each.pause)
    pause = np.array([each.pause for each in line])
    figure, axes = plt.subplots(figsize=(7, 4.2))
    expected, low, high, _ = np.maximum([each.needless for each in line], RAREST).T
    axes.fill_between(pause, low, high, color=COLOURS[2], alpha=0.3, linewidth=0, label="95 % interval")
    axes.plot(pause, expected, ".-", color=COLOURS[4], label="settings that were tried")
    axes.axhline(most, color=COLOURS[7], linestyle="--", linewidth=1)
    axes.annotate(f"at most {most:g} a month", (1, most), (-2, 3), xycoords=("axes fraction", "data"),
                  textcoords="offset points", ha="right", color="#666666")
    for each in marked.values():
        if each not in tried:  # it has no place on the line, so its own interval
            axes.vlines(each.pause, *np.maximum(each.needless[1:3], RAREST), color=COLOURS[3], linewidth=1)
    names: dict[tuple[float, float], list[str]] = {}
    for name, each in marked.items():
        names.setdefault((each.pause, max(each.needless.expected, RAREST)), []).append(name)
    for place, at in enumerate(sorted(names)):
        axes.plot(*at, "o", markersize=9, color=COLOURS[[5, 3, 6, 1][place % 4]], zorder=3)
        axes.annotate(", ".join(names[at]), at, (0, 12 + 14 * (place % 3)), textcoords="offset points",
                      weight="bold" if "recommended" in names[at] else "normal",
                      arrowprops={"arrowstyle": "-", "color": "#999999", "linewidth": 0.6})
    axes.set(xscale="log", yscale="log", xlabel=label, ylabel="needless elections a month", title=title)
    axes.xaxis.set_major_formatter(lambda value, _: f"{value:g}")
    axes.xaxis.set_minor_formatter(lambda value, _: f"{value:g}" if f"{value:e}"[0] in "235" else "")
    axes.yaxis.set_major_formatter(lambda value, _: f"{value:g}" if value > RAREST else "less")
    axes.set_ylim(bottom=RAREST / 1.5)
    axes.set_xlim(pause[0] / 1.1, min(pause[-1], 5 * max(each.pause for each in marked.values())) * 1.1)
    axes.legend(loc="upper right")
    save(figure, file)
