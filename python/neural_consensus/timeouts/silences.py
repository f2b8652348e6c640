# SPDX-License-Identifier: MIT
"""How often a leader would be given up although it is healthy: measured silences, and their rare ones."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
from scipy import stats

from neural_consensus.timeouts.paths import Heartbeats

LEAST = 8  # silences that make a tail
TAIL = 60  # longest silences that a tail is fitted to, at most
REPLICATES = 200  # of the bootstrap
BLOCKS = 24  # into which a measurement is cut for it: silences come in clusters
SHORTEST = 0.1  # s: silences below count as none
POWER = 3  # a guess for silences that nobody saw: lengths fall off faster than on the road, where it is 1.7
STEPS = 60  # of the integral over the random part of a timeout


class Rule(NamedTuple):
    """When a leader is given up: so many followers did not hear it for a random time."""

    followers: int  # 1, or with pre-vote as many as make a majority
    shortest: float  # s
    longest: float  # s, of each follower's own timeout


class Silences(NamedTuple):
    """Silences of one leader, as `count` followers shared them."""

    lengths: np.ndarray  # s
    starts: np.ndarray  # s since the measurement began
    span: float  # s that were measured


def shared_silences(paths: list[Heartbeats], count: int) -> Silences:
    """Times in which at least `count` of the followers heard nothing, each as long as it got."""
    arrivals = [np.sort(path.arrived[~np.isnan(path.arrived)]) for path in paths]
    arrivals = [each for each in arrivals if len(each) > 1]
    if len(arrivals) < count:
        return Silences(np.empty(0), np.empty(0), 0.0)
    begin = max(each[0] for each in arrivals)
    end = min(each[-1] for each in arrivals)
    # Only silences that are longer than usual count, and end where somebody hears again.
    ends = np.concatenate([each[1:][np.diff(each) > 1.5 * path.period]
                           for each, path in zip(arrivals, paths)])
    ends = np.unique(ends[(ends > begin) & (ends <= end)])
    last = np.stack([each[np.clip(np.searchsorted(each, ends, "left") - 1, 0, None)] for each in arrivals])
    lengths = np.sort(ends - last, axis=0)[-count]
    return Silences(*longest_of_each(ends, lengths), span=max(end - begin, 0.0))


def longest_of_each(ends: np.ndarray, lengths: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Silences that overlap are one, as long as the longest: (lengths, starts)."""
    if not len(ends):
        return lengths, ends
    begins = ends - lengths
    new = np.concatenate([[True], begins[1:] >= np.maximum.accumulate(ends)[:-1]])
    groups = np.cumsum(new) - 1
    longest = np.zeros(groups[-1] + 1)
    np.maximum.at(longest, groups, lengths)
    return longest, begins[new]


class Tail(NamedTuple):
    """How many silences exceed a length: those that were counted, and above a length at least as many as a
    generalised Pareto distribution has."""

    counted: np.ndarray  # sorted lengths
    above: float
    shape: float
    scale: float
    span: float

    def rate(self, length: np.ndarray) -> np.ndarray:
        """Silences a second that are longer than these lengths."""
        count = len(self.counted) - np.searchsorted(self.counted, length, "right")
        beyond = len(self.counted) - np.searchsorted(self.counted, self.above, "right")
        rare = beyond * stats.genpareto.sf(length - self.above, self.shape, scale=self.scale)
        return np.maximum(count, np.where(length < self.above, 0, rare)) / self.span  # what happened, happens


def fitted(lengths: np.ndarray, span: float) -> Tail:
    """A tail to the longest silences, by probability-weighted moments (Hosking and Wallis, 1987)."""
    lengths = np.sort(lengths)
    tail = min(TAIL, len(lengths) // 2)
    if tail < LEAST:
        above = float(lengths[-1]) if len(lengths) else 0.0
        return Tail(lengths, above, 0.0, max(above, 0.01), span)
    above = float(lengths[-tail - 1])
    excess = lengths[-tail:] - above
    rank = (np.arange(1, tail + 1) - 0.35) / tail
    mean, weighted = excess.mean(), ((1 - rank) * excess).mean()
    rest = mean - 2 * weighted
    if rest <= 1e-9:  # they hardly differ
        return Tail(lengths, above, 0.0, max(mean, 1e-3), span)
    return Tail(lengths, above, 2 - mean / rest, 2 * mean * weighted / rest, span)


def timeouts_of(rules: list[Rule]) -> np.ndarray:
    """For each rule, evenly likely times after which the first follower gives up."""
    late = 1 - (np.arange(STEPS) + 0.5) / STEPS
    return np.stack([rule.longest - (rule.longest - rule.shortest) * late ** (1 / rule.followers)
                     for rule in rules])


def election_rates(tail: Tail, rules: list[Rule]) -> np.ndarray:
    """Needless elections a second for each rule. A silence is one if it outlasts the first timeout."""
    return tail.rate(timeouts_of(rules)).mean(axis=1)


def unseen(silences: Silences, rules: list[Rule]) -> np.ndarray:
    """The same of what never happened: one silence longer than all in the measured time, and longer ones as
    rarely as a power law has them."""
    longest = max(silences.lengths.max(initial=0), SHORTEST)
    return np.minimum((timeouts_of(rules) / longest) ** -POWER, 1).mean(axis=1) / silences.span


def resampled(silences: Silences, random: np.random.Generator) -> np.ndarray:
    """Lengths as another measurement might have had them: whole blocks of time are drawn."""
    blocks = (silences.starts - silences.starts.min(initial=0)) // (silences.span / BLOCKS + 1e-9)
    drawn = np.bincount(random.integers(0, BLOCKS, BLOCKS), minlength=BLOCKS)
    return np.repeat(silences.lengths, drawn[np.clip(blocks.astype(int), 0, BLOCKS - 1)])
