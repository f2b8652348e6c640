"""Places and links between them, and the edge list that they become."""

import math
from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import TextIO

from .names import unique_names
from ..messages import Refusal, note
from .values import KM_PER_MS, plain

EARTH_RADIUS_KM = 6371


@dataclass
class Place:
    label: str
    position: tuple[float, float] | None = None  # latitude and longitude in degrees


@dataclass
class Link:
    start: str
    end: str
    delay: Decimal | None = None  # ms, one way
    rate: int | None = None  # bit/s
    loss: Decimal = Decimal(0)  # share


@dataclass
class Graph:
    places: dict[str, Place]
    links: list[Link]  # each serves one direction, and the other one if that has no link
    keeps_numbers: bool = False  # names that are numbers are those of hosts
    default_delay: Decimal | None = None  # ms, for links whose file says nothing

    def write(self, out: TextIO) -> None:
        """Prints an edge list."""
        links = self._joined(self._one_each(self._with_delays(self._between_places())))
        used = list({end: None for link in links for end in (link.start, link.end)})
        labels = [self.places[place].label for place in used]
        names = dict(zip(used, unique_names(labels, self.keeps_numbers)))
        print("from,to,delay,rate,loss", file=out)
        for link in links:
            delay = f"{plain(link.delay or Decimal(0))}ms"
            loss = plain(link.loss) if link.loss else ""
            print(names[link.start], names[link.end], delay, _rate(link.rate), loss, sep=",", file=out)

    def _between_places(self) -> list[Link]:
        links = [link for link in self.links if link.start != link.end]
        if not links:
            raise Refusal("no link between two places, expected at least one")
        if len(links) < len(self.links):
            note("links from a place to itself are left out: hosts at one place are 2 us apart")
        return links

    def _with_delays(self, links: list[Link]) -> list[Link]:
        """Gives links without a delay one by the distance, or the one that the user chose."""
        known = []
        for link in links:
            delay = link.delay
            start, end = self.places[link.start].position, self.places[link.end].position
            if delay is None and start and end:
                delay = _delay_between(start, end)
                note("delays come from distances: great circles, at two thirds of the speed of light, "
                     "as in optical fibre")
            delay = self.default_delay if delay is None else delay
            if delay is None:
                raise Refusal("neither delays nor coordinates, expected --delay=TIME, such as "
                              f"--delay=5ms, for links like that from {self.places[link.start].label!r} to "
                              f"{self.places[link.end].label!r}")
            known.append(replace(link, delay=delay))
        return known

    def _one_each(self, links: list[Link]) -> list[Link]:
        """Keeps the quickest of parallel links, and a single link where both directions are alike."""
        best: dict[tuple[str, str], Link] = {}
        for link in links:
            ends = (link.start, link.end)
            if ends in best:
                note("of several links between two places, the one with the least delay stays")
            best[ends] = min(best.get(ends, link), link, key=_rank)
        kept: dict[tuple[str, str], Link] = {}
        for (start, end), link in best.items():
            if (end, start) not in kept or _rank(kept[end, start]) != _rank(link):
                kept[start, end] = link
        return list(kept.values())

    def _joined(self, links: list[Link]) -> list[Link]:
        """Keeps the largest group of places that links join."""
        import networkx  # which takes long to load

        joined = networkx.Graph((link.start, link.end) for link in links)
        largest = max(networkx.connected_components(joined), key=len)
        left_out = [place.label for key, place in self.places.items() if key not in largest]
        if left_out:
            note(f"left out {len(left_out)} of {len(self.places)} places, such as {left_out[0]!r}: "
                 "no link joins them to the others")
        return [link for link in links if link.start in largest]


def in_both_directions(links: Iterable[Link]) -> list[Link]:
    return [way for link in links for way in (link, replace(link, start=link.end, end=link.start))]


def _rank(link: Link) -> tuple[Decimal, int, Decimal]:
    return (link.delay or Decimal(0), -(link.rate or 0), link.loss)


def _delay_between(one: tuple[float, float], other: tuple[float, float]) -> Decimal:
    """Returns the delay along the great circle in ms, to the microsecond."""
    latitude, longitude, to_latitude, to_longitude = map(math.radians, one + other)
    half = (math.sin((to_latitude - latitude) / 2) ** 2
            + math.cos(latitude) * math.cos(to_latitude) * math.sin((to_longitude - longitude) / 2) ** 2)
    kilometres = 2 * EARTH_RADIUS_KM * math.asin(min(1.0, math.sqrt(half)))
    return round(Decimal(kilometres) / KM_PER_MS, 3)


def _rate(rate: int | None) -> str:
    if not rate:
        return ""
    for unit, size in (("Gbps", 10**9), ("Mbps", 10**6), ("kbps", 1000)):
        if rate % size == 0:
            return f"{rate // size}{unit}"
    return f"{rate}bps"
