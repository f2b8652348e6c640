# SPDX-License-Identifier: MIT
"""How often a leader would be given up although it is healthy, from the silences that were measured.

No figure here falls when a silence is added. That is why no distribution is fitted: a further silence can
make a fitted tail lighter, and so the advice shorter."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from neural_consensus.timeouts.paths import Path
from neural_consensus.timeouts.periods import covered, overlaps, total
from neural_consensus.timeouts.tcp import silences_over_tcp

SHORTEST = 0.1  # s: a measurement without silences may have missed some of this length
NEAR = 0.1  # share of its length that a silence stands for
POWER = 3  # by which silences beyond the longest become rarer; on the road it is 1.7
UNSEEN = 3.7  # times something may happen in a measurement on average, and yet not in one of 40
ENOUGH = 6 * 3600.0  # s; ten minutes miss what happens once an hour
STEPS = 60  # of the integral over the random part of a timeout


class Rule(NamedTuple):
    """When a leader is given up: so many followers did not hear it for a random time."""

    followers: int  # 1, or with pre-vote as many as make a majority
    shortest: float  # s
    longest: float  # s, of each follower's own timeout


class Silences(NamedTuple):
    """Times in which a leader would have sent nothing, or nothing would have arrived."""

    lengths: np.ndarray  # s
    starts: np.ndarray  # s; nan where they are not known
    span: float  # s that were measured
    counts: np.ndarray | None = None  # how many silences each stands for, if not for one


def shared_silences(paths: list[Path], count: int, heartbeat: float) -> Silences:
    """Times in which at least `count` of the paths were silent, each as long as it got. A path that was not
    watched then is taken to have been silent, too."""
    silences = [silences_over_tcp(path, heartbeat) for path in paths]
    begins, ends = np.concatenate(silences).T
    lengths = []
    for path, own in zip(paths, silences):
        since = np.append(own[:, 0], np.inf)[np.searchsorted(own[:, 1], ends)]
        is_watched = overlaps(path.watched, begins + path.period, begins + path.period) & overlaps(
            path.watched, ends - 2 * path.period, ends)
        lengths.append(np.maximum(ends - np.where(is_watched, since, np.minimum(since, begins)), 0))
    shared = np.sort(lengths, axis=0)[-count]
    order = np.flatnonzero(shared)[np.argsort((ends - shared)[shared > 0])]
    longest, starts = _longest_of_each(ends[order], shared[order])
    # A system that sends at another rate than was measured is last heard sooner or later.
    longest = np.maximum(longest + (heartbeat - min(path.period for path in paths)) / 2, 0)
    return Silences(longest, starts, max(total(covered([path.watched for path in paths], 1)), SHORTEST))


def _longest_of_each(ends: np.ndarray, lengths: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Silences that overlap are one, as long as the longest: (lengths, starts)."""
    if not len(ends):
        return lengths, ends
    begins = ends - lengths
    firsts = np.flatnonzero(np.append(True, begins[1:] >= np.maximum.accumulate(ends)[:-1] - 1e-6))
    return np.maximum.reduceat(lengths, firsts), begins[firsts]


def timeouts_of(rules: list[Rule]) -> np.ndarray:
    """For each rule, evenly likely times after which the first follower gives up."""
    late = 1 - (np.arange(STEPS) + 0.5) / STEPS
    return np.stack([rule.longest - (rule.longest - rule.shortest) * late ** (1 / rule.followers)
                     for rule in rules])


def scatter(lengths: np.ndarray) -> float:
    """Seconds of all lengths that are near a measured one. Silences that differ may well go on beyond the
    longest, whereas those of a job that runs each hour hardly do."""
    different = np.unique(lengths)
    return total(covered([np.column_stack([(1 - NEAR) * different, different])], 1))


def election_rates(silences: Silences, rules: list[Rule]) -> np.ndarray:
    """Needless elections a second for each rule, in four rows: as measured, the two ends of its 95 %
    interval, and the bound that advice has to keep. That is the upper end, but a short measurement is not
    blamed for what it could not see."""
    timeouts = timeouts_of(rules)
    order = np.argsort(silences.lengths)
    lengths = silences.lengths[order]
    counts = np.ones(len(order)) if silences.counts is None else silences.counts[order]
    longer = np.append(np.cumsum(counts[::-1])[::-1], 0)
    seen = longer[np.searchsorted(lengths, timeouts, "right")].mean(axis=1)
    beyond = np.maximum(timeouts - lengths.max(initial=SHORTEST), 0) / (SHORTEST + scatter(lengths))
    unseen = UNSEEN * ((1 + beyond) ** -POWER).mean(axis=1)
    low, high = np.maximum(seen - 2 * np.sqrt(seen), 0), seen + 2 * np.sqrt(seen)
    rows = [seen, low, high + unseen, high + unseen * min(silences.span / ENOUGH, 1)]
    return np.array(rows) / silences.span


def is_open(silences: Silences) -> bool:
    """Whether much longer silences may well come: there are few, or the longest ones do not clearly become
    rarer by the power that is assumed (Hill, 1975)."""
    top = np.sort(silences.lengths[silences.lengths > 0])[-21:]
    return len(top) < 4 or float(np.log(top[1:] / top[0]).mean()) > 1 / (2 * POWER)
