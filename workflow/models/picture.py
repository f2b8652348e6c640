# SPDX-License-Identifier: MIT
"""The training history of the shipped LSTM autoencoder, and its confusion matrix."""

import json
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.plot_style import plt, save
from workflow.shared.confusion import draw_matrix


def draw(history: pd.DataFrame, scores: dict[str, Any], path: str) -> None:
    figure, panels = plt.subplots(1, 3, figsize=(12, 4.2), width_ratios=(1, 1, 1.1))
    for axes, part in zip(panels, ("classification", "reconstruction")):
        axes.plot(history.epoch, history[f"train_{part}"], color="#0072b2", label="training")
        axes.plot(history.epoch, history[f"validation_{part}"], color="#d55e00", label="validation")
        axes.axvline(history.epoch[history.best == 1].iloc[0], color="#888888", linestyle=":", label="kept")
        axes.set(title=f"{part} loss", xlabel="epoch", ylim=(0, None))
    panels[0].legend()
    windows = scores["all"]["window"]
    draw_matrix(panels[2], windows["confusion"])
    panels[2].set_title(f"{scores['runs']} validation runs")
    figure.tight_layout()
    save(figure, path)


if "snakemake" in globals():
    draw(pd.read_csv(snakemake.input.history), json.loads(Path(snakemake.input.scores).read_text()),
         snakemake.output.picture)
