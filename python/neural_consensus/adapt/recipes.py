# SPDX-License-Identifier: MIT
"""The options with which adapt-detector trains each part: from the original, or from scratch."""

import math

ADAPTED, SCRATCH = "adapted", "from scratch"
STARTS = {ADAPTED: "--all-layers", SCRATCH: "--from-scratch"}


def of_classifier(way: str, minutes: float) -> list[str]:
    """Less data gets more epochs, so that the steps do not become too few."""
    epochs = max(round(3 * math.sqrt(60 / minutes)), 3)
    windows = round(50_000 * min(minutes / 60, 4))
    rate = {ADAPTED: 0.001, SCRATCH: 0.003}[way]
    return [STARTS[way], "--known=labels", "--all-windows", "--input-noise=0.1", f"--epochs={epochs}",
            f"--windows-per-epoch={windows}", f"--learning-rate={rate}"]


def of_forecast(way: str) -> list[str]:
    return [STARTS[SCRATCH], "--learning-rate=0.004"] if way == SCRATCH else []
