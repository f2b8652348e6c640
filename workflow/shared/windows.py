"""A window of the corpus as the judges see it: 20 rows of a pair, told in a few numbers."""

import numpy as np

NS = 1_000_000_000
TICK_NS = 100_000_000
WINDOW = 20
CORE = 16  # features of the profile core, the first ones
LOOKS_BACK = (0, 5, WINDOW - 1)  # ticks: features beyond the core have a memory of their own


def summaries(features, last):
    """Of the windows that end at these rows: mean, deviation, extremes, last row, change."""
    windows = features[last[:, None] + np.arange(-WINDOW + 1, 1)]
    parts = [windows.mean(axis=1), windows.std(axis=1), windows.min(axis=1), windows.max(axis=1), windows[:, -1]]
    return np.hstack([*parts, windows[:, -1] - windows[:, 0]])


def described(features, last):
    """Of the windows that end at these rows: the core features in summary, the others as they were
    now, half a second ago and at the beginning."""
    others = [features[last - back][:, CORE:] for back in LOOKS_BACK]
    return np.hstack([summaries(features[:, :CORE], last), *others]).astype(np.float32)
