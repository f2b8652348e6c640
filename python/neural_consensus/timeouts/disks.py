# SPDX-License-Identifier: MIT
"""How long disks and hosts stand still: from what watch-hosts noted each second, and from etcd's metrics."""

import io
import re
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.packed import comment_in
from neural_consensus.messages import Refusal, note, refusing
from neural_consensus.importers.text import read_log_or_lines, read_text
from neural_consensus.timeouts.columns import columns_of
from neural_consensus.timeouts.measurement import Measurement
from neural_consensus.timeouts.periods import overlaps, span_text
from neural_consensus.timeouts.rotation import is_empty
from neural_consensus.timeouts.silences import Silences

SLOW = 0.05  # s, from which on a write or a timer counts as a stall
COLUMNS = ["time_s", "timer_late_s", "disk_write_s"]
HISTOGRAM = "etcd_disk_wal_fsync_duration_seconds_bucket"
SAMPLE = r"(?m)^[ \t]*{}(?:\{{(.*)\}})?[ \t]+(\S+)"  # of a metric: its labels and its value
LABEL = re.compile(r'\b(\w+)="([^"]*)"')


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


def stalls_of(host: str, files: set[Path], left_out: np.ndarray, found: Measurement) -> list[Silences]:
    """Those of a host and of its disk, from its files .host. `found` is told of the disk."""
    parts = []
    for file in [file for file in files if not is_empty(file)] or files:
        with refusing(str(file)):
            parts.append(read_host_file(file))
            found.folders.add(comment_in(file, "disk") or "its recording")
    rows = np.concatenate(parts)
    rows = rows[~overlaps(left_out, rows[:, 0] - rows[:, 1:].max(axis=1), rows[:, 0])]
    times, lates, writes = rows[np.argsort(rows[:, 0], kind="stable")].T
    # A write that hangs is seen again each second, and longer each time.
    stalled = np.append(writes[1:] < writes[:-1] + 0.5, True)[:len(writes)] & (writes >= SLOW)
    found.writes += [float(np.median(writes))] if len(writes) else []
    return [Silences(lengths[kept], (times - lengths)[kept], len(times), kind, host)
            for kind, lengths, kept in (("host", lates, lates >= SLOW), ("disk", writes, stalled))]


def read_metrics(path: Path, found: Measurement) -> None:
    """Adds a page of etcd's metrics that was saved when the file was written last. It may be of several
    servers, which further labels tell apart. A write counts as long as the upper end of its bucket."""
    text = read_text(str(path))
    histograms: dict[frozenset[tuple[str, str]], dict[float, float]] = {}
    try:
        starts = {frozenset(LABEL.findall(labels)): float(value)
                  for labels, value in re.findall(SAMPLE.format("process_start_time_seconds"), text)}
        for text_of_labels, count in re.findall(SAMPLE.format(HISTOGRAM), text):
            labels = dict(LABEL.findall(text_of_labels))
            most = float(labels.pop("le", ""))
            buckets = histograms.setdefault(frozenset(labels.items()), {})
            buckets[most] = max(buckets.get(most, 0), int(float(count)))
        spans = [path.stat().st_mtime - starts.get(server, max(starts.values())) for server in histograms]
    except (ValueError, OverflowError):
        raise Refusal("expected a whole page of metrics, with process_start_time_seconds") from None
    if min(spans, default=0) <= 0 or any(np.inf not in each or len(each) < 2 for each in histograms.values()):
        raise Refusal("expected a whole page of etcd's metrics, saved after the process began")
    note(f"{path}: by the date of the file it covers {span_text(max(spans))}")
    for place, (buckets, span) in enumerate(zip(histograms.values(), spans)):
        found.writes.append(min(most for most in buckets if buckets[most] >= buckets[np.inf] / 2))
        ends, counts = np.array(sorted(buckets.items())).T
        lengths, counts = np.minimum(ends, 2 * ends[-2]), np.diff(counts, prepend=0)
        if counts[-1] > 0:
            note(f"{counts[-1]:.0f} writes took over {ends[-2]:g} s, and count as {lengths[-1]:g} s: the "
                 "advice may be too short for them")
        slow = (lengths > SLOW) & (counts > 0)
        name = f"{path} ({place + 1})" if place else str(path)
        found.files.append(Silences(lengths[slow], np.nan * lengths[slow], span, "page", name, counts[slow]))
