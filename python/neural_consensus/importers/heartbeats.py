"""Recordings of heartbeats or probes: a table with a row for each."""

import re
from argparse import Namespace
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from itertools import chain, islice

from .clock import Clock
from .columns import DELAY, chosen_unit, column_of, listed
from .commented_header import is_value
from .dates import Dates
from ..messages import Refusal, at_line, note
from .round_trips import (HEAD, Arrivals, RoundTrips, by_host, check_spans, columns_of_pings,
                          may_be_latency, may_be_time, without_counts)
from .servers import Servers
from .statuses import Statuses
from .table import Row, read_rows
from .times import refuse_times_in_header
from .values import is_missing, kind_in, plain, unit_in, words_of

WORDS = {
    "seq": ["seq", "sequence", "seqno", "seqnr", "seqnum"],
    "sent": ["sent", "send", "tx"],
    "arrived": ["arrived", "arrival", "received", "receive", "recv", "rx"],
    "observer": ["observer"],
    "target": ["target"],
}
OWN_NAMES = ("observer", "target", "seq", "sent_s", "arrived_s")
# The letters of a cell in the column kind, as model/codec/recording-table.cc reads them.
KINDS = {"rtt": "rtt", "roundtrip": "rtt", "twoway": "rtt", "ping": "rtt", "oneway": "one-way",
         "owd": "one-way"}
# Columns that tell whose heartbeats are whose, if the user says so.
HOSTS = {"host", "hostname", "server", "node", "peer", "instance", "url", "address", "ip", "from", "to",
         "source", "src", "sender", "destination", "dest", "dst", "receiver"}

Pair = tuple[int, ...]  # observer and target, or nothing


@dataclass(slots=True)
class _Past:
    """What the rows of one pair have told so far."""

    count: int = 0
    number: int = 0  # of the last row
    sent: Decimal | None = None  # likewise
    arrived: Decimal | None = None  # of the last row that has an arrival
    digits: int = 0  # of that arrival
    least: Decimal = Decimal("Infinity")  # of the delays
    greatest: Decimal = Decimal("-Infinity")
    repeats: int = 0  # rows that were sent at the time of the one before
    arrivals: int = 0
    first: tuple[Decimal, Decimal] | None = None  # sending and arrival of the first of them
    spans: tuple[Decimal, Decimal] = Decimal(0), Decimal(0)  # how far later ones were from these

    def add(self, sent: Decimal, arrived: Decimal, digits: int) -> None:
        self.arrived, self.digits, delay = arrived, digits, arrived - sent
        if not self.least <= delay <= self.greatest:
            self.least, self.greatest = min(self.least, delay), max(self.greatest, delay)
        self.arrivals, self.first = self.arrivals + 1, self.first or (sent, arrived)
        self.spans = (max(self.spans[0], abs(sent - self.first[0])),
                      max(self.spans[1], abs(arrived - self.first[1])))


class _Lines:
    """Tells whether the line that was read last has no end, and so may be cut off."""

    def __init__(self, lines: Iterable[str]) -> None:
        self._lines, self.open = lines, 0  # its number

    def __iter__(self) -> Iterator[str]:
        for number, line in enumerate(self._lines, 1):
            self.open = self.open if line.endswith("\n") else number
            yield line


