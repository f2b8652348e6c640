# SPDX-License-Identifier: MIT
"""How often a healthy leader would be replaced with a setting, from what was measured."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from neural_consensus.timeouts.behaviour import Behaviour
from neural_consensus.timeouts.measurement import Cluster, Measurement
from neural_consensus.timeouts.silences import Rule, Silences, election_rates, shared_silences

MONTH = 30 * 24 * 3600.0  # s
SHARED = 0.3  # of what happens to one leader may as well happen to any other


class Rates(NamedTuple):
    """Elections a month."""

    expected: float
    low: float  # the interval of 95 %
    high: float
    bound: float  # that advice has to keep


class Cause(NamedTuple):
    """One way in which a leader falls silent."""

    kind: str  # unheard, deaf, host, process or disk
    host: str
    silences: Silences


def rule_of(behaviour: Behaviour, servers: int) -> Rule:
    """Whose silence ends a leader's time."""
    count = {"one": 1, "turn": servers - 2 * servers // 3}.get(behaviour.votes, servers // 2 + 1)
    if behaviour.lease:
        return Rule(min(count, servers - servers // 2), behaviour.lease, behaviour.lease)
    return Rule(count, behaviour.shortest, behaviour.longest)


def causes_in(cluster: Cluster, behaviour: Behaviour, servers: int) -> list[list[Cause]]:
    """For each host as the leader. Paths that were not measured are taken to be silent with the others."""
    found = []
    for leader in cluster.hosts:
        causes = []
        ways = [("unheard", 0, rule_of(behaviour, servers).followers), ("deaf", 1, servers - servers // 2)]
        for kind, end, count in ways[:2 if behaviour.steps_down else 1]:
            paths = [path for pair, path in cluster.paths.items() if pair[end] == leader]
            if paths:
                needed = max(count - (servers - 1 - len(paths)), 1)
                causes.append((kind, shared_silences(paths, needed, behaviour.heartbeat)))
        if leader in cluster.stalls:
            causes.append(("host", cluster.stalls[leader]))
        if leader in cluster.disks and behaviour.waits_for_disk:
            causes.append(("disk", cluster.disks[leader].stalls))
        found.append([Cause(kind, cluster.name_of(leader), silences) for kind, silences in causes])
    return [causes for causes in found if causes]


def causes_anywhere(measured: Measurement, behaviour: Behaviour) -> list[Cause]:
    """Those of files that do not tell their host."""
    pages = measured.pages.items() if behaviour.waits_for_disk else []
    return [*(Cause("process", name, pauses) for name, pauses in measured.logs.items()),
            *(Cause("disk", name, disk.stalls) for name, disk in pages)]


def rates_of(measured: Measurement, behaviour: Behaviour) -> Rates:
    """By the worst of all that was measured apart."""
    rules = [rule_of(behaviour, measured.servers)]

    def rates(causes: list[Cause], *kinds: str) -> np.ndarray:
        found = [election_rates(cause.silences, rules)[:, 0] for cause in causes if cause.kind in kinds]
        return np.array(found or [np.zeros(4)])

    anywhere = causes_anywhere(measured, behaviour)
    worst = np.zeros(4)
    for cluster in measured.clusters:
        # One stall of a host is often seen in several ways, so only the most frequent counts.
        each = np.array([rates(causes, "unheard", "deaf", "host").max(axis=0) + rates(causes, "disk")[0]
                         for causes in causes_in(cluster, behaviour, measured.servers)])
        each += rates(anywhere, "process").max(axis=0)  # all servers run the same program
        # It is worst for the cluster if the slowest disk is on the best host.
        disks = np.concatenate([np.sort(rates(anywhere, "disk"), axis=0)[::-1], np.zeros_like(each)])
        each = np.sort(each, axis=0) + disks[:len(each)]
        each = np.maximum((1 - SHARED) * each + SHARED * each.mean(axis=0), 1e-15)
        # Leadership stays long where it is good, so leaders count by how long they last.
        mean = each.mean(axis=0) if behaviour.votes == "turn" else len(each) / (1 / each).sum(axis=0)
        worst = np.maximum(worst, mean)
    return Rates(*MONTH * worst)
