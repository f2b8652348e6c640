# SPDX-License-Identifier: MIT
"""Periods of time, as arrays with a row for each: its begin and its end in seconds."""

from collections.abc import Sequence
from datetime import datetime, timezone

import numpy as np

from neural_consensus.messages import Refusal
from neural_consensus.importers.values import Numbers, moment_of

NONE = np.empty((0, 2))


def covered(sets: Sequence[np.ndarray], times: int) -> np.ndarray:
    """The periods that at least so many of all these cover, in order."""
    periods = np.concatenate([NONE, *sets])
    edges = periods.T.ravel()
    order = np.argsort(edges, kind="stable")
    is_inside = np.cumsum(np.repeat([1, -1], len(periods))[order]) >= times
    return edges[order][np.diff(is_inside, prepend=False)].reshape(-1, 2)


def total(periods: np.ndarray) -> float:
    return float(np.sum(periods[:, 1] - periods[:, 0]))


def overlaps(periods: np.ndarray, begins: np.ndarray, ends: np.ndarray) -> np.ndarray:
    """Whether each of other periods meets one of these, which are in order."""
    return np.append(periods[:, 0], np.inf)[np.searchsorted(periods[:, 1], begins)] <= ends


def period_in(text: str) -> np.ndarray:
    """Reads FROM..TO."""
    ends = [float(moment_of(each.strip(), None, Numbers())) for each in text.split("..")]
    if len(ends) != 2 or ends[0] >= ends[1]:
        raise Refusal("expected FROM..TO, such as 2026-12-22T08:40..2026-12-22T09:00")
    return np.array([ends])


def moment_text(seconds: float) -> str:
    """As period_in() reads it."""
    if seconds < 1e9:
        return f"{seconds:.0f} s"
    return datetime.fromtimestamp(round(seconds), timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def span_text(seconds: float) -> str:
    """A length of time in words."""
    for unit, length in (("days", 86400), ("hours", 3600), ("minutes", 60)):
        if seconds >= 2 * length:
            return f"{seconds / length:.0f} {unit}"
    return f"{seconds:.0f} seconds" if seconds >= 10 else f"{seconds:.2g} s"
