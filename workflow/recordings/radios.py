# SPDX-License-Identifier: MIT
"""Makes a network of radios: recordings side by side, with their delays scaled."""

from collections.abc import Iterable
from typing import Any

import numpy as np
import pandas as pd

STALL = 4  # times the median round trip; the rest of a longer one is a stall


def scaled(recording: pd.DataFrame, factor: float) -> pd.DataFrame:
    """Stalls keep their length, since they do not depend on the distance."""
    round_trips = recording.arrived_s - recording.sent_s
    travel = np.minimum(round_trips, STALL * round_trips.median())
    return recording.assign(arrived_s=recording.arrived_s + (factor - 1) * travel)


def radios_of(recordings: Iterable[pd.DataFrame], factor: float) -> pd.DataFrame:
    """Each recording has one pair of hosts, and becomes one radio."""
    return pd.concat(scaled(recording, factor).assign(observer=1, target=target)
                     for target, recording in enumerate(recordings, 2))


def main(snakemake: Any) -> None:
    radios = radios_of(map(pd.read_csv, snakemake.input), float(snakemake.wildcards.factor))
    radios.to_csv(snakemake.output[0], index=False, float_format="%.4f")


if __name__ == "__main__":
    main(snakemake)
