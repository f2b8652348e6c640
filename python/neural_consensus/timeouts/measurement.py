# SPDX-License-Identifier: MIT
"""Whatever was measured of a network and its hosts. files.py reads it."""

from __future__ import annotations

from dataclasses import dataclass, field

import numpy as np

from neural_consensus.timeouts.disks import Disk
from neural_consensus.timeouts.paths import Pair, Path
from neural_consensus.timeouts.periods import covered, total
from neural_consensus.timeouts.silences import ENOUGH, Silences

LONG = 0.99 * ENOUGH  # s in common: recordings of that length never begin at the same moment
FINE = 0.25  # s between two probes, at most, for them to show silences that matter


@dataclass
class Cluster:
    """Hosts whose paths were measured together."""

    paths: dict[Pair, Path]
    names: dict[int, str] = field(default_factory=dict)
    stalls: dict[int, Silences] = field(default_factory=dict)  # of each host as a whole
    disks: dict[int, Disk] = field(default_factory=dict)

    @property
    def hosts(self) -> list[int]:
        """Their numbers."""
        return sorted({host for pair in self.paths for host in pair})

    @property
    def common(self) -> np.ndarray:
        """The periods in which all paths were measured."""
        return covered([path.watched for path in self.paths.values()], len(self.paths))

    def name_of(self, host: int) -> str:
        """For people."""
        return self.names.get(host, f"host {host}")


@dataclass
class Measurement:
    """What is known of one cluster of servers."""

    network: Cluster  # of which simulations get a copy
    clusters: list[Cluster]  # each is judged by itself, so that none fills the gaps of another
    pages: dict[str, Disk] = field(default_factory=dict)  # disks of any host, by their file
    logs: dict[str, Silences] = field(default_factory=dict)  # pauses of a server's process, likewise
    hearers: int = 0  # hosts that measured
    step: float = 0  # s between two probes, in the coarsest file
    is_simulated: bool = False  # whether the heartbeats are those of a simulation on the given network
    remarks: list[str] = field(default_factory=list)  # on what was left out or corrected

    @property
    def servers(self) -> int:
        """How many there are."""
        return len(self.network.hosts)

    @property
    def seconds(self) -> float:
        """How long the network was measured."""
        return min(total(cluster.common) for cluster in self.clusters)

    @property
    def is_enough(self) -> bool:
        """Whether it can show that a shorter timeout is safe."""
        return min(self.seconds, self.logged or np.inf) >= LONG and self.step <= FINE

    @property
    def logged(self) -> float:
        """Seconds that all logs cover together."""
        return sum(log.span for log in self.logs.values())

    @property
    def disks(self) -> list[Disk]:
        """All that were measured."""
        return [*self.pages.values(), *(disk for each in self.clusters for disk in each.disks.values())]

    @property
    def usual_write(self) -> float:
        """A synced write on a usual host, s; as ns3::NodeDisk has it where none was measured."""
        return max(float(np.median([disk.usual for disk in self.disks])), 1e-6) if self.disks else 0.0002
