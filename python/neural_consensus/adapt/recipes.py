# SPDX-License-Identifier: MIT
"""The options with which adapt-detector trains each part: from the original, or from scratch."""

import math

ADAPTED, SCRATCH = "adapted", "from scratch"
STARTS = {ADAPTED: "--all-layers", SCRATCH: "--from-scratch"}
RATE = 0.003  # of the classifier


def epochs_of(minutes: float, length: float = 1) -> int:
    """Less data gets more epochs, so that the steps do not become too few. `length` multiplies them."""
    return max(round(length * 6 * math.sqrt(30 / minutes)), 1)


def of_classifier(way: str, minutes: float, length: float = 1, rate: float | None = None) -> list[str]:
    """The report rules stay, since a fit to few runs trades false incidents for diagnoses."""
    epochs = epochs_of(minutes, length)
    windows = round(50_000 * min(minutes / 60, 4))
    return [STARTS[way], "--known=labels", "--weights-only", "--all-windows", "--input-noise=0.2",
            f"--epochs={epochs}", f"--windows-per-epoch={windows}", f"--learning-rate={rate or RATE}"]


def of_forecast(way: str) -> list[str]:
    return [STARTS[SCRATCH], "--learning-rate=0.004"] if way == SCRATCH else []
