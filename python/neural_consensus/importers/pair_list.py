"""Lists with a row for each measurement of a pair of places, or for each link."""

from argparse import Namespace
from decimal import Decimal
from statistics import median

from .columns import (LATENCY, LOSS, RATE, TIME, chosen_columns, column_of, first_latency,
                      is_other_measure, listed, names_latency, note_traffic, unit_and_kind)
from .graph import Graph, Place
from .latencies import Latencies, Pair, link_between
from .misspellings import name_misspelt
from .names import Spellings
from .packet_counts import Count, counts_packets, read_counts, read_differences
from .program import Refusal, at_line, note
from .statuses import Statuses
from .table import Row
from .times import Times, refuse_days
from .trace import Sample, Trace
from .values import MINUS_ONE, Numbers, is_missing, latency, loss, rate, rate_unit_in, words_of, zero_is_lost

OWN_HEADERS = (["from", "to", "delay", "rate", "loss"], ["time", "from", "to", "rtt", "loss"],
               ["time", "from", "to", "delay", "loss"])
PING_SUMMARY = {"min", "avg", "max", "mdev"}


class PairList:
    def __init__(self, rows: list[Row], numbers: Numbers, options: Namespace, start: int, end: int) -> None:
        (line, self._header), *self._rows = rows
        self._numbers, self._options = numbers, options
        self._start, self._end = start, end
        self._is_own = [name.lower() for name in self._header] in OWN_HEADERS
        names, taken = self._without(self._header, start, end), chosen_columns(options)
        self._time = column_of(names, TIME, options.time, "--time", taken)
        self._times = Times("" if self._time is None else names[self._time], options.time_unit, numbers,
                            self._is_own)
        self._loss = column_of(names, LOSS, options.loss, "--loss", taken)
        self._loss_unit = options.loss_unit or ("share" if self._is_own else None)
        self._rate = column_of(self._without(names, self._loss), RATE, options.rate, "--rate", taken)
        self._rate_unit = options.rate_unit or rate_unit_in(self._header[self._rate or 0])
        names = self._without(names, self._time, self._loss, self._rate)
        others = [name for name in names if is_other_measure(name)]
        found = column_of(names, LATENCY, options.latency, "--latency", others)
        if found is None:
            raise Refusal(f"no latencies in columns {listed(self._header)}, expected --latency=COLUMN", line)
        self._latency = found
        is_plain = set(words_of(names[found])) <= set(LATENCY) and sum(map(names_latency, names)) < 2
        if not options.latency and not is_plain:
            note(f"latencies are read from {names[found]!r}; --latency of import-network names the column")
        with at_line(line):
            statuses = Statuses(self._without(names, found), options.lost_status)
        self._failed = [statuses.has_failed(cells) or bool(MINUS_ONE.fullmatch(cells[found]))
                        for _, cells in self._rows]
        statuses.note_answered()
        if PING_SUMMARY <= {name.lower() for name in names} and not options.unit:
            note("min, avg, max and mdev are those of ping: round trips in ms")
            options = Namespace(unit="ms", kind=options.kind or "rtt")
        self._counts = self._read_counts()
        if unread := [name for name in statuses.left_out() if not (self._counts and counts_packets(name))]:
            note(f"columns that are left out: {listed(unread)}; --latency, --loss, --rate and --time of "
                 "import-network name those to read")
        answered = [row for row, has_failed in zip(self._rows, self._failed) if not has_failed]
        example = first_latency(answered, slice(found, found + 1))
        self._unit, self._kind = unit_and_kind(names[found], *example, options)

    @staticmethod
    def _without(names: list[str], *columns: int | None) -> list[str]:
        return ["" if column in columns else name for column, name in enumerate(names)]

    def _read_counts(self) -> dict[int, Count]:
        names = self._without(self._header, self._start, self._end, self._time)
        if self._loss is None:
            return read_differences(names, self._rows)
        if self._loss_unit:
            return {}
        answered = [not has_failed and any(digit in "123456789" for digit in self._cell(cells, self._latency))
                    for (_, cells), has_failed in zip(self._rows, self._failed)]
        pairs = {(cells[self._start], cells[self._end]) for _, cells in self._rows}
        return read_counts(names, self._rows, self._loss, answered, are_samples=len(pairs) < len(self._rows))

    def read(self) -> Graph | Latencies | Trace:
        """Returns a trace if pairs were measured several times, and links if they have rates."""
        spellings = Spellings()
        samples: dict[Pair, list[Sample]] = {}
        rates: dict[Pair, int | None] = {}
        weights: dict[Pair, list[Decimal]] = {}
        for place, ((line, cells), has_failed) in enumerate(zip(self._rows, self._failed)):
            pair = spellings.first(cells[self._start]), spellings.first(cells[self._end])
            if self._is_own and cells == self._header:
                continue  # files of several hosts, one behind the other
            if not all(pair):
                raise Refusal("a row without two places, expected one for each pair", line)
            if self._time is not None and not self._cell(cells, self._time):
                note("rows without a time count from time 0, as in line {}", line)
            with at_line(line):
                count = self._counts.get(place)
                samples.setdefault(pair, []).append(self._sample(cells, has_failed, count))
                weights.setdefault(pair, []).append(count.sent if count else Decimal(1))
                speed = self._cell(cells, self._rate)
                rates[pair] = rate(speed, self._rate_unit) if speed else None
        self._times.judge()
        name_misspelt({pair: len(measured) for pair, measured in samples.items()}, self._time is not None)
        if self._time is not None and any(len(measured) > 1 for measured in samples.values()):
            if self._rate is not None:
                note(f"a trace has no rates, so it leaves out {self._header[self._rate]}")
            if not self._is_own:
                _lose_zeros(samples)
            refuse_days([sample.time for measured in samples.values() for sample in measured])
            return Trace(self._kind, samples, self._is_own)
        latencies, losses = _typical(samples, weights)
        places = list({place: None for pair in samples for place in pair})
        if self._rate is None:
            return Latencies(self._kind, places, latencies, losses, self._is_own)
        if any(rates.values()):
            note_traffic(self._header[self._rate], self._options)
        links = [link_between(pair, self._kind, latencies.get(pair), losses.get(pair, Decimal(0)), speed)
                 for pair, speed in rates.items()]
        return Graph({place: Place(place) for place in places}, links, self._is_own)

    def _cell(self, cells: list[str], column: int | None) -> str:
        return "" if column is None or is_missing(cells[column]) else cells[column]

    def _sample(self, cells: list[str], has_failed: bool, count: Count | None) -> Sample:
        text, lost, at = (self._cell(cells, column) for column in (self._latency, self._loss, self._time))
        found = latency(text, self._unit, self._numbers) if text and not has_failed else None
        if count:
            share = count.share()
        else:
            share = loss(lost, self._header[self._loss or 0], self._loss_unit) if lost else Decimal(0)
        if has_failed or (at and found is None):
            share = Decimal(1)  # what was sent and has no latency did not arrive
        return Sample(self._times.read(at) if at else Decimal(0), found, share)


