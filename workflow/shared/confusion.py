# SPDX-License-Identifier: MIT
"""A confusion matrix, as all studies draw it."""

from typing import Any

import numpy as np

from neural_consensus.plot_style import CLASSES


def draw_matrix(axes: Any, counts: Any, names_rows: bool = True) -> None:
    """Counts by true class (rows) and reported class, as percent of each row."""
    counts = np.array(counts, dtype=float)
    shares = counts / np.maximum(counts.sum(axis=1, keepdims=True), 1e-9)
    axes.imshow(shares, cmap="Blues", vmin=0, vmax=1)
    for (row, column), share in np.ndenumerate(shares):
        if share >= 0.005:
            colour = "#ffffff" if share > 0.6 else "#222222"
            axes.text(column, row, f"{100 * share:.0f}", ha="center", va="center", fontsize=9, color=colour)
    axes.set_xticks(range(len(CLASSES)), CLASSES, rotation=35, ha="right")
    axes.set_yticks(range(len(CLASSES)), CLASSES if names_rows else [])
    axes.set(xlabel="reported class", ylabel="true class, 100 % a row" if names_rows else "")
    axes.spines[:].set_visible(False)
    axes.tick_params(length=0)
