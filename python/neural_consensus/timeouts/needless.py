# SPDX-License-Identifier: MIT
"""How often a healthy leader would be replaced with a setting, from what was measured."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from neural_consensus.timeouts.paths import Heartbeats, Pair
from neural_consensus.timeouts.silences import (REPLICATES, Rule, Silences, election_rates, fitted, resampled,
                                                shared_silences, unseen)
from neural_consensus.timeouts.systems import Behaviour
from neural_consensus.timeouts.tcp import over_tcp

MONTH = 30 * 24 * 3600.0  # s
SHARED = 0.3  # of what happens to one leader may as well happen to any other


class Rates(NamedTuple):
    """Elections a month, for each behaviour that was asked for."""

    expected: np.ndarray
    low: np.ndarray  # the interval of 95 %
    high: np.ndarray


def rule_of(behaviour: Behaviour, servers: int) -> Rule:
    """Whose silence ends a leader's time."""
    count = {"one": 1, "turn": servers // 3 + 1}.get(behaviour.votes, servers // 2 + 1)
    if behaviour.lease:
        return Rule(min(count, servers - servers // 2), behaviour.lease, behaviour.lease)
    return Rule(count, behaviour.shortest, behaviour.longest)


class Leaders:
    """What happened to each host's heartbeats, and to its disk."""

    def __init__(self, paths: dict[Pair, Heartbeats], disks: dict[int, Silences], servers: int) -> None:
        self.servers = servers
        self.disks = disks
        self.paths = {leader: [path for (sender, _), path in paths.items() if sender == leader]
                      for leader in sorted({sender for sender, _ in paths})}

    def silences(self, leader: int, count: int, heartbeat: float) -> Silences:
        """Those that `count` followers shared, or all of them where fewer measured. All systems use TCP,
        which makes losses longer."""
        paths = [over_tcp(path, heartbeat) for path in self.paths[leader]]
        found = shared_silences(paths, min(count, len(paths)))
        # A system that sends more often than was measured is heard until later, by half of the difference.
        sooner = max(min(path.period for path in paths) - heartbeat, 0) / 2
        return found._replace(lengths=np.maximum(found.lengths - sooner, 0))

    def rates(self, behaviours: list[Behaviour]) -> Rates:
        """Leadership stays long where it is good, so leaders count by how long they last."""
        rules = [rule_of(behaviour, self.servers) for behaviour in behaviours]
        waits = np.array([behaviour.waits_for_disk for behaviour in behaviours])
        turns = behaviours[0].votes == "turn"
        sums = []
        for leader in self.paths:
            found = np.zeros((1 + 2 * REPLICATES, len(rules)))
            kinds = [(rule.followers, behaviour.heartbeat) for rule, behaviour in zip(rules, behaviours)]
            for count, heartbeat in sorted(set(kinds)):
                mine = np.array([kind == (count, heartbeat) for kind in kinds])
                shared, any_one = (all_rates(self.silences(leader, each, heartbeat), np.array(rules)[mine])
                                   for each in (count, 1))
                found[:, mine] += np.minimum(shared, any_one)  # one is silent as often at least
            if leader in self.disks and waits.any():
                found[:, waits] += all_rates(self.disks[leader], np.array(rules)[waits])
            sums.append(found)
        each = np.stack(sums)
        each = np.maximum((1 - SHARED) * each + SHARED * each.mean(axis=0), 1e-15)
        both = MONTH * (each.mean(axis=0) if turns else len(each) / (1 / each).sum(axis=0))
        return Rates(both[0], np.percentile(both[1:-REPLICATES], 2.5, axis=0),
                     np.percentile(both[-REPLICATES:], 97.5, axis=0))


def all_rates(silences: Silences, rules: np.ndarray) -> np.ndarray:
    """Elections a second by rule: as measured; as other measurements might have been; and the same with what
    may happen although this measurement was too short for it."""
    random = np.random.default_rng(1)  # the same draws for all silences of a leader
    each = [Rule(int(count), shortest, longest) for count, shortest, longest in rules]
    drawn = np.stack([election_rates(fitted(resampled(silences, random), silences.span), each)
                      for _ in range(REPLICATES)])
    more = random.exponential(size=(REPLICATES, 1)) * unseen(silences, each)
    measured = election_rates(fitted(silences.lengths, silences.span), each)
    return np.concatenate([[measured], drawn, drawn + more])
