# SPDX-License-Identifier: MIT
"""Pauses of a server's own process: from the log of its JVM, or a table of import-pauses."""

import re

import numpy as np

from neural_consensus.importers.jvm_log import name_longest, read_pauses
from neural_consensus.importers.jvm_rotation import seconds_around
from neural_consensus.importers.jvm_timeline import rows_of
from neural_consensus.messages import note
from neural_consensus.importers.text import read_text
from neural_consensus.timeouts.columns import columns_of
from neural_consensus.timeouts.periods import covered, overlaps, total
from neural_consensus.timeouts.silences import SHORTEST, Silences

BETWEEN = 0.02  # s; closer pauses count as one, since a server hardly sends a heartbeat between them
TABLE = re.compile(r"\bpause_s\b", re.IGNORECASE)


def read_log(files: list[str], left_out: np.ndarray) -> Silences:
    """The files are those of one log. Its times are dates if it has them, and otherwise the JVM's uptime."""
    pauses = read_pauses(files)
    rows = np.array([row[:2] for row in rows_of(pauses, prefers_dates=True)])
    is_left_out = overlaps(left_out, rows[:, 0], rows.sum(axis=1))
    name_longest("pauses within --leave-out", [pause for pause, is_out in zip(pauses, is_left_out) if is_out])
    if rows.max() < 1e9 < left_out.max(initial=0):
        note(f"{files[0]} has no dates, so --leave-out acts on it only with seconds of uptime")
    before, after = seconds_around(pauses, files)
    watched = np.array([[rows[:, 0].min() - before, rows.sum(axis=1).max() + after]])
    return _silences(rows[~is_left_out], total(watched) - total(covered([watched, left_out], 2)))


def read_table(file: str) -> Silences:
    rows = columns_of(read_text(file).splitlines(keepends=True), ["start_s", "pause_s"])
    found = _silences(rows, rows.sum(axis=1).max() - rows[:, 0].min())
    return found._replace(starts=np.full(len(found.starts), np.nan))  # a table has only relative times


def _silences(rows: np.ndarray, span: float) -> Silences:
    begins, ends = covered([np.column_stack([rows[:, 0], rows.sum(axis=1) + BETWEEN])], 1).T
    return Silences(ends - begins - BETWEEN, begins, max(span, SHORTEST))
