"""Measured latencies of pairs of places, and the matrix that they become."""

import math
from dataclasses import dataclass
from decimal import Decimal
from typing import TextIO

from .graph import Graph, Link, Place
from .names import unique_names
from ..messages import Refusal, note
from .trace import Sample, Trace
from .values import plain


Pair = tuple[str, str]


@dataclass
class Latencies:
    kind: str  # rtt or one-way
    places: list[str]
    of: dict[Pair, Decimal]  # ms
    losses: dict[Pair, Decimal]  # shares, where there are any
    keeps_numbers: bool = False

    def write(self, out: TextIO) -> None:
        """Prints a matrix, or a trace if packets were lost, or an edge list if pairs are missing."""
        cut = {pair for pair, loss in self.losses.items() if loss == 1 and pair not in self.of}
        known = self.of.keys() | cut
        measured = {place for pair in known for place in pair}
        places = [place for place in self.places if place in measured]
        if len(places) < 2 or not self.of:
            raise Refusal("latencies of fewer than two places, expected at least two")
        if len(places) < len(self.places):
            silent = ", ".join(place for place in self.places if place not in measured)
            note(f"left out places without a latency to any other: {silent}")
        pairs = math.comb(len(places), 2)
        if missing := pairs - len({frozenset(pair) for pair in known if pair[0] != pair[1]}):
            example = next((one, other) for number, other in enumerate(places) for one in places[:number]
                           if not {(one, other), (other, one)} & known)
            note(f"{missing} of {pairs} pairs have no latency, such as {' and '.join(example)}: "
                 "the others became links, and packets take the path with the least delay")
            self._as_links(places).write(out)
        elif self.losses:
            self._as_trace().write(out)
        else:
            self._write_matrix(places, out)

    def _write_matrix(self, places: list[str], out: TextIO) -> None:
        names = unique_names(places, self.keeps_numbers)
        print("ms", self.kind, *names, sep=",", file=out)
        for name, start in zip(names, places):
            cells = (self.of.get((start, end)) for end in places)
            print(name, *("" if cell is None else plain(cell) for cell in cells), sep=",", file=out)

    def _as_trace(self) -> Trace:
        samples = {pair: [Sample(Decimal(0), latency, self.losses.get(pair, Decimal(0)))]
                   for pair, latency in self.of.items() if pair[0] != pair[1]}
        samples |= {pair: [Sample(Decimal(0), None, loss)] for pair, loss in self.losses.items()
                    if loss == 1 and pair not in self.of}
        return Trace(self.kind, samples, self.keeps_numbers)

    def _as_links(self, places: list[str]) -> Graph:
        links = [link_between(pair, self.kind, latency, self.losses.get(pair, Decimal(0)))
                 for pair, latency in self.of.items()]
        return Graph({place: Place(place) for place in places}, links, self.keeps_numbers)


def link_between(pair: Pair, kind: str, latency: Decimal | None, loss: Decimal,
                 rate: int | None = None) -> Link:
    """Returns a link with the delay and the loss of one way."""
    if kind == "rtt":
        latency = None if latency is None else latency / 2
        loss = round(1 - (1 - loss).sqrt(), 6)
    return Link(*pair, latency, rate, loss)
