# SPDX-License-Identifier: MIT
"""Heartbeats as TCP would deliver them: what follows a lost one waits until it was sent again."""

from __future__ import annotations

import numpy as np

from neural_consensus.timeouts.paths import Heartbeats

LEAST_WAIT = 0.2  # s beyond a round trip, until Linux sends again what was not acknowledged (RFC 6298)
DUPLICATES = 3  # later packets that arrive make the sender repeat a lost one at once
REPEATS = 2.0 ** np.arange(1, 12) - 1  # when it is sent again, in multiples of the first wait


def over_tcp(path: Heartbeats, heartbeat: float) -> Heartbeats:
    """The same heartbeats in order; the times of lost ones are those of their repetition. That depends on how
    soon the system sends its next heartbeats."""
    lost = np.isnan(path.arrived)
    if not lost.any() or lost.all():
        return path
    delays = path.arrived - path.sent
    delay = max(float(np.nanmedian(delays)), 0.0)
    # A round trip varies as two delays do.
    wait = 2 * delay + max(LEAST_WAIT, 4 * 2**0.5 * float(np.nanmean(np.abs(delays - delay))))
    edges = np.diff(np.concatenate([[0], lost.astype(int), [0]]))
    first, after = np.flatnonzero(edges == 1), np.flatnonzero(edges == -1)  # of each run of losses
    first, after = first[after < len(lost)], after[after < len(lost)]
    # The path works again when the next heartbeat is sent that arrives.
    sooner = max(path.period - heartbeat, 0) / 2  # is something lost that is sent more often
    again = path.sent[first][:, None] - sooner + wait * REPEATS
    repeated = np.where(again >= path.sent[after][:, None], again, np.inf).min(axis=1)
    third = np.minimum(after + DUPLICATES - 1, len(lost) - 1)
    noticed = np.where(lost[third], np.inf, path.arrived[after] + (DUPLICATES - 1) * heartbeat + delay)
    noticed[noticed > path.sent[first] + wait] = np.inf  # then it waits for its turns
    arrived = path.arrived.copy()
    arrived[first] = np.minimum(repeated, noticed) + delay
    known = np.where(np.isnan(arrived), -np.inf, arrived)
    return Heartbeats(path.sent, np.where(np.isnan(arrived), np.nan, np.maximum.accumulate(known)))
