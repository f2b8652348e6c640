"""Topologies of Repetita: NODES with their coordinates, and EDGES, each for one direction."""

import re
from argparse import Namespace

from .graph import Graph, Link, Place
from ..messages import Refusal, at_line
from .values import Numbers, latency, position, rate


def is_repetita(text: str) -> bool:
    return re.match(r"\s*NODES\s+\d+\s+label\s+x\s+y\s", text) is not None


def read_repetita(text: str, options: Namespace) -> Graph:
    """Edges name nodes by their place in the list. Delays are in microseconds and rates in kbit/s."""
    del options
    places: dict[str, Place] = {}
    links = []
    section = ""
    for number, line in enumerate(text.split("\n"), 1):
        fields = line.split()
        if fields and fields[0] in ("NODES", "EDGES"):
            section = fields[0]
        elif not fields or fields[0] == "label":
            continue
        elif len(fields) != (3 if section == "NODES" else 6):
            raise Refusal(f"{line.strip()!r}, expected label, x and y of a node, or label, src, dest, "
                          "weight, bw and delay of an edge", number)
        elif section == "NODES":
            with at_line(number):
                places[str(len(places))] = Place(fields[0], position(fields[2], fields[1]))
        else:
            _, start, end, _, bandwidth, delay = fields
            if not {start, end} <= places.keys():
                raise Refusal(f"{line.strip()!r}, expected an edge between two of the nodes", number)
            with at_line(number):
                links.append(Link(start, end, latency(delay, "us", Numbers()), rate(bandwidth, "kbps")))
    return Graph(places, links)
