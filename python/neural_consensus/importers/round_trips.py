# SPDX-License-Identifier: MIT
"""Recordings that have a latency in place of the time of arrival, as tables of pings do."""

import contextlib
from argparse import Namespace
from collections.abc import Iterable
from decimal import Decimal
from typing import NamedTuple

from .columns import DELAY, FROM, HOST, LOSS, TIME, chosen_unit, column_of, is_other_measure
from .packet_counts import LOST, RECEIVED, SENT, counts_packets
from .program import Refusal, note
from .table import Row
from .times import Times, refuse_days
from .values import (Numbers, is_no_latency, latency, loss_unit_in, plain, unit_in, unit_of_epoch, words_of,
                     zero_is_lost)

HEAD = 1000  # rows that tell what columns and zeros mean
LATENCY = ["median", "mean", "average", "avg", *DELAY, "roundtrip", "round", "owd"]
MOMENT = ["timestamp", "datetime", "time", "date"]
OF_HOSTS = {*FROM, *HOST, "observer", "name", "id", "addr", "region", "node"}
LEAST_ARRIVALS = 10  # of a pair, whose span tells something


def may_be_latency(name: str) -> bool:
    words = set(words_of(name))
    is_unit = len(words) == 1 and words <= {"ms", "us", "msec"}
    names_it = words & set(LATENCY) or words >= {"response", "time"}
    return is_unit or bool(names_it and not words & {*SENT, *RECEIVED, "seq", "id", "timestamp"}
                           and not is_other_measure(name))


def may_be_time(name: str) -> bool:
    return bool(set(words_of(name)) & set(TIME)) and not may_be_latency(name)


def without_counts(header: list[str], head: list[Row], has_time: bool) -> list[str]:
    """Empties the names of columns such as sent and rx_bytes, where they have no times. A count may rise as
    times do, which only another column of times makes clear."""
    columns = [_count_column(header, words) for words in (SENT, RECEIVED)]
    sent, received = ([_number(cells, column) for _, cells in head] for column in columns)
    numbers = [number for number in (sent if any(sent) else received) if number is not None]
    rises = numbers == sorted(numbers) and len(set(numbers)) > 1
    is_later = [one is not None and other is not None and other > one for one, other in zip(sent, received)]
    are_counts = (numbers and not any(map(unit_of_epoch, numbers)) and sum(is_later) <= len(head) / 2
                  and not (rises and (not has_time or any(number != int(number) for number in numbers))))
    if are_counts and not has_time and None not in columns:
        raise Refusal("counts of packets and no times, expected a time in each row, or import-network for "
                      "such a table")
    return ["" if (are_counts and has_time and counts_packets(name)) or "bytes" in words_of(name) else name
            for name in header]


def columns_of_pings(names: list[str], options: Namespace, found: dict[str, int]) -> dict[str, int]:
    """The columns of the latency, the time and the hosts, other than those that were `found`."""
    columns = dict(found)
    wanted = [("latency", [*LATENCY, "response", "ms", "us", "msec"], options.latency, may_be_latency),
              ("sent", MOMENT, None, may_be_time),
              ("observer", FROM, None, _names_host), ("target", HOST, None, _names_host)]
    for role, words, chosen, fits in wanted:
        if role not in columns and (chosen or not getattr(options, role)):
            free = [name if (chosen or fits(name)) and column not in columns.values() else ""
                    for column, name in enumerate(names)]
            if (column := column_of(free, words, chosen, f"--{role}")) is not None:
                columns[role] = column
    if "target" not in columns and not options.target and "observer" not in found:
        columns.pop("observer", None)
    return columns


