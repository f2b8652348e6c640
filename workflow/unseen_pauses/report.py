# SPDX-License-Identifier: MIT
"""Table and picture of incidents and correct diagnoses, by the minutes of training data."""

from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.compare.figures import Estimate
from neural_consensus.compare.report.words import cell
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DIAGNOSED, FALSE_WHEN_HEALTHY
from neural_consensus.plot_style import COLOURS, plain, plt, save
from workflow.unseen_pauses.points import LONGER, ORIGINAL, SHIPPED

TITLES = {FALSE_WHEN_HEALTHY: "false incidents in a healthy hour",
          ALL_INCIDENTS: "all incidents in a healthy hour",
          DIAGNOSED: "share of faults diagnosed correctly"}
LABELS = {ORIGINAL: ORIGINAL, SHIPPED: "pretrained", ADAPTED: "fine-tuned", SCRATCH: SCRATCH}


def rows_of(table: pd.DataFrame) -> list[list[str]]:
    rows = [["recording", "model", "minutes", *TITLES.values(), "kept by `adapt`"]]
    for (recording, model, minutes), own in table.groupby(["recording", "model", "minutes"], sort=False):
        cells = [cell(Estimate(each.value, each.low, each.high, each.out_of)) for each in own.itertuples()]
        rows.append([recording, LABELS[model], f"{minutes:g}", *cells, own.kept.iloc[0] or "-"])
    return rows


def is_repeated(points: pd.DataFrame) -> bool:
    return points.training.max() > 1


def draw_panel(axes: Any, points: pd.DataFrame) -> None:
    for model, colour, style in ((ORIGINAL, COLOURS[3], "--"), (SHIPPED, COLOURS[7], "-")):
        for value in points.value[points.model == model]:
            axes.axhline(value, color=colour, linestyle=style, linewidth=2, label=LABELS[model])
    for model, colour, shift in ((ADAPTED, COLOURS[4], 0.98), (SCRATCH, COLOURS[1], 1.02)):
        own = points[points.model == model].groupby("minutes")
        means = own.value.mean()
        minutes = means.index.to_numpy()
        axes.plot(shift * minutes, means.to_numpy(), "o-", color=colour, label=LABELS[model])
        low, high = (own.value, own.value) if is_repeated(points) else (own.low, own.high)
        axes.vlines(shift * minutes, low.min(), high.max(), color=colour, linewidth=1)
    if not (longer := points[points.model == LONGER]).empty:
        axes.plot(longer.minutes.to_numpy(), longer.value.to_numpy(), "o--", color=COLOURS[1],
                  markerfacecolor="white", label=LONGER)
    axes.set(xscale="log", xlim=(minutes.min() / 1.4, minutes.max() * 1.4))
    axes.set_xticks(minutes, [f"{each:g}" for each in minutes])
    axes.minorticks_off()


def draw(table: pd.DataFrame, path: Path) -> None:
    recordings = table.groupby("recording", sort=False)
    figure, panels = plt.subplots(3, len(recordings), figsize=(1 + 3 * len(recordings), 8), squeeze=False,
                                  sharey="row")
    for axes in panels[:-1, 0]:
        axes.set_yscale("symlog", linthresh=10)
        axes.yaxis.set_major_formatter("{x:g}")
        axes.set_ylim(-1, 1.5 * max(table.value.max(), 10))
    for column, (recording, own) in zip(panels.T, recordings):
        for axes, name in zip(column, TITLES):
            draw_panel(axes, own[own.figure == name])
        column[0].set_title(plain(recording))
        column[-1].set_xlabel("simulated minutes of training data")
    for axes, title in zip(panels[:, 0], TITLES.values()):
        axes.set_ylabel(title)
    figure.legend(*panels[0, 0].get_legend_handles_labels(), loc="lower center", ncol=4,
                  bbox_to_anchor=(0.5, 0.99))
    figure.tight_layout()
    bars = "span the trainings of a point" if is_repeated(table) else "are intervals of 95 %"
    save(figure, path, f"Bars {bars}.")