def heartbeats(lines: Iterable[str], options: Namespace, servers: Servers | None = None,
               names_unused: bool = False) -> Iterator[str]:
    """Yields the lines of a heartbeats.csv, one for each row that it reads."""
    text = _Lines(lines)
    usual = [name for role, words in WORDS.items() for name in (*words, getattr(options, role) or "")]
    separator, rows = read_rows(text, [*usual, *HOSTS, *DELAY, "time", "timestamp", options.latency or ""])
    line, header = next(rows, (1, [""]))
    refuse_times_in_header((line, header))
    if all(is_value(name) or is_missing(name) for name in header) and not _are_numbered(header):
        raise Refusal("numbers in the first row, expected names of columns: add the missing header", line)
    with at_line(line):
        header, rows = by_host(header, rows, options)
    head = list(islice(rows, HEAD)) if options.latency or any(map(may_be_latency, header)) else []
    with at_line(line):
        columns, given = _columns(header, head, options)
        trips = RoundTrips(header, columns, head, separator, options) if "latency" in columns else None
    units = {name: chosen_unit(header[columns[name]], unit_in(header[columns[name]]), options.unit)
             for name in ("sent", "arrived") if not trips}
    clock = Clock(units, separator, Dates(options.date_order))
    known = servers or Servers(next(iter(given.values()), None))
    has_pairs = "target" in columns or "target" in given
    kind = "," + (kind_in(header[columns["latency"]]) or "rtt") if trips else ""
    stated = [column for column, name in enumerate(header) if name.lower() == "kind" and not trips][:1]
    yield ",".join(OWN_NAMES[0 if has_pairs else 2:]) + (",kind" if kind or stated else "")

    pasts: defaultdict[Pair, _Past] = defaultdict(_Past)
    has_observer = "observer" in columns or "observer" in given
    others = [column for column, name in enumerate(header)
              if not has_observer and name.lower() in HOSTS and column not in columns.values()]
    hosts: defaultdict[Pair, dict[int, str]] = defaultdict(lambda: dict.fromkeys(others, ""))
    with at_line(line):
        used = {*columns.values(), *stated, *(trips.used if trips else ())}
        unused = ["" if column in used else name for column, name in enumerate(header)]
        statuses = Statuses(unused, options.lost_status)

    last_column, of_sent, of_seq = max(columns.values()), columns["sent"], columns.get("seq")
    of_arrival = columns["latency" if trips else "arrived"]
    digits = plain if trips else _with_zeros
    unused_lost = options.lost  # until it has stood for an arrival

    def server(name: str, cells: list[str]) -> int:
        return given.get(name) or known.number(name, cells[columns[name]] if name in columns else "here")

    def read(cells: list[str], may_be_cut: bool) -> str:
        nonlocal unused_lost
        if len(cells) <= last_column or (len(cells) > len(header) and any(cells[len(header):])):
            raise Refusal(f"{len(cells)} cells, expected {len(header)} as in the header")
        pair = (server("observer", cells), server("target", cells)) if has_pairs else ()
        if others:
            _check_hosts(header, cells, hosts[pair], has_pairs)
        past, arrival = pasts[pair], cells[of_arrival]
        sent = trips.sent(cells[of_sent]) if trips else clock.read("sent", cells[of_sent])
        number = past.count if of_seq is None else _whole(cells[of_seq])
        if past.sent is not None and sent < past.sent and number >= past.number:
            raise Refusal(f"sent at {sent} after {past.sent}, expected rows in the order of sending, or seq "
                          "in that order")
        if arrival == options.lost:
            unused_lost = None
        has_failed = arrival == options.lost or is_missing(arrival) or statuses.has_failed(cells)
        if trips:
            arrived = trips.arrived(sent, cells, has_failed)
        else:
            arrived = None if has_failed else clock.read("arrived", arrival)
        is_short = may_be_cut and len(arrival) < past.digits
        # A round trip that lacks digits before its point is a tenth of the whole one.
        if is_short and arrived is not None and arrived - sent < past.least / (2 if trips else 1):
            raise Refusal("an arrival that lacks digits")
        if arrived is not None and arrived < sent and arrived in (0, -1) and (past.arrived or 0) >= 0:
            note("arrivals at 0 or -1 count as lost")
            arrived = None
        past.repeats += sent == past.sent
        past.count, past.number, past.sent = past.count + 1, number, sent
        if arrived is not None:
            past.add(sent, arrived, len(arrival))
            statuses.add_answered(cells)
        row = f"{number},{digits(sent)},{'' if arrived is None else digits(arrived)}{kind}"
        if stated:
            row += f",{_kind(cells, stated[0])}"
        return f"{pair[0]},{pair[1]},{row}" if pair else row

    for line, cells in chain(head, rows):
        if cells == header:
            continue  # of a further file behind the first
        may_be_cut = line == text.open and any(past.count for past in pasts.values())
        try:
            yield read(cells, may_be_cut)
        except Refusal as refusal:
            if not may_be_cut:
                raise Refusal(str(refusal), line) from None
            note("the last row is cut off, and left out")
    if not pasts:
        raise Refusal("no heartbeats, expected a row for each below the header")
    statuses.judge(unused_lost)
    if trips:
        trips.judge(max(past.count for past in pasts.values()))
        if any(3 * past.repeats > past.count for past in pasts.values()):
            raise Refusal("many pings have the time of the one before, expected finer times, or "
                          "--target=COLUMN if they went to several hosts")
    else:
        check_spans(Arrivals(past.arrivals, *map(float, (*past.spans, past.least, past.greatest)))
                    for past in pasts.values())
    if (names_unused or trips) and statuses.left_out():
        note(f"columns that are left out: {listed(statuses.left_out())}")
    if known.names:
        names = ", ".join(f"{number} is {name}" for name, number in known.names.items())
        note(f"servers have numbers: {names}")


