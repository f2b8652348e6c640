# SPDX-License-Identifier: MIT
"""Scores warnings of the crashes that follow when a resource runs out."""

from collections.abc import Iterator

import numpy as np

from neural_consensus.compare.scoring.score import Score, spaced, squares_of
from neural_consensus.compare.scoring.truth import PRE_FAILURE, Truth

REFRACTORY_S = 10  # after a warning, in which the server gets no other
LEAST_S, MOST_S = 0.5, 5  # before a crash: a warning is true

Signs = dict[int, list[float]]  # by server, the sorted times at which any observer expects it to crash


def signs_in(truth: Truth, expects_crash: np.ndarray) -> Signs:
    """From a value for each tick and pair. A server that is down or cut off cannot be warned of."""
    counts = expects_crash & truth.is_running
    return {server: truth.times[counts[:, truth.targets == server].any(axis=1)].tolist()
            for server in truth.servers}


def scores_of(detector: str, truth: Truth, signs: Signs) -> Iterator[Score]:
    crashes = [fault for fault in truth.faults if fault.failure_class == PRE_FAILURE]
    leads = []
    false_times = []
    for server, times in signs.items():
        for place in spaced(times, REFRACTORY_S):
            aheads = [crash.end_s - times[place] for crash in crashes if crash.server == server]
            in_time = [ahead for ahead in aheads if LEAST_S <= ahead <= MOST_S]
            if in_time:
                leads.append(in_time[0])
            else:
                false_times.append(times[place])
    running_ticks = sum(map(len, signs_in(truth, truth.is_running).values()))
    yield Score(detector, "warned", len(leads), len(crashes))
    yield Score(detector, "precision", len(leads), len(leads) + len(false_times))
    yield Score(detector, "lead_s", sum(leads), len(leads))
    yield Score(detector, "false_warnings", len(false_times), running_ticks * truth.tick_hours,
                squares_of(false_times))
