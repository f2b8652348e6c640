"""Latencies and losses of paths over time, and the trace that they become."""

import bisect
import itertools
import math
from dataclasses import dataclass
from decimal import Decimal
from statistics import median
from typing import TextIO

from .names import MOST_PLACES, too_many, unique_names
from .program import Refusal, note
from .values import YEAR, plain

MOST_ROWS = 1_500_000  # about 64 MiB, which is what a topology file may have


@dataclass
class Sample:
    time: Decimal  # s
    latency: Decimal | None  # ms; None where all was lost
    loss: Decimal = Decimal(0)  # share


Path = tuple[str, str]


@dataclass
class Trace:
    kind: str  # rtt or one-way
    paths: dict[Path, list[Sample]]
    keeps_numbers: bool = False

    def write(self, out: TextIO) -> None:
        """Prints a trace in order of time."""
        between = {(start, end): samples for (start, end), samples in self.paths.items() if start != end}
        if not between:
            raise Refusal("no path between two places, expected at least one")
        if len(between) < len(self.paths):
            note("paths from a place to itself are left out, as a trace has none")
        self.paths = between
        for samples in self.paths.values():
            _in_order(samples)
        places = self._places()
        self._fill_gaps()
        names = dict(zip(places, unique_names(places, self.keeps_numbers)))
        rows = [(sample.time, start, end, sample) for (start, end), samples in self.paths.items()
                for sample in samples]
        rows.sort(key=lambda row: row[0])
        for (before, *_), (after, *_) in itertools.pairwise(rows):
            if after - before > YEAR:
                note("no row between the times {} and {}: is one of them wrong?", plain(before), plain(after))
        print("time,from,to", "rtt" if self.kind == "rtt" else "delay", "loss", sep=",", file=out)
        for time, start, end, sample in rows:
            latency = "" if sample.latency is None else f"{plain(sample.latency)}ms"
            loss = plain(sample.loss) if sample.loss else ""
            print(plain(time), names[start], names[end], latency, loss, sep=",", file=out)

    def measured(self) -> "Trace":
        """Without the paths that write() has added: each of their rows is the sum of two other paths."""
        paths, places = dict(self.paths), self._places()
        for (start, end), samples in reversed(self.paths.items()):
            for place in (place for place in places if place not in (start, end)):
                first, second = (paths.get(path) or paths.get(path[::-1])
                                 for path in ((start, place), (place, end)))
                if first and second and _is_sum(samples, first, second):
                    del paths[start, end]
                    break
        return Trace(self.kind, paths, self.keeps_numbers)

    def _places(self) -> list[str]:
        """Refuses too many, as a trace needs every pair of them."""
        places = list({place: None for path in self.paths for place in path})
        if len(places) > MOST_PLACES:
            raise Refusal(f"{too_many(len(places))}, expected fewer")
        return places

    def _fill_gaps(self) -> None:
        """Lets paths that were not measured lead over a third place, as a trace needs every pair."""
        typical = {path: _typical(samples) for path, samples in self.paths.items()}
        typical |= {path[::-1]: latency for path, latency in typical.items() if path[::-1] not in typical}
        neighbours: dict[str, set[str]] = {}
        for start, end in typical:
            neighbours.setdefault(start, set()).add(end)
        missing = [(start, end) for start, end in itertools.combinations(neighbours, 2)
                   if end not in neighbours[start]]
        measured = dict(self.paths)
        rows = sum(map(len, measured.values()))
        for start, end in missing:
            over = sorted(neighbours[start] & neighbours[end])
            if not over:
                raise Refusal(f"nothing measured between {start} and {end}, nor from both to a third place, "
                              "expected a path between all places")
            place = min(over, key=lambda place: typical[start, place] + typical[place, end])
            first, second = (measured.get(path) or measured[path[::-1]]
                             for path in ((start, place), (place, end)))
            self.paths[start, end] = _one_after_the_other(first, second)
            note(f"{len(missing)} of {math.comb(len(neighbours), 2)} pairs were not measured and got the sum "
                 "over a third place")
            rows += len(self.paths[start, end])
            if rows > MOST_ROWS:
                raise Refusal(f"{len(missing)} pairs were not measured, too many to fill in, "
                              "expected fewer places")


def _in_order(samples: list[Sample]) -> None:
    """Sorts by time, and puts a millisecond between measurements of one moment."""
    samples.sort(key=lambda sample: sample.time)
    for before, sample in zip(samples, samples[1:]):
        if sample.time <= before.time:
            sample.time = before.time + Decimal("0.001")


def _typical(samples: list[Sample]) -> Decimal:
    known = [sample.latency for sample in samples if sample.latency is not None]
    return median(known) if known else Decimal("Infinity")


def _is_sum(samples: list[Sample], first: list[Sample], second: list[Sample]) -> bool:
    begins_alike = _one_after_the_other(first[:1], second[:1])[0].latency == samples[0].latency
    return begins_alike and _one_after_the_other(first, second) == samples


def _one_after_the_other(first: list[Sample], second: list[Sample]) -> list[Sample]:
    """What packets meet that take both paths. A sample counts until the next one."""
    if len(first) == len(second) == 1:
        times = [max(first[0].time, second[0].time)]
    else:
        times = sorted({sample.time for sample in first + second})
    joined = []
    for time in times:
        one, other = (samples[max(0, bisect.bisect_right(samples, time, key=lambda sample: sample.time) - 1)]
                      for samples in (first, second))
        lost = one.latency is None or other.latency is None
        latency = None if one.latency is None or other.latency is None else one.latency + other.latency
        joined.append(Sample(time, latency, Decimal(1) if lost else 1 - (1 - one.loss) * (1 - other.loss)))
    return joined
