# SPDX-License-Identifier: MIT
"""Pauses of a server's own process: from the log of its garbage collector, or a table of import-pauses."""

from __future__ import annotations

import re
from pathlib import Path

import numpy as np

from neural_consensus.import_pauses import in_order
from neural_consensus.importers.gc_log import NUMBER, number, pauses_of
from neural_consensus.importers.text import read_text
from neural_consensus.timeouts.columns import columns_of
from neural_consensus.timeouts.periods import covered
from neural_consensus.timeouts.silences import SHORTEST, Silences

BETWEEN = 0.02  # s between two pauses, in which a server hardly sends a heartbeat
LOG = re.compile(r"GC\(\d+\) |\[(Full )?GC[ \[]|\[gc[ ,\]]")
# Other stops than collections, with their length in ns, s or ms.
STOPS = {r"Safepoint .*Total: (\d+) ns": 1e-9, rf"threads were stopped: ({NUMBER}) seconds": 1,
         rf"Allocation Stall .* ({NUMBER})ms": 1e-3}
IDLE = 3600  # s without a pause that count as measured, at most: the log may lack a part
TABLE = re.compile(r"\bpause_s\b", re.IGNORECASE)


def is_log(start: str) -> bool:
    """By the start of a file."""
    return bool(LOG.search(start) or TABLE.search(start))


def read_log(path: Path) -> Silences:
    """Pauses that follow each other at once are one. One that is logged in two ways counts twice."""
    text = read_text(str(path))
    rows = (np.array([pause[:2] for pause in in_order(pauses_of(text))]) if LOG.search(text) else
            columns_of(text.splitlines(keepends=True), ["start_s", "pause_s"]))
    begins, ends = covered([np.column_stack([rows[:, 0], rows.sum(axis=1) + BETWEEN])], 1).T
    stops = [unit * number(length) for form, unit in STOPS.items() for length in re.findall(form, text)]
    lengths = np.append(ends - begins - BETWEEN, stops)
    span = np.minimum(np.diff(ends, prepend=begins[0]), IDLE).sum()
    return Silences(lengths, np.full(len(lengths), np.nan), max(float(span), SHORTEST))
