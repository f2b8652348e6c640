# SPDX-License-Identifier: MIT
"""The reader of recordings of heartbeats. importers/heartbeats.py has the rules for all that is not plain;
model/codec/recording-table.h has the same ones for C++."""

import io
from argparse import Namespace
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.heartbeats import heartbeats
from neural_consensus.importers.ping import is_ping
from neural_consensus.importers.ping_heartbeats import PingRecording
from neural_consensus.importers.program import Refusal
from neural_consensus.importers.servers import Servers
from neural_consensus.importers.text import read_log_or_lines, unpacked

KINDS = {"observer": "int32", "target": "int32", "seq": "int64", "sent_s": "float64", "arrived_s": "float64"}
PAIR = ["observer", "target"]
NO_OPTIONS = Namespace(**dict.fromkeys("sent arrived seq observer target unit lost interval".split()))


def read_recording(path: Path | str, servers: Servers | None = None) -> pd.DataFrame:
    """The rows of a table or a log of ping, each pair's in the order of sending. Observer and target are 0
    where the file has none. `servers` gives names the same numbers in several files."""
    table = _plain(unpacked(path))
    if table is None:
        table = _parsed(io.StringIO(_converted(str(path), servers)))
        table = table.sort_values("sent_s", kind="stable", ignore_index=True)
    return table


def pairs_of(table: pd.DataFrame) -> dict[tuple[int, int], pd.DataFrame]:
    """By observer and target."""
    return {(int(observer), int(target)): rows for (observer, target), rows in table.groupby(PAIR)}


def halved(sent: np.ndarray, arrived: np.ndarray) -> np.ndarray:
    """When heartbeats would have arrived, from when answers to pings did. What a queue adds, it adds to both
    directions, but a packet waits for the end of a stall only once. --topology=round-trips:FILE does the
    same."""
    trips = arrived - sent
    least = np.fmin.reduce(trips)
    more = trips - least
    return sent + least / 2 + np.where(more > least, more, more / 2)


def _parsed(text: io.IOBase) -> pd.DataFrame:
    table = pd.read_csv(text, dtype=KINDS, index_col=False, keep_default_na=False,
                        na_values={"arrived_s": ""})
    return table.reindex(columns=list(KINDS), fill_value=0)


def _plain(text: bytes) -> pd.DataFrame | None:
    """The table of a file as the programs write it, to which no rule applies. This is a hundred times as
    fast."""
    header = ",".join(KINDS).encode() + b"\n"
    if not text.startswith(header) or not text.endswith(b"\n") or text.count(b",") != 4 * text.count(b"\n"):
        return None
    try:
        table = _parsed(io.BytesIO(text))
    except (ValueError, OverflowError):
        return None
    is_odd = table.arrived_s.isin([0, -1]) | (table[PAIR] < 1).any(axis=1) | ~(table.sent_s.abs() < 3e9)
    return None if table.empty or is_odd.any() or (table.groupby(PAIR).sent_s.diff() < 0).any() else table


def _converted(path: str, servers: Servers | None) -> str:
    content = read_log_or_lines(path, is_ping)
    if not isinstance(content, str):
        return "\n".join(heartbeats(content, NO_OPTIONS, servers))
    if servers and servers.names:
        raise Refusal("a log of ping beside recordings with names, expected recordings of one form")
    pings, text = PingRecording(NO_OPTIONS), io.StringIO()
    pings.add(content)
    pings.write(text)
    return text.getvalue()
