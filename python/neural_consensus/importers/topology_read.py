"""The formats of ns-3's module topology-read: Inet, Orbis and Rocketfuel (maps and weights)."""

import re
from argparse import Namespace
from itertools import islice

from .graph import Graph, Link, Place
from .names import Spellings
from ..messages import Refusal, at_line
from .values import Numbers, latency

MAP = re.compile(r"-?\d+\s+@\S+\s.*=[^\s=]+\s+r\d+\s*")
WEIGHT = re.compile(r"[^\s,;]\S*[^\s,;]?\s+\S*[^\s,;]\s+\d[\d.]*\s*")
ORBIS = re.compile(r"\d+\s+\d+\s*")


def _lines(text: str) -> list[tuple[int, str]]:
    return [(number, line) for number, line in enumerate(text.split("\n"), 1) if line.strip()]


def _first_lines(text: str) -> list[str]:
    return [found[0] for found in islice(re.finditer(r"(?m)^[^\S\n]*\S.*", text), 2)] + ["", ""]


def is_inet(text: str) -> bool:
    """The first line has the numbers of nodes and of links; a line for each follows."""
    first, second, *_ = _first_lines(text)
    return ORBIS.fullmatch(first) is not None and len(second.split()) == 3


def read_inet(text: str, options: Namespace) -> Graph:
    lines = _lines(text)
    nodes, links = map(int, lines[0][1].split())
    if len(lines) != 1 + nodes + links:
        raise Refusal(f"{len(lines) - 1} lines follow, expected {nodes} nodes and {links} links", lines[0][0])
    return _graph(lines[1 + nodes:], options)


def is_list(text: str) -> bool:
    """Orbis lists pairs of nodes; Rocketfuel's weights have a third column."""
    lines = list(filter(None, _first_lines(text)))
    is_time = re.match(r"\d{10}|\d+\.\d+\s", lines[0])  # of a table without a header
    return all(ORBIS.fullmatch(line) or WEIGHT.fullmatch(line) for line in lines) and not is_time


def read_list(text: str, options: Namespace) -> Graph:
    return _graph(_lines(text), options)


def _graph(lines: list[tuple[int, str]], options: Namespace) -> Graph:
    """Weights are delays only if the user gives their unit."""
    spellings = Spellings()
    places: dict[str, Place] = {}
    links = []
    for number, line in lines:
        fields = [spellings.first(field) for field in line.split()]
        if len(fields) not in (2, 3):
            raise Refusal(f"{line.strip()!r}, expected two nodes and at most a weight", number)
        for node in fields[:2]:
            places.setdefault(node, Place(node.replace("+", " ")))
        with at_line(number):
            delay = latency(fields[2], options.unit, Numbers()) if options.unit and len(fields) == 3 else None
        links.append(Link(fields[0], fields[1], delay / 2 if delay and options.kind == "rtt" else delay))
    return Graph(places, links)


def is_map(text: str) -> bool:
    return MAP.fullmatch(_first_lines(text)[0]) is not None


def read_map(text: str, options: Namespace) -> Graph:
    """Each line has a router, its place, and its neighbours in angle brackets. Routers whose lines do not end
    in r0 belong to other networks and are left out."""
    del options
    places: dict[str, Place] = {}
    links = []
    for number, line in _lines(text):
        if not MAP.fullmatch(line):
            raise Refusal(f"{line.strip()!r}, expected a router as in maps of Rocketfuel", number)
        node, place = line.split()[:2]
        if line.split()[-1] == "r0":
            places[node] = Place(f"{place.strip('@').replace('+', ' ')} {node}")
            links += [Link(node, neighbour) for neighbour in re.findall(r"<(\d+)>", line)]
    return Graph(places, [link for link in links if link.end in places])
