"""Latencies and losses of paths over time, and the trace that they become."""

import heapq
import itertools
import math
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from operator import itemgetter
from typing import TextIO

from .names import MOST_PLACES, too_many, unique_names
from ..messages import Refusal, note
from .spool import Spool
from .values import YEAR, median_of, plain

MOST_ROWS = 1_500_000  # about 64 MiB, which is what a topology file may have


@dataclass(slots=True)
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
        for samples in self.paths.values():
            _in_order(samples)
        write_trace(self.kind, self.paths, self.keeps_numbers, out)

    def measured(self) -> "Trace":
        """Without the paths that write() has added: each of their rows is the sum of two other paths."""
        paths, places = dict(self.paths), _places(self.paths)
        for (start, end), samples in reversed(self.paths.items()):
            for place in (place for place in places if place not in (start, end)):
                first, second = (paths.get(path) or paths.get(path[::-1])
                                 for path in ((start, place), (place, end)))
                if first and second and _is_sum(samples, first, second):
                    del paths[start, end]
                    break
        return Trace(self.kind, paths, self.keeps_numbers)


def write_trace(kind: str, paths: Mapping[Path, Iterable[Sample]], keeps_numbers: bool, out: TextIO) -> None:
    """Prints a trace in order of time. The samples of a path are in that order, and can be read again."""
    measured = {(start, end): samples for (start, end), samples in paths.items() if start != end}
    if not measured:
        raise Refusal("no path between two places, expected at least one")
    if len(measured) < len(paths):
        note("paths from a place to itself are left out, as a trace has none")
    places = _places(measured)
    names = dict(zip(places, unique_names(places, keeps_numbers)))
    rows, count = Spool(1), 0
    for (start, end), samples in itertools.chain(measured.items(), _gaps(measured)):
        ends = f"{names[start]},{names[end]}"
        for count, sample in enumerate(samples, count + 1):
            latency = "" if sample.latency is None else f"{plain(sample.latency)}ms"
            loss = plain(sample.loss) if sample.loss else ""
            rows.add(0, float(sample.time), f"{plain(sample.time)},{ends},{latency},{loss}\n")
        if count > MOST_ROWS and (start, end) not in measured:
            raise Refusal("too many pairs were not measured to fill them in, expected fewer places")
    print("time,from,to", "rtt" if kind == "rtt" else "delay", "loss", sep=",", file=out)
    before = math.inf
    for time, row in rows.sorted(0):
        if time - before > YEAR:
            raise Refusal(f"no row between the times {before:.15g} and {time:.15g}, expected no stray time: "
                          "correct or remove that row, or split the file there")
        before = time
        out.write(row)


def _places(paths: Iterable[Path]) -> list[str]:
    """Refuses too many, as a trace needs every pair of them."""
    places = list({place: None for path in paths for place in path})
    if len(places) > MOST_PLACES:
        raise Refusal(f"{too_many(len(places))}, expected fewer")
    return places


def _gaps(measured: dict[Path, Iterable[Sample]]) -> Iterator[tuple[Path, Iterable[Sample]]]:
    """Lets paths that were not measured lead over a third place, as a trace needs every pair."""
    paths = measured | {path[::-1]: own for path, own in measured.items() if path[::-1] not in measured}
    neighbours: dict[str, set[str]] = {}
    for start, end in paths:
        neighbours.setdefault(start, set()).add(end)
    missing = [path for path in itertools.combinations(neighbours, 2) if path not in paths]
    if not missing:
        return
    note(f"{len(missing)} of {math.comb(len(neighbours), 2)} pairs were not measured and got the sum over "
         "a third place")
    typical = {path: _typical(samples) for path, samples in paths.items()}
    for start, end in missing:
        over = sorted(neighbours[start] & neighbours[end])
        if not over:
            raise Refusal(f"nothing measured between {start} and {end}, nor from both to a third place, "
                          "expected a path between all places")
        place = min(over, key=lambda place: typical[start, place] + typical[place, end])
        yield (start, end), _one_after_the_other(paths[start, place], paths[place, end])


def _in_order(samples: list[Sample]) -> None:
    """Sorts by time, and puts a millisecond between measurements of one moment."""
    samples.sort(key=lambda sample: sample.time)
    for before, sample in zip(samples, samples[1:]):
        if sample.time <= before.time:
            sample.time = before.time + Decimal("0.001")


def _typical(samples: Iterable[Sample]) -> Decimal:
    known = Counter(sample.latency for sample in samples if sample.latency is not None)
    return median_of(known) if known else Decimal("Infinity")


def _is_sum(samples: list[Sample], first: list[Sample], second: list[Sample]) -> bool:
    begins_alike = next(_one_after_the_other(first[:1], second[:1])).latency == samples[0].latency
    return begins_alike and list(_one_after_the_other(first, second)) == samples


def _one_after_the_other(*paths: Iterable[Sample]) -> Iterator[Sample]:
    """What packets meet that take both paths. A sample counts until the next one."""
    heads = [list(itertools.islice(path, 2)) for path in paths]
    now = [head[0] for head in heads]
    begin = max(sample.time for sample in now) if all(len(head) == 1 for head in heads) else Decimal("-Inf")

    def changes(side: int) -> Iterator[tuple[Decimal, int, Sample]]:
        return ((max(sample.time, begin), side, sample) for sample in paths[side])

    merged = heapq.merge(changes(0), changes(1), key=itemgetter(0))
    for time, changed in itertools.groupby(merged, key=itemgetter(0)):
        for _, side, sample in changed:
            now[side] = sample
        one, other = now
        if one.latency is None or other.latency is None:
            yield Sample(time, None, Decimal(1))
        else:
            yield Sample(time, one.latency + other.latency, 1 - (1 - one.loss) * (1 - other.loss))