def _lose_zeros(samples: dict[Pair, list[Sample]]) -> None:
    for pair, measured in samples.items():
        if pair[0] != pair[1] and zero_is_lost([sample.latency for sample in measured if sample.latency]):
            for sample in measured:
                if sample.latency == 0:
                    note("latencies of 0 count as lost, such as those from {} to {}", *pair)
                    sample.latency, sample.loss = None, Decimal(1)


def _typical(samples: dict[Pair, list[Sample]],
             weights: dict[Pair, list[Decimal]]) -> tuple[dict[Pair, Decimal], dict[Pair, Decimal]]:
    """Returns the median latency of each pair, and the mean losses that are not 0. The weight of a sample
    is the number of its packets."""
    latencies: dict[Pair, Decimal] = {}
    losses: dict[Pair, Decimal] = {}
    for pair, measured in samples.items():
        if len(measured) > 1:
            note("of several rows for a pair, the median counts; --time=COLUMN makes a trace of them")
        known = [sample.latency for sample in measured if sample.latency is not None]
        lost = sum((sample.loss * weight for sample, weight in zip(measured, weights[pair])), Decimal(0))
        if known:
            latencies[pair] = median(known)
        if lost:
            losses[pair] = round(lost / sum(weights[pair]), 6)
    return latencies, losses
