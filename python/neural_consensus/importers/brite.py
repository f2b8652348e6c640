"""Topologies that the generator BRITE writes: a section for nodes and one for edges."""

import re
from argparse import Namespace

from .graph import Graph, Link, Place
from ..messages import Refusal, at_line
from .values import Numbers, latency, rate


def is_brite(text: str) -> bool:
    return re.match(r"\s*Topology:\s*\(\s*\d+\s+Nodes,\s*\d+\s+Edges\s*\)", text) is not None


def read_brite(text: str, options: Namespace) -> Graph:
    del options
    places: dict[str, Place] = {}
    links = []
    section = ""
    for number, line in enumerate(text.split("\n"), 1):
        fields = line.split()
        if fields and fields[0] in ("Topology:", "Model", "Nodes:", "Edges:"):
            section = fields[0]
        elif fields and section == "Nodes:":
            places[fields[0]] = Place(fields[0])
        elif fields and section == "Edges:":
            if len(fields) < 6 or not set(fields[1:3]) <= places.keys():
                raise Refusal(f"{line.strip()!r}, expected an edge between two of the nodes", number)
            with at_line(number):
                links.append(_link(*fields[1:3], *fields[4:6]))
    return Graph(places, links)


def _link(start: str, end: str, delay: str, bandwidth: str) -> Link:
    """Delays are in ms and rates in Mbit/s, as ns-3 reads them. -1 stands for none."""
    return Link(start, end,
                None if delay.startswith("-") else latency(delay, "ms", Numbers()),
                None if bandwidth.startswith("-") else rate(bandwidth, "Mbps"))
