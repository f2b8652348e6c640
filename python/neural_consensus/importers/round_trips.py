# SPDX-License-Identifier: MIT
"""Recordings that have a latency in place of the time of arrival, as tables of pings do."""

import contextlib
from argparse import Namespace
from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import NamedTuple

from .columns import (DELAY, FROM, HOST, HOST_NAME, LOSS, OF_LATENCY, SUMMARIES, TIME, check_latency,
                      chosen_unit, column_of, is_other_measure, names_latency, unit_of_host)
from .losses import RECEIVED, SENT, Losses, cell_in, counts_packets, number_in
from ..messages import Refusal, note
from .table import Row
from .times import Times, refuse_days
from .values import (UNITS, Numbers, is_no_latency, kind_in, latency, unit_in, unit_of_epoch, words_of,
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


def by_host(header: list[str], rows: Iterator[Row], options: Namespace) -> tuple[list[str], Iterator[Row]]:
    """Makes a row for each host of a table with columns such as rtt_paris and rtt_oslo."""
    hosts = {column: name if HOST_NAME.fullmatch(name) else
             " ".join(sorted(set(words_of(name)) - {*LATENCY, *OF_LATENCY, *SUMMARIES, *UNITS}))
             for column, name in enumerate(header) if names_latency(name)}
    others = [column for column in range(len(header)) if column not in hosts]
    words = {word for column in others for word in words_of(header[column])}
    if (len(set(hosts.values())) < max(len(hosts), 2) or not all(hosts.values()) or options.latency
            or options.arrived or options.target or words & {*HOST, *RECEIVED, "arrived", "arrival"}):
        return header, rows
    units = {column: unit_of_host(header[column], options) for column in hosts}
    kind = "delay" if all(kind_in(header[column]) == "one-way" for column in hosts) else "rtt"

    def pings() -> Iterator[Row]:
        for line, cells in rows:
            cells += [""] * (len(header) - len(cells))
            for column, unit in units.items() if cells != header else ():
                cell = cells[column] + unit * cells[column][-1:].isdigit()
                yield line, [*(cells[other] for other in others), header[column], cell, *cells[len(header):]]

    return [*(header[column] for column in others), "target", kind], pings()


def without_counts(header: list[str], head: list[Row], has_time: bool) -> list[str]:
    """Empties the names of columns such as sent and rx_bytes, where they have no times. A count may rise as
    times do, which only another column of times makes clear."""
    columns = [next((column for column, name in enumerate(header) if counts_packets(name, words)), None)
               for words in (SENT, RECEIVED)]
    sent, received = ([number_in(cell_in(cells, column)) for _, cells in head] for column in columns)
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
        self._columns, self._numbers = columns, Numbers(separator)
        time, name = header[columns["sent"]], header[columns["latency"]]
        self._of_times = Numbers(separator)  # or their point would make 12,436 ms twelve seconds
        self._times = Times(time, options, self._of_times,
                            (cell_in(cells, columns["sent"]) for _, cells in head))
        self._first = self._last = Decimal(0)
        self._unit = chosen_unit(name, unit_in(name), options.unit)
        if not options.latency:
            check_latency(name)
        free = ["" if column in columns.values() else name for column, name in enumerate(header)]
        decibels = [name for name in free if "db" in words_of(name.lower())]
        self._losses = Losses(free, head, column_of(free, LOSS, options.loss, "--loss", decibels),
                              options.loss_unit, all_or_nothing=True)
        self.used = self._losses.used
        seen: dict[tuple[str, ...], list[Decimal]] = {}
        for _, cells in head:
            with contextlib.suppress(Refusal):  # such a row is lost, or is refused in its turn
                found = latency(cell_in(cells, columns["latency"]), self._unit, Numbers(separator))
                seen.setdefault(self._hosts(cells), []).append(found)
        self._rounded = {hosts for hosts, latencies in seen.items() if not zero_is_lost(latencies)}

    def sent(self, text: str) -> Decimal:
        self._last = self._times.read(text)
        self._first = self._first or self._last
        return self._last

    def arrived(self, sent: Decimal, cells: list[str], has_failed: bool) -> Decimal | None:
        """A row that sums up several pings is lost only if all of them are."""
        text = cells[self._columns["latency"]]
        is_lost = has_failed or is_no_latency(text)
        if not is_lost and text.startswith("-"):
            raise Refusal(f"latency {text!r}, expected none below 0, or --lost={text} if it marks a loss")
        found = None if is_lost else latency(text, self._unit, self._numbers)
        if (self.used and self._losses.of(cells, found, self._hosts(cells))[0] == 1) or found is None:
            return None
        if not found and self._hosts(cells) not in self._rounded:
            note("latencies of 0 count as lost")
            return None
        return sent + found / 1000

    def judge(self, rows: int) -> None:
        """After the last row. The longest path has so many."""
        if {self._of_times.mark, self._numbers.mark} == {".", ","}:
            raise Refusal("times and latencies have different decimal marks, expected one mark")
        self._losses.judge()
        self._times.judge(rows)
        refuse_days([self._first, self._last])

    def _hosts(self, cells: list[str]) -> tuple[str, str]:
        return cell_in(cells, self._columns.get("observer")), cell_in(cells, self._columns.get("target"))


class Arrivals(NamedTuple):
    """Of one pair, in seconds."""

    heartbeats: int
    sent_span: float
    arrived_span: float
    least_delay: float
    greatest_delay: float

    def are_impossible(self) -> bool:
        """Clocks may differ, but they run at about the same speed. So an arrival may seem to precede its
        sending, but not by more and more. model/codec/recording.cc has that rule, too."""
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
