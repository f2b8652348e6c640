# SPDX-License-Identifier: MIT
"""The reader of recordings of heartbeats. importers/heartbeats.py has the rules for all that is not plain;
model/codec/recording-table.h has the same ones for C++."""

import io
import itertools
from argparse import Namespace
from collections.abc import Iterable, Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.heartbeats import heartbeats
from neural_consensus.importers.ping import Log, is_ping
from neural_consensus.importers.ping_heartbeats import PingRecording
from neural_consensus.importers.program import Refusal
from neural_consensus.importers.round_trips import Arrivals, check_spans
from neural_consensus.importers.servers import Servers
from neural_consensus.importers.text import decoded, read_log_or_lines, unpacking

KINDS = {"observer": "int32", "target": "int32", "seq": "int64", "sent_s": "float64", "arrived_s": "float64"}
HEADER = ",".join(KINDS).encode() + b"\n"
PAIR = ["observer", "target"]
RADIOS = "radios:"  # before a recording in --topology, whose series are then the radios of servers
NO_OPTIONS = Namespace(**dict.fromkeys(
    "sent arrived latency seq observer target unit time_unit lost lost_status interval loss loss_unit "
    "date_order".split()))
ROWS = 200_000  # of a piece
BYTES = 50 * ROWS


def read_recording(path: Path | str, servers: Servers | None = None) -> pd.DataFrame:
    """The rows of a table or a log of ping, each pair's in the order of sending. Observer and target are 0
    where the file has none. `servers` gives names the same numbers in several files."""
    try:
        table = _ordered(pd.concat(pieces_of(path, servers), ignore_index=True))
        pairs = table.dropna().assign(delay_s=lambda rows: rows.arrived_s - rows.sent_s).groupby(PAIR)
        least, most = pairs.min(), pairs.max()
        spans = most - least
        check_spans(map(Arrivals, pairs.size(), spans.sent_s, spans.arrived_s, least.delay_s, most.delay_s))
    except Refusal as refusal:
        if " --" not in str(refusal):
            raise
        raise Refusal(f"{refusal}; convert the file with import-recording, which has such options",
                      refusal.line) from None
    return table


def pieces_of(path: Path | str, servers: Servers | None = None) -> Iterator[pd.DataFrame]:
    """The same piece by piece, for recordings that do not fit into the memory."""
    known = servers or Servers(None)
    if Path(path).is_file():
        with unpacking(path) as file:
            if file.peek(len(HEADER)).startswith(HEADER) and _is_plain(text := _whole_rows(file)):
                yield from _mostly_plain(itertools.chain([text], iter(lambda: _whole_rows(file), b"")), known)
                return
    content = read_log_or_lines(str(path), is_ping)
    yield from _batches(_of_pings(content, known) if isinstance(content, Log) else
                        heartbeats(content, NO_OPTIONS, known))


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


def _whole_rows(file: io.BufferedReader) -> bytes:
    text = file.read(BYTES) + file.readline(BYTES)
    return text + file.read(100) + file.readline(BYTES)  # so that a last row that is cut off is not alone


def _is_plain(text: bytes) -> bool:
    """Whether it has only numbers below its header, as the programs write them."""
    return not text.replace(HEADER, b"").translate(None, b"0123456789.,-\n")


def _mostly_plain(texts: Iterable[bytes], servers: Servers) -> Iterator[pd.DataFrame]:
    """Rows to which no rule applies are read a hundred times as fast."""
    lines = 0
    for text in texts:
        rows = text.replace(HEADER, b"")
        table = _plain(rows)
        try:
            if table is None:
                converted = io.StringIO(decoded(HEADER + rows), newline=None)
                yield from _batches(heartbeats(converted, NO_OPTIONS, servers))
            else:
                servers.number("observer", "1")  # from now on it expects numbers
                yield table
        except Refusal as refusal:
            refusal.line = refusal.line and refusal.line + max(lines - 1, 0)
            raise
        lines += text.count(b"\n")


def _plain(rows: bytes) -> pd.DataFrame | None:
    if not rows.endswith(b"\n") or rows.count(b",") != 4 * rows.count(b"\n"):
        return None
    try:
        table = _parsed(io.BytesIO(HEADER + rows))
    except (ValueError, OverflowError):
        return None
    is_odd = table.arrived_s.isin([0, -1]) | (table[PAIR].to_numpy() < 1).any(axis=1)
    return None if (is_odd | ~(table.sent_s.abs() < 3e9)).any() or _goes_back(table) else table


def _parsed(text: io.IOBase) -> pd.DataFrame:
    table = pd.read_csv(text, dtype=KINDS, index_col=False, keep_default_na=False,
                        na_values={"arrived_s": ""})
    return table.reindex(columns=list(KINDS), fill_value=0)


def _batches(lines: Iterator[str]) -> Iterator[pd.DataFrame]:
    header = next(lines)
    while rows := list(itertools.islice(lines, ROWS)):
        yield _ordered(_parsed(io.StringIO("\n".join([header, *rows]))))


def _goes_back(table: pd.DataFrame) -> bool:
    return bool((table.groupby(PAIR).sent_s.diff() < 0).any())


def _ordered(table: pd.DataFrame) -> pd.DataFrame:
    return table.sort_values("sent_s", kind="stable", ignore_index=True) if _goes_back(table) else table


def _of_pings(log: Log, servers: Servers) -> Iterator[str]:
    if servers.names:
        raise Refusal("a log of ping beside recordings with names, expected recordings of one form")
    pings, text = PingRecording(NO_OPTIONS), io.StringIO()
    pings.add(log)
    pings.write(text)
    return iter(text.getvalue().splitlines())
