# SPDX-License-Identifier: MIT
"""How long disks stand still: from what watch-hosts noted each second, and from etcd's own metrics."""

from __future__ import annotations

import io
import re
from pathlib import Path
from typing import NamedTuple

import numpy as np
import pandas as pd

from neural_consensus.importers.program import Refusal
from neural_consensus.importers.text import unpacked
from neural_consensus.timeouts.silences import Silences

SLOW = 0.05  # s, from which on a write counts as a stall
BUCKET = re.compile(r'^etcd_disk_wal_fsync_duration_seconds_bucket\{le="([^"]+)"\} (\S+)', re.MULTILINE)
STARTED = re.compile(r"^process_start_time_seconds (\S+)", re.MULTILINE)


class Disk(NamedTuple):
    """One that a server writes to."""

    usual: float  # s of a synced write
    stalls: Silences


def read_host_file(path: Path) -> Disk:
    """The file FILE.host beside a recording of watch-hosts: a synced write each second."""
    table = pd.read_csv(io.BytesIO(unpacked(path)))
    if list(table.columns) != ["time_s", "timer_late_s", "disk_write_s"] or len(table) < 2:
        raise Refusal("expected the columns time_s, timer_late_s and disk_write_s, with some rows")
    writes, times = table.disk_write_s.to_numpy(), table.time_s.to_numpy()
    # A write that hangs is seen again each second, and longer each time.
    ended = np.append(writes[1:] < writes[:-1] + 0.5, True)
    stalled = ended & (writes >= SLOW)
    # Stalls below a second are met by one write in as many as fit into it.
    met = np.maximum(np.round(1 / writes[stalled]), 1).astype(int)
    return Disk(float(np.median(writes)),
                Silences(np.repeat(writes[stalled], met), np.repeat(times[stalled] - times[0], met),
                         float(times[-1] - times[0])))


def is_metrics(text: bytes) -> bool:
    """Whether it is a page of etcd's metrics."""
    return b"etcd_disk_wal_fsync_duration_seconds_bucket" in text


def read_metrics(path: Path) -> Disk:
    """A page of etcd's metrics that was saved when the file was written last."""
    text = path.read_text(errors="replace")
    started = STARTED.search(text)
    span = path.stat().st_mtime - float(started[1]) if started else 0
    if span <= 0:
        raise Refusal("no process_start_time_seconds before the file was written, expected a whole page")
    lengths: list[float] = []
    before, below, usual = 0.0, 0.0, 0.0
    buckets = [(float(most), float(count)) for most, count in BUCKET.findall(text)]
    for most, count in buckets:
        within = int(count - before)
        if before < buckets[-1][1] / 2 <= count:
            usual = most
        if below >= SLOW and within > 0:  # evenly in their logarithm
            longest = most if np.isfinite(most) else 2 * below
            lengths += list(below * (longest / below) ** ((np.arange(within) + 0.5) / within))
        before, below = count, most
    starts = np.random.default_rng(1).uniform(0, span, len(lengths))  # nobody knows when
    return Disk(usual, Silences(np.array(lengths), starts, span))