class RoundTrips:
    """Reads the times of a row. --unit is that of latencies, as for import-network."""

    def __init__(self, header: list[str], columns: dict[str, int], head: list[Row], separator: str,
                 options: Namespace) -> None:
        self._header, self._columns, self._numbers = header, columns, Numbers(separator)
        time, name = header[columns["sent"]], header[columns["latency"]]
        self._of_times = Numbers(separator)  # or their point would make 12,436 ms twelve seconds
        self._times = Times(time, options.time_unit, self._of_times, False, "import-recording")
        self._first = self._last = Decimal(0)
        self._unit = chosen_unit(name, unit_in(name), options.unit)
        if not options.latency:
            note(f"each row is a heartbeat that is sent at {time!r}, and arrives {name!r} later")
        free = ["" if column in columns.values() else name for column, name in enumerate(header)]
        self._sent, self._received = (_count_column(free, words) for words in (SENT, RECEIVED))
        self._losses = [column for column, name in enumerate(free) if set(words_of(name)) & set(LOSS)]
        self._in_percent = {column for column in self._losses
                            if any((_number(cells, column) or 0) > 1 for _, cells in head)}
        self.used = {self._sent, self._received, *self._losses}
        seen: dict[tuple[str, ...], list[Decimal]] = {}
        for _, cells in head:
            with contextlib.suppress(Refusal):  # such a row is lost, or is refused in its turn
                found = latency(_cell(cells, columns["latency"]), self._unit, Numbers(separator))
                seen.setdefault(self._hosts(cells), []).append(found)
        self._rounded = {hosts for hosts, latencies in seen.items() if not zero_is_lost(latencies)}

    def sent(self, text: str) -> Decimal:
        self._last = Decimal(plain(self._times.read(text)))
        self._first = self._first or self._last
        return self._last

    def arrived(self, sent: Decimal, cells: list[str]) -> Decimal | None:
        text = cells[self._columns["latency"]]
        if is_no_latency(text) or self._are_all_lost(cells):
            return None
        found = latency(text, self._unit, self._numbers)
        if not found and self._hosts(cells) not in self._rounded:
            note("latencies of 0 count as lost")
            return None
        return Decimal(plain(sent + found / 1000))

    def judge(self) -> None:
        """After the last row."""
        if {self._of_times.mark, self._numbers.mark} == {".", ","}:
            raise Refusal("times and latencies have different decimal marks, expected one mark")
        self._times.judge()
        refuse_days([self._first, self._last])

    def _hosts(self, cells: list[str]) -> tuple[str, ...]:
        return tuple(_cell(cells, self._columns.get(role)) for role in ("observer", "target"))

    def _are_all_lost(self, cells: list[str]) -> bool:
        sent = _number(cells, self._sent) or 1
        if sent > 1:
            note("a row that sums up several pings is one heartbeat, which is lost only if all of them are")
        for column in self._losses:
            name, cell = self._header[column], _cell(cells, column)
            is_percent = cell.endswith("%") or loss_unit_in(name) == "percent"
            is_count = not is_percent and counts_packets(name, LOST)
            is_percent |= not is_count and column in self._in_percent
            all_of_them = (100,) if is_percent else (sent,) if is_count else (1, 100)
            if cell.lower() in ("true", "yes") or _number(cells, column) in all_of_them:
                note("rows with {} in {!r} count as lost", cell, name)
                return True
        return _number(cells, self._received) == 0


class Arrivals(NamedTuple):
    """Of one pair, in seconds."""

    heartbeats: int
    sent_span: float
    arrived_span: float
    least_delay: float
    greatest_delay: float

    def are_impossible(self) -> bool:
        """Clocks may differ, but they run at about the same speed. So an arrival may seem to precede its
        sending, but not by more and more. programs/replay/heartbeat-survey.cc has that rule, too."""
        drifts = self.least_delay < 0 and self.greatest_delay - self.least_delay > self.sent_span / 2
        has_other_speed = not self.sent_span / 10 <= self.arrived_span <= self.sent_span * 100
        return drifts or (has_other_speed and self.heartbeats >= LEAST_ARRIVALS)


def check_spans(pairs: Iterable[Arrivals]) -> None:
    """A single pair may have stalled, so it takes all of them to refuse a file."""
    judged = [pair for pair in pairs if pair.heartbeats > 2 and pair.sent_span > 0]
    if judged and all(pair.are_impossible() for pair in judged):
        raise Refusal(f"arrivals span {judged[0].arrived_span:g} s and their sendings "
                      f"{judged[0].sent_span:g} s, expected times of arrival in the right unit, or "
                      "--latency=COLUMN for round trips")


def _names_host(name: str) -> bool:
    return set(words_of(name)) <= OF_HOSTS


def _count_column(names: list[str], words: set[str]) -> int | None:
    return next((column for column, name in enumerate(names) if counts_packets(name, words)), None)


def _cell(cells: list[str], column: int | None) -> str:
    return cells[column] if column is not None and column < len(cells) else ""


def _number(cells: list[str], column: int | None) -> Decimal | None:
    return Numbers(";").read(_cell(cells, column).rstrip("% "))
