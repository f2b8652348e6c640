# SPDX-License-Identifier: MIT
"""Recordings of heartbeats as tables. model/codec/recording.h says what their rows mean, and
importers/heartbeats.py converts the forms that it does not read."""

import io
import itertools
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.heartbeats import heartbeats
from neural_consensus.importers.ping import Log, is_ping
from neural_consensus.importers.ping_heartbeats import PingRecording
from neural_consensus.messages import Refusal, note
from neural_consensus.importers.servers import Servers
from neural_consensus.importers.text import decoded, read_log_or_lines, unpacking
from neural_consensus.programs import program
from neural_consensus.usage import import_recording

KINDS = {"observer": "int32", "target": "int32", "seq": "int64", "sent_s": "float64", "arrived_s": "float64"}
HEADER = ",".join(KINDS).encode() + b"\n"
PAIR = ["observer", "target"]
RADIOS = "radios:"  # before a recording in --topology, whose series are then the radios of servers
NO_OPTIONS = import_recording.parser().parse_args(["-"])
ROWS = 200_000  # of a piece
BYTES = 50 * ROWS


def read_recording(path: Path | str) -> pd.DataFrame:
    """The heartbeats of a table or a log of ping, as a replay gets them: on one clock, with a row for each
    lost one, and without the gaps between sessions. Observer and target are 0 where the file has none. The
    column `kind` keeps a replay of some of these rows from correcting their times again."""
    with tempfile.TemporaryDirectory() as folder:
        imported, result = Path(folder, "imported.csv"), Path(folder, "read.csv")
        if not Path(path).is_file() or _complaint_about(Path(path), result):
            _import(path, imported)
            if complaint := _complaint_about(imported, result):
                raise Refusal(complaint)
        table = pd.read_csv(result, dtype={**KINDS, "kind": "category"})
    return table.reindex(columns=[*KINDS, "kind"], fill_value=0)


def _complaint_about(recording: Path, result: Path) -> str:
    """Has the reader of replays write its result. Returns why it refuses the recording, if it does."""
    command = [program("replay-detectors"), "--quiet", f"--recording={recording}", f"--heartbeats={result}"]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    said = re.sub(rf"(?m)^(replay-detectors: )?{re.escape(str(recording))}(:\d+)?: ", "", done.stderr)
    if done.returncode:
        return said.strip() or f"replay-detectors ended with status {done.returncode}"
    for line in said.splitlines():
        note(line)
    return ""


def _import(path: Path | str, imported: Path) -> None:
    """As import-recording does without options."""
    try:
        with imported.open("w", encoding="utf-8") as file:
            file.writelines(f"{line}\n" for line in _imported_lines(path, Servers(None)))
    except Refusal as refusal:
        if " --" not in str(refusal):
            raise
        cause, _, remedy = str(refusal).partition(", expected ")
        advice = "convert the file with import-recording" + (f", which expects {remedy}" if remedy else "")
        raise Refusal(f"{cause}; {advice}", refusal.line) from None


def _imported_lines(path: Path | str, servers: Servers) -> Iterator[str]:
    content = read_log_or_lines(str(path), is_ping)
    if isinstance(content, Log):
        return _of_pings(content, servers)
    return heartbeats(content, NO_OPTIONS, servers)


def pieces_of(path: Path | str, servers: Servers | None = None) -> Iterator[pd.DataFrame]:
    """The rows as they are written, piece by piece. recommend-timeouts needs their dates to join the files of
    several hosts, and `servers` gives names the same numbers in all of them."""
    known = servers or Servers(None)
    if Path(path).is_file():
        with unpacking(path) as file:
            if file.peek(len(HEADER)).startswith(HEADER[:-1]) and _is_plain(text := _whole_rows(file)):
                yield from _mostly_plain(itertools.chain([text], iter(lambda: _whole_rows(file), b"")), known)
                return
    yield from _batches(_imported_lines(path, known))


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
    text += file.read(100) + file.readline(BYTES)  # so that a last row that is cut off is not alone
    return text.replace(b",kind\n", b"\n").replace(b",rtt\n", b"\n")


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
