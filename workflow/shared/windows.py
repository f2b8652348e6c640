"""A window of the corpus as the judges see it: 20 rows of a pair, told in a few numbers."""

import numpy as np

NS = 1_000_000_000
TICK_NS = 100_000_000
WINDOW = 20
PROFILES = ("core", "witness", "vitals")
CORE = 16  # features of the profile core, the first ones
FIRST_VITAL = "write_time"  # the first of those that the profile vitals adds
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


def columns_of(names):
    """The feature that each column of described() is from."""
    return np.array([name for _ in range(6) for name in names[:CORE]] + [name for _ in LOOKS_BACK for name in names[CORE:]])


def seen_by(profile, names):
    """The features of a profile: each has those of the one before first."""
    return names[: {"core": CORE, "witness": list(names).index(FIRST_VITAL), "vitals": len(names)}[profile]]
