# SPDX-License-Identifier: MIT
"""How long disks and hosts stand still: from what watch-hosts noted each second, and from etcd's metrics."""

from __future__ import annotations

import io
import re
from pathlib import Path
from typing import NamedTuple

import numpy as np
import pandas as pd

from neural_consensus.importers.program import Refusal, note
from neural_consensus.importers.text import read_log_or_lines, read_text
from neural_consensus.timeouts.columns import columns_of
from neural_consensus.timeouts.periods import overlaps, span_text
from neural_consensus.timeouts.silences import Silences

SLOW = 0.05  # s, from which on a write or a timer counts as a stall
COLUMNS = ["time_s", "timer_late_s", "disk_write_s"]
HISTOGRAM = "etcd_disk_wal_fsync_duration_seconds_bucket"
SAMPLE = r"^\s*{}(?:\{{(.*)\}})?\s+(\S+)"  # of a metric: its labels and its value
LABEL = re.compile(r'(\w+)="([^"]*)"')
POINTS = 50  # that stand for the writes of a bucket, at most


class Disk(NamedTuple):
    """One that a server writes to."""

    usual: float  # s of a synced write
    stalls: Silences


def read_host_file(path: Path) -> np.ndarray:
    """The rows of a file FILE.host beside a recording of watch-hosts, one for each second."""
    header = ",".join(COLUMNS) + "\n"
    lines = list(read_log_or_lines(str(path), lambda _: False))
    if len(lines) > 2 and not lines[-1].endswith("\n") and lines[0] == header:
        lines.pop()  # still being written
    try:
        rows = pd.read_csv(io.StringIO("".join(lines).replace(header, "")), header=None, dtype=float).values
    except ValueError:
        rows = np.empty((0, 0))
    is_plain = lines[0] == header and rows.shape[1] == len(COLUMNS) and np.isfinite(rows).all()
    return rows if is_plain else columns_of(lines, COLUMNS)


def stalls_of(rows: np.ndarray, left_out: np.ndarray) -> tuple[Silences, Disk]:
    """Those of the host and of its disk."""
    rows = rows[~overlaps(left_out, rows[:, 0] - rows[:, 1:].max(axis=1), rows[:, 0])]
    times, lates, writes = rows[np.argsort(rows[:, 0], kind="stable")].T
    span = max(len(times), 1)
    # A write that hangs is seen again each second, and longer each time.
    stalled = np.append(writes[1:] < writes[:-1] + 0.5, True)[:len(writes)] & (writes >= SLOW)
    # Stalls below a second are met by one write in as many as fit into it.
    disk = Silences(writes[stalled], (times - writes)[stalled], span, np.maximum(1 / writes[stalled], 1))
    host = Silences(lates[lates >= SLOW], (times - lates)[lates >= SLOW], span)
    return host, Disk(float(np.median(writes)) if len(writes) else 0, disk)


def read_metrics(path: Path) -> list[Disk]:
    """A page of etcd's metrics that was saved when the file was written last. It may be of several servers,
    which further labels tell apart."""
    text = read_text(str(path))
    histograms: dict[frozenset[tuple[str, str]], dict[float, float]] = {}
    try:
        starts = {frozenset(LABEL.findall(labels)): float(value)
                  for labels, value in _samples("process_start_time_seconds", text)}
        for text_of_labels, count in _samples(HISTOGRAM, text):
            labels = dict(LABEL.findall(text_of_labels))
            most = float(labels.pop("le", ""))
            buckets = histograms.setdefault(frozenset(labels.items()), {})
            buckets[most] = max(buckets.get(most, 0), int(float(count)))
        spans = [path.stat().st_mtime - starts.get(server, max(starts.values())) for server in histograms]
    except (ValueError, OverflowError):
        raise Refusal("expected a whole page of metrics, with process_start_time_seconds") from None
    if min(spans, default=0) <= 0 or any(np.inf not in buckets for buckets in histograms.values()):
        raise Refusal("expected a whole page of etcd's metrics, saved after the process began")
    changes = [float(value) for _, value in _samples("etcd_server_leader_changes_seen_total", text)]
    note(f"{path}: by the date of the file it covers {span_text(max(spans))}"
         + (f", in which etcd saw {max(changes):.0f} changes of the leader" if changes else ""))
    return [_disk_of(sorted(buckets.items()), span) for buckets, span in zip(histograms.values(), spans)]


def _samples(name: str, text: str) -> list[tuple[str, str]]:
    return re.findall(SAMPLE.format(name), text, re.MULTILINE)


def _disk_of(buckets: list[tuple[float, float]], span: float) -> Disk:
    """Writes are spread evenly over the logarithm of their bucket, and the longest is at its end."""
    lengths: list[float] = []
    counts: list[float] = []
    before, below, usual = 0.0, 0.0, 0.0
    for most, count in buckets:
        within, longest = count - before, most if np.isfinite(most) else 2 * below
        if before < buckets[-1][1] / 2 <= count:
            usual = longest
        if longest > SLOW and within > 0:
            if not np.isfinite(most):
                note(f"{within:.0f} writes took over {below:g} s, and are taken for up to {longest:g} s: the "
                     "advice may be too short for them")
            points, least = int(min(within, POINTS)), max(below, SLOW)
            lengths += list(least * (longest / least) ** (np.arange(1, points + 1) / points))
            counts += [within / points] * points
        before, below = count, most
    return Disk(usual, Silences(np.array(lengths), np.full(len(lengths), np.nan), span, np.array(counts)))
