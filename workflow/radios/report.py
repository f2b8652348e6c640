# SPDX-License-Identifier: MIT
"""Table and picture of the F1 and the detection time, by the minutes of training data."""

from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.plot_style import COLOURS, plain, plt, save

F1, WRONG, TIME = "mean F1", "wrong reports per observer-hour", "detection time, s"


class Point(NamedTuple):
    network: str
    model: str
    minutes: float
    measure: str
    shipped: float
    value: float
    margin: float  # half of the 95 % interval of the difference


def rows_of(points: list[Point]) -> list[list[str]]:
    return [["pretrained" if name == "shipped" else name for name in Point._fields],
            *([cell if isinstance(cell, str) else f"{cell:.3g}" for cell in point] for point in points)]


def draw_panel(axes: Any, points: pd.DataFrame) -> None:
    axes.axhline(points.shipped.iloc[0], color=COLOURS[7], linewidth=2, label="pretrained")
    for value in points.value[points.model == TIMEOUT]:
        axes.axhline(value, color=COLOURS[0], linestyle=":", label=TIMEOUT)
    for way, colour, shift in ((ADAPTED, COLOURS[4], 0.97), (SCRATCH, COLOURS[1], 1.03)):
        own = points[points.model == way]
        axes.errorbar(shift * own.minutes.to_numpy(), own.value.to_numpy(), own.margin.fillna(0).to_numpy(),
                      fmt="o-", color=colour, elinewidth=0.8, label=way)
    minutes = points.minutes[points.model == ADAPTED].to_numpy()
    axes.set(xscale="log", xlim=(minutes.min() / 1.4, minutes.max() * 1.4))
    axes.set_xticks(minutes, [f"{each:g}" for each in minutes])
    axes.minorticks_off()


def draw(table: pd.DataFrame, path: Path) -> None:
    networks = table.groupby("network", sort=False)
    figure, panels = plt.subplots(2, len(networks), figsize=(1 + 2.7 * len(networks), 5.2), squeeze=False,
                                  sharey="row")
    for (above, below), (network, own) in zip(panels.T, networks):
        draw_panel(above, own[own.measure == F1])
        times = own[own.measure == TIME].copy()
        times[["shipped", "value", "margin"]] /= times[["shipped"]].to_numpy()
        draw_panel(below, times)
        above.set_title(plain(network))
        below.set_xlabel("simulated minutes of training data")
    slowest = (table.value / table.shipped)[table.measure == TIME].max()
    panels[0, 0].set_ylabel("macro-F1\n(higher is better)")
    panels[1, 0].set(ylabel="detection time / pretrained model's\n(lower is better)", ylim=(0, 0.5 + slowest))
    figure.legend(*panels[1, 0].get_legend_handles_labels(), loc="lower center", ncol=4,
                  bbox_to_anchor=(0.5, 0.99))
    figure.tight_layout()
    save(figure, path)
