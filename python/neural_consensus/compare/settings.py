# SPDX-License-Identifier: MIT
"""The settings of timeouts and phi accrual that a comparison tries."""

import math
from dataclasses import dataclass

import numpy as np

TIMEOUT, PHI = "fixed-timeout", "phi-gaussian"
TIMEOUT_PERIODS = 0.9 + np.geomspace(0.11, 40, 80)  # from 1.01 on, in steps of 1 to 8 %
PHI_THRESHOLDS = np.geomspace(0.4, 300, 16)
ALONE = 0  # the quorum of a detector without gossip


@dataclass(frozen=True)
class Setting:
    family: str
    limit: float  # the timeout in seconds, or the threshold of phi
    quorum: int = ALONE  # observers that have to agree
    min_std_s: float = 0  # of phi

    @property
    def text(self) -> str:
        """As --detector takes it, and as replay-detectors writes it."""
        gossip = f"gossip={self.quorum}," if self.quorum != ALONE else ""
        if self.family == TIMEOUT:
            return f"{TIMEOUT}:{gossip}timeout={self.limit:.4g}"
        return f"{PHI}:{gossip}min-std={self.min_std_s:.4g},threshold={self.limit:.4g}"


@dataclass(frozen=True)
class Cluster:
    """What the settings depend on."""

    servers: int
    observers: int  # of each server
    period_s: float  # of the heartbeats

    @property
    def can_gossip(self) -> bool:
        """A replay sees all votes only if each server watches all others."""
        return self.observers == self.servers - 1 > 1

    @property
    def usual_quorum(self) -> int:
        """About three quarters of the observers: 2 of 2 or 3, 3 of 4, 4 of 5 or 6."""
        return max(2, (3 * self.observers + 1) // 4) if self.can_gossip else ALONE

    @property
    def quorums(self) -> list[int]:
        if not self.can_gossip:
            return [ALONE]
        return sorted({ALONE, 1, 2, math.ceil(self.observers / 2), self.usual_quorum, self.observers})


def untuned_timeout(cluster: Cluster, timeout_s: float) -> Setting:
    return Setting(TIMEOUT, timeout_s, cluster.usual_quorum)


def grid_of(cluster: Cluster, timeout_s: float) -> list[Setting]:
    timeouts = [timeout_s, *(cluster.period_s * TIMEOUT_PERIODS)]
    grid = []
    for quorum in cluster.quorums:
        grid += [Setting(TIMEOUT, timeout, quorum) for timeout in timeouts]
        for min_std_s in (cluster.period_s / 100, cluster.period_s / 10, cluster.period_s):
            grid += [Setting(PHI, threshold, quorum, min_std_s) for threshold in PHI_THRESHOLDS]
    return list({setting.text: setting for setting in grid}.values())
