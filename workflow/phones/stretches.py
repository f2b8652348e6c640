"""A block bootstrap of wrong suspicions. They come in groups, so whole stretches of time are drawn.

Each draw tunes the baselines anew. The mean detection time of a setting stays as measured: it rests on every
heartbeat, and a rate of wrong suspicions on a few events.
"""

from __future__ import annotations

import numpy as np
import pandas as pd

from neural_consensus.compare.baselines import least_time

KEY = ["detector", "parameters"]
DRAWS = 2000


def drawn_rates(curves: pd.DataFrame, wrong: pd.DataFrame, hours: pd.Series, seed: int) -> np.ndarray:
    """Wrong suspicions an hour, with a column for each row of `curves`. Row 0 is as measured, and each
    further row a draw. `wrong` has KEY and `stretch` of each wrong suspicion, `hours` the exposure by
    stretch."""
    counts = np.zeros((len(hours), len(curves)))
    stretch = hours.index.get_indexer(wrong.stretch)
    setting = pd.MultiIndex.from_frame(curves[KEY]).get_indexer(pd.MultiIndex.from_frame(wrong[KEY]))
    if (stretch < 0).any() or (setting < 0).any():
        raise ValueError("a wrong suspicion: expected a known setting and stretch")
    np.add.at(counts, (stretch, setting), 1)
    draws = np.random.default_rng(seed).multinomial(len(hours), np.full(len(hours), 1 / len(hours)), DRAWS)
    draws = np.vstack([np.ones(len(hours)), draws])
    return draws @ counts / (draws @ hours.to_numpy())[:, None]


def drawn_times(curves: pd.DataFrame, rates: np.ndarray, tuned: pd.Series,
                at: float | np.ndarray) -> np.ndarray:
    """For each row of drawn_rates(), the detection time of the settings `tuned` at the rate `at`."""
    times = curves.detection_s[tuned].to_numpy()
    wanted = np.broadcast_to(at, len(rates))
    return np.array([least_time(rate, row, times) for rate, row in zip(wanted, rates[:, tuned.to_numpy()])])


def with_interval(values: np.ndarray) -> str:
    """The measured value and the 95 % interval of the draws, unless a draw has no value."""
    if np.isnan(values).any():
        return "-" if np.isnan(values[0]) else f"{values[0]:.2f}"
    low, high = np.percentile(values[1:], [2.5, 97.5])
    return f"{values[0]:.2f} ({low:.2f}–{high:.2f})"
