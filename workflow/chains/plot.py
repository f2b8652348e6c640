# SPDX-License-Identifier: MIT
"""Left: what the shipped detectors are worth on Tendermint. Right: when a crashed validator is
noticed, by detectors and by the monitors in use."""

import textwrap
from typing import Any

import pandas as pd

from neural_consensus.plot_style import COLOURS, plt, save
from workflow.chains.plan import WAYS

DETECTORS = {
    "cosmos-sdk": "Cosmos SDK's rule", "tenderduty": "Tenderduty", "fixed-timeout": "timeout of 1.2 s",
    "neural": "neural detector", "phi-gaussian": "phi-gaussian",
}


def scores(axis: Any, table: pd.DataFrame) -> None:
    """Mean F1, a line of dots for each network and model."""
    mean = table[table["class"] == "macro"]
    for place, ((network, model), group) in enumerate(mean.groupby(["network", "model"], sort=False)):
        values = group.set_index("way").f1.reindex(WAYS)
        axis.plot(range(len(WAYS)), values, "o-", color=COLOURS[place + 1], label=f"{model}, {network}")
    axis.set_xticks(range(len(WAYS)), [textwrap.fill(way, 20) for way in WAYS.values()], fontsize=7.5)
    axis.set_ylim(0, 1)
    axis.set_ylabel("macro-F1")
    axis.set_title("Do the pretrained detectors work on Tendermint?")
    axis.legend(loc="lower right")


def times(axis: Any, table: pd.DataFrame) -> None:
    """Each crash a dot."""
    for row, name in enumerate(DETECTORS):
        for place, (preset, group) in enumerate(table[table.detector == name].groupby("preset")):
            after = group.after_s.dropna()
            height = row + 0.3 * (place - 0.5)
            axis.plot(after, [height] * len(after), "o", color=COLOURS[place + 4], alpha=0.6, mec="none",
                      label=preset if row == len(DETECTORS) - 1 else None)
            if after.empty:
                axis.text(1, height, f"{preset}: not detected", va="center", fontsize=7.5)
    axis.set_xscale("log")
    axis.set_yticks(range(len(DETECTORS)), DETECTORS.values())
    axis.set_ylim(-0.5, len(DETECTORS) - 0.5)
    axis.set_xlabel("seconds from a validator's crash to its detection, median observer")
    axis.set_title("When is a crashed validator detected?")
    axis.grid(axis="x", color="#ececec", linewidth=0.6)
    axis.legend(loc="upper right")


if "snakemake" in globals():
    figure, (left, right) = plt.subplots(1, 2, figsize=(12, 4.2), layout="constrained")
    scores(left, pd.read_csv(snakemake.input.classes))
    times(right, pd.read_csv(snakemake.input.watched))
    save(figure, snakemake.output.picture)
