# SPDX-License-Identifier: MIT
"""The table and the picture of the classifiers beside several protocols."""

import math
from pathlib import Path

import pandas as pd

from neural_consensus.compare.figures import Kind, difference_of, estimate_of
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, FALSE_WHEN_HEALTHY
from neural_consensus.plot_style import COLOURS, plt, save

INCIDENTS = [FALSE_WHEN_HEALTHY, ALL_INCIDENTS]


def gain_of(ours: pd.DataFrame, theirs: pd.DataFrame) -> str:
    """In percentage points of the diagnosed faults, with an interval of 95 % over the runs."""
    by_run = (each.groupby("seed", as_index=False)[["part", "whole"]].sum() for each in (ours, theirs))
    gain = difference_of(*by_run)
    if gain is None:
        return "-"
    value, low, high = (f"{100 * share:+.1f}" for share in gain[:3])
    return value if math.isnan(gain.low) else f"{value} ({low} to {high})"


def rows_of(scores: pd.DataFrame) -> list[list[str]]:
    first = scores.protocol.iloc[0]
    rows = [["detector", "protocol", "faults diagnosed correctly", f"minus {first}, points",
             "false incidents in a healthy hour", "all incidents"]]
    for detector, own in scores.groupby("detector", sort=False):
        is_fault = ~own.figure.isin(INCIDENTS)
        for protocol, faults in own[is_fault].groupby("protocol", sort=False):
            rates = [estimate_of(own[(own.figure == figure) & (own.protocol == protocol)], Kind.RATE)
                     for figure in INCIDENTS]
            gain = gain_of(faults, own[is_fault & (own.protocol == first)]) if protocol != first else ""
            share = f"{100 * faults.part.sum() / faults.whole.sum():.0f} % of {faults.whole.sum():.0f}"
            rows.append([str(detector), str(protocol), share, gain, *(f"{rate.value:.1f}" for rate in rates)])
    return rows


def kinds_of(scores: pd.DataFrame) -> pd.DataFrame:
    faults = scores[~scores.figure.isin(INCIDENTS)]
    by_kind = faults.groupby(["detector", "protocol", "kind"], sort=False)
    return by_kind.agg(correct=("part", "sum"), faults=("whole", "sum")).reset_index()


def draw(kinds: pd.DataFrame, path: Path) -> None:
    by_detector = kinds.groupby("detector", sort=False)
    counts = kinds.groupby("kind").faults.max().sort_values()
    picture, panels = plt.subplots(1, len(by_detector), figsize=(10, 4.6), sharey=True, squeeze=False)
    for panel, (detector, own) in zip(panels[0], by_detector):
        table = own.pivot(index="kind", columns="protocol").reindex(counts.index)
        shares = (100 * table["correct"] / table["faults"])[own.protocol.unique()[::-1]]
        shares.plot.barh(ax=panel, width=0.8, legend=False, color=COLOURS[:len(shares.columns)][::-1])
        panel.set(title=detector, xlim=(0, 100), xlabel="faults diagnosed correctly, %", ylabel="")
        panel.set_yticklabels([f"{kind} ({count:.0f})" for kind, count in counts.items()])
    handles, labels = panels[0, 0].get_legend_handles_labels()
    picture.legend(handles[::-1], labels[::-1], loc="lower center", ncol=len(labels),
                   bbox_to_anchor=(0.5, 0.93))
    save(picture, path, "All protocols meet the same faults, whose numbers are in brackets.")
