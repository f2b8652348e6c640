"""Lists with a row for each measurement of a pair of places, or for each link."""

from argparse import Namespace
from collections import Counter
from decimal import Decimal
from statistics import median

from .columns import (LATENCY, LOSS, RATE, TIME, check_latency, chosen_columns, column_of, first_latency,
                      is_other_measure, listed, unit_and_kind, without_traffic)
from .graph import Graph, Place
from .latencies import Latencies, Pair, link_between
from .losses import ALL, NONE, Losses, cell_in
from .misspellings import refuse_misspelt
from .names import Spellings
from ..messages import Refusal, at_line, note
from .statuses import Statuses
from .table import Row
from .times import Times, refuse_days
from .trace import Sample, Trace
from .values import MINUS_ONE, Numbers, latency, rate, rate_unit_in, zero_is_lost

OWN_HEADERS = (["from", "to", "delay", "rate", "loss"], ["time", "from", "to", "rtt", "loss"],
               ["time", "from", "to", "delay", "loss"])
PING_SUMMARY = {"min", "avg", "max", "mdev"}


class PairList:
    def __init__(self, rows: list[Row], numbers: Numbers, options: Namespace, start: int, end: int) -> None:
        (line, self._header), *self._rows = rows
        self._numbers = numbers
        self._start, self._end = start, end
        small = [name.lower() for name in self._header]
        self._is_own = small in OWN_HEADERS
        names, taken = self._without(self._header, start, end), chosen_columns(options)
        self._time = column_of(names, TIME, options.time, "--time", taken)
        self._times = Times("" if self._time is None else names[self._time], options, numbers,
                            (cell_in(cells, self._time) for _, cells in self._rows),
                            any(small[:4] == own[:4] for own in OWN_HEADERS))
        loss = column_of(names, LOSS, options.loss, "--loss", taken)
        self._rate = column_of(without_traffic(self._without(names, loss), options), RATE, options.rate,
                               "--rate", taken)
        self._rate_unit = options.rate_unit or rate_unit_in(self._header[self._rate or 0])
        self._losses = Losses(self._without(names, self._time), self._rows, loss,
                              options.loss_unit or ("share" if self._is_own else None))
        names = self._without(names, self._time, self._rate, *self._losses.used)
        others = [name for name in names if is_other_measure(name)]
        found = column_of(names, LATENCY, options.latency, "--latency", others)
        if found is None:
            raise Refusal(f"no latencies in columns {listed(self._header)}, expected --latency=COLUMN", line)
        self._latency = found
        with at_line(line):
            if not options.latency:
                check_latency(names[found])
            self._statuses = statuses = Statuses(self._without(names, found), options.lost_status)
        self._failed = [statuses.has_failed(cells) or bool(MINUS_ONE.fullmatch(cells[found]))
                        for _, cells in self._rows]
        if PING_SUMMARY <= {name.lower() for name in names} and not options.unit:
            note("min, avg, max and mdev are those of ping: round trips in ms")
            options = Namespace(**vars(options) | {"unit": "ms", "kind": options.kind or "rtt"})
        if unread := statuses.left_out():
            note(f"columns that are left out: {listed(unread)}; --latency, --loss, --rate and --time of "
                 "import-network name those to read")
        answered = [row for row, has_failed in zip(self._rows, self._failed) if not has_failed]
        example = first_latency(answered, slice(found, found + 1))
        self._unit, self._kind = unit_and_kind(names[found], *example, options)

    @staticmethod
    def _without(names: list[str], *columns: int | None) -> list[str]:
        return ["" if column in columns else name for column, name in enumerate(names)]

    def read(self) -> Graph | Latencies | Trace:
        """Returns a trace if pairs were measured several times, and links if they have rates."""
        spellings = Spellings()
        samples: dict[Pair, list[Sample]] = {}
        rates: dict[Pair, tuple[int, str]] = {}  # with their lines
        weights: dict[Pair, list[Decimal]] = {}
        has_times = any(cell_in(cells, self._time) for _, cells in self._rows)
        for (line, cells), has_failed in zip(self._rows, self._failed):
            pair = spellings.first(cells[self._start]), spellings.first(cells[self._end])
            if self._is_own and cells == self._header:
                continue  # files of several hosts, one behind the other
            if not all(pair):
                raise Refusal("a row without two places, expected one for each pair", line)
            try:
                sample, packets = self._sample(cells, pair, has_failed, has_times)
            except Refusal as refusal:
                raise Refusal(str(refusal), line) from None
            samples.setdefault(pair, []).append(sample)
            weights.setdefault(pair, []).append(packets)
            if self._rate is not None:
                rates[pair] = line, cell_in(cells, self._rate)
        self._statuses.judge()
        self._losses.judge()
        self._times.judge(max(map(len, samples.values()), default=0))
        refuse_misspelt(Counter(place for pair, rows in samples.items() for place in pair * len(rows)))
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
        links = []
        for pair, (line, speed) in rates.items():
            with at_line(line):
                links.append(link_between(pair, self._kind, latencies.get(pair), losses.get(pair, NONE),
                                          rate(speed, self._rate_unit) if speed else None))
        return Graph({place: Place(place) for place in places}, links, self._is_own)

    def _sample(self, cells: list[str], pair: Pair, has_failed: bool,
                has_times: bool) -> tuple[Sample, Decimal]:
        """With the number of its packets."""
        text = cell_in(cells, self._latency)
        found = latency(text, self._unit, self._numbers) if text and not has_failed else None
        share, packets = self._losses.of(cells, found, pair)
        if has_failed or (has_times and found is None):
            share = ALL  # what was sent and has no latency did not arrive
        if found and share < 1:
            self._statuses.add_answered(cells)
        time = self._times.read(cells[self._time or 0]) if has_times else NONE
        return Sample(time, found, share), packets


def _lose_zeros(samples: dict[Pair, list[Sample]]) -> None:
    for pair, measured in samples.items():
        if pair[0] != pair[1] and zero_is_lost({sample.latency for sample in measured if sample.latency}):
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
