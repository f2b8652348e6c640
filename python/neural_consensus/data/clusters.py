# SPDX-License-Identifier: MIT
"""A run as a central monitor sees it: the rows of all observers side by side, and which server has which
fault."""

from __future__ import annotations

import re
from typing import NamedTuple

import numpy as np

from neural_consensus.data.readers import NO_LABEL, Fault, Rows, RunFolder, Shard
from neural_consensus.data.stretches import ends_of_windows
from neural_consensus.model_host import CAUSES

# By the kind of a fault, or the resource that degrades, since shards and older runs lack the column `cause`.
CAUSE_OF = {"slow-cpu": "processor", "cpu": "processor", "queue": "processor", "heap": "memory",
            "slow-disk": "disk", "disk-stall": "disk", "disk": "disk",
            "slow-link": "link", "omission": "link", "nic": "link"}


class Cluster(NamedTuple):
    """Server 1 has the index 0."""

    time_s: np.ndarray  # [ticks]
    rows: np.ndarray  # float32 [ticks, observers, peers, features]; 0 where none is seen
    is_seen: np.ndarray  # bool [ticks, observers, peers]: whether the observer is up and watches the peer
    labels: np.ndarray  # int64 [ticks, observers, peers]: the class's place in CLASSES, or -1 if left out
    causes: np.ndarray  # bool [ticks, servers, CAUSES]: whether the server has such a fault
    faults: list[Fault]  # all rows of faults.csv


def cause_of(fault: Fault) -> str | None:
    """Faults of paths between servers belong to none of them."""
    resource = re.search(r"resource=(\w+)", fault.detail)
    return CAUSE_OF.get(resource[1] if resource else fault.kind) if fault.target.isdecimal() else None


def cluster_of(source: RunFolder | Shard, features: list[str], all_windows: bool) -> Cluster:
    read = Rows(features)
    truth, order = source.read(read).by_pair()
    faults = [fault for fault in source.faults() if cause_of(fault)]
    time_ns, ticks = np.unique(truth.time_ns, return_inverse=True)
    servers = int(max(truth.observer.max(initial=0), truth.target.max(initial=0),
                      *(int(fault.target) for fault in faults)))
    shape, places = (len(time_ns), servers, servers), (ticks, truth.observer - 1, truth.target - 1)
    cluster = Cluster(time_ns / 1e9, np.zeros((*shape, len(features)), np.float32), np.zeros(shape, bool),
                      np.full(shape, NO_LABEL, np.int64), np.zeros((*shape[:2], len(CAUSES)), bool),
                      source.faults())
    cluster.rows[places], cluster.is_seen[places] = read.values[order], True
    counted = ends_of_windows(truth, 1, all_windows)
    cluster.labels[tuple(place[counted] for place in places)] = truth.label[counted]
    for fault in faults:
        lasts = (fault.start_s <= cluster.time_s) & (cluster.time_s < fault.end_s)
        cluster.causes[lasts, int(fault.target) - 1, CAUSES.index(str(cause_of(fault)))] = True
    return cluster
