# SPDX-License-Identifier: MIT
"""Figures, table and picture of three classifiers on each network."""

from pathlib import Path
from typing import Any

import pandas as pd
from matplotlib.patches import Patch

from neural_consensus.adapt.classifier_picture import bar_of, bar_of_share
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.compare.figures import Kind
from neural_consensus.compare.scoring.diagnoses import (ALL_INCIDENTS, DELAY, FALSE_WHEN_HEALTHY, NOISE,
                                                        OF_LINKS, OF_RANDOM_KIND)
from neural_consensus.plot_style import COLOURS, plain, plt, save

PRETRAINED = "pretrained"
MODEL_COLOURS = {PRETRAINED: COLOURS[7], ADAPTED: COLOURS[4], SCRATCH: COLOURS[1]}
REJECTED = "////"  # the hatching of a model that adapt would not keep
LINKS, RANDOM = "slow links of 50 ms diagnosed", "random faults diagnosed"
FALSE, ALL = "false incidents an hour", "all incidents an hour"
SHARES = {LINKS: OF_LINKS, RANDOM: OF_RANDOM_KIND}
OTHERS = {FALSE: (FALSE_WHEN_HEALTHY, Kind.RATE), "with those of natural slowness": (NOISE, Kind.RATE),
          ALL: (ALL_INCIDENTS, Kind.RATE), "seconds until slowness is diagnosed": (DELAY, Kind.TIME)}


def figures_of(scores: pd.DataFrame, model: str) -> pd.DataFrame:
    """A row for each figure, with its interval of 95 %. Shares are in percent."""
    bars = {}
    for title, prefix in SHARES.items():
        faults = scores[(scores.detector == model) & scores.figure.str.startswith(prefix)]
        bars[title] = bar_of_share(int(faults.part.sum()), len(faults))
    bars |= {title: bar_of(scores, model, figure, kind) for title, (figure, kind) in OTHERS.items()}
    return pd.DataFrame(bars.values()).assign(figure=list(bars))


def rows_of(table: pd.DataFrame) -> list[list[str]]:
    rows = [["network", "model", "epochs", *SHARES, *OTHERS, "`adapt` keeps it"]]
    for (network, model), own in table.groupby(["network", "model"], sort=False):
        first = own.iloc[0]
        rows.append([network if model == PRETRAINED else "", model, str(first.epochs or "-"), *own.text,
                     first.kept.partition(":")[0] or "-"])
    return rows


def draw_panel(axes: Any, points: pd.DataFrame) -> None:
    for shift, (model, colour) in zip((-0.27, 0, 0.27), MODEL_COLOURS.items()):
        for place, point in enumerate(points[points.model == model].itertuples()):
            is_rejected = str(point.kept).startswith("no")
            axes.barh(place + shift, point.value, 0.25, color=colour, edgecolor="white", linewidth=0,
                      hatch=REJECTED if is_rejected else "")
            axes.hlines(place + shift, point.low, point.high, color="black", linewidth=0.6, alpha=0.6)
            text = f"{point.value:.0f}" if point.figure in SHARES else point.text
            axes.annotate(text, (max(point.value, point.high), place + shift), (3, 0),
                          textcoords="offset points", va="center", fontsize=8, annotation_clip=False)


def draw(table: pd.DataFrame, picture: Path) -> None:
    networks = list(dict.fromkeys(table.network))
    figure, panels = plt.subplots(1, 4, figsize=(10.5, 1 + 0.7 * len(networks)), sharey=True)
    for axes, title in zip(panels, (LINKS, RANDOM, FALSE, ALL)):
        draw_panel(axes, table[table.figure == title])
        axes.set_title(title.capitalize() + ", %" * (title in SHARES), loc="left")
        axes.set_xlim(0, 100 if title in SHARES else None)
        axes.tick_params(axis="y", length=0)
    panels[0].set_yticks(range(len(networks)), list(map(plain, networks)))
    panels[0].invert_yaxis()
    keys = [Patch(color=colour, label=model) for model, colour in MODEL_COLOURS.items()]
    keys.append(Patch(facecolor="dimgrey", edgecolor="white", hatch=REJECTED, label="rejected by adapt"))
    figure.tight_layout(w_pad=2)
    figure.legend(handles=keys, loc="lower center", bbox_to_anchor=(0.5, 0.99), ncol=len(keys))
    save(figure, picture, "On held-out runs. Incidents are those of a healthy cluster, and the thin lines "
                          "are intervals of 95 %.")