def _columns(header: list[str], head: list[Row], options: Namespace) -> tuple[dict[str, int], dict[str, int]]:
    """Returns the columns that there are, and the servers whose number the user gave for all rows."""
    chosen = {name: getattr(options, name) for name in WORDS}
    given = {name: int(chosen.pop(name)) for name in ("observer", "target")
             if chosen[name] and chosen[name].isdecimal() and chosen[name] not in header}
    # A column with the project's own name is meant, also beside one such as sent_bytes.
    own = {name.removesuffix("_s"): name for name in map(str.lower, header) if name in OWN_NAMES}
    has_time = bool(options.sent) or any(map(may_be_time, header))
    names = without_counts(header, head, has_time) if head and not options.arrived else header
    taken = [*chosen.values(), options.latency]
    found = {name: column_of(header if choice else names, WORDS[name], choice or own.get(name), f"--{name}",
                             taken) for name, choice in chosen.items()}
    columns = {name: column for name, column in found.items() if column is not None}
    _check_arrived(options)
    if options.latency or not (options.arrived or {"sent", "arrived"} <= columns.keys()):
        of_pings = columns_of_pings(header, options, {name: column for name, column in columns.items()
                                                      if name != "arrived"})
        columns = of_pings if "latency" in of_pings else columns
    has_latency = "latency" in columns
    if has_time and not (has_latency or {"sent", "arrived"} & columns.keys()):
        raise Refusal(f"no round trips among {listed(header)}, expected --latency=COLUMN, names such as "
                      "rtt_paris and rtt_oslo for several hosts, or --sent=COLUMN --arrived=COLUMN")
    needed = ["sent", "latency" if has_latency else "arrived"]
    if (given or "target" in columns or "observer" in columns) and not (has_latency and "target" in columns):
        needed += [name for name in ("observer", "target") if name not in given]
    for name in needed:
        if name not in columns:
            other = {"arrived": " for times of arrival, or --latency=COLUMN for round trips",
                     "sent": ", or --latency=COLUMN for round trips" * (not has_latency)}.get(name, "")
            raise Refusal(f"no column for {name} among {listed(header)}, expected --{name}=COLUMN{other}")
    if options.time_unit and not has_latency:
        raise Refusal("times of arrival, expected --unit in place of --time-unit")
    if (options.loss or options.loss_unit) and not has_latency:
        raise Refusal("times of arrival, expected --loss and --loss-unit only for a table of round trips")
    return columns, given


def _are_numbered(header: list[str]) -> bool:
    """As pandas and spreadsheets name columns."""
    return any(header == [str(first + column) for column in range(len(header))] for first in (0, 1))


def _check_arrived(options: Namespace) -> None:
    if options.arrived and options.latency:
        raise Refusal("--arrived and --latency, expected one of them")
    words = set(words_of(options.arrived or ""))
    if words & {"rtt", "latency", "delay"} and not words & set(WORDS["arrived"]):
        raise Refusal(f"{options.arrived!r} is no time of arrival, expected --latency={options.arrived}")


def _check_hosts(header: list[str], cells: list[str], hosts: dict[int, str], has_target: bool) -> None:
    """Refuses heartbeats of several hosts, which would become those of one."""
    for column, first in hosts.items():
        name, host = header[column], cells[column] if column < len(cells) else ""
        if first and host and host != first:
            if has_target:
                raise Refusal(f"{name} {host!r} after {first!r}, expected --observer={name} if these sent "
                              f"the pings, --target={name} if they answered, or else --observer=1")
            raise Refusal(f"{name} {host!r} after {first!r}, expected --target={name} --observer=1 if these "
                          "are several servers, or --target=2 --observer=1 if they are one")
        hosts[column] = first or host


def _with_zeros(number: Decimal) -> str:
    return f"{number:f}"


def _kind(cells: list[str], column: int) -> str:
    """What a file says of its own times, such as an earlier output."""
    return KINDS.get(re.sub("[^a-z]", "", "".join(cells[column:column + 1]).lower()), "")


def _whole(text: str) -> int:
    whole, _, rest = text.partition(".")
    if not whole.isdecimal() or rest.strip("0"):
        raise Refusal(f"seq {text!r}, expected a whole number")
    return int(whole)
