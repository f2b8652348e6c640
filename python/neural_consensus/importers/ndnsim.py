"""Topologies of ndnSIM: a section "router" with a line for each node, and a section "link"."""

import re
from argparse import Namespace
from decimal import Decimal

from .graph import Graph, Link, Place, in_both_directions
from ..messages import Refusal, at_line, note
from .values import Numbers, latency, rate


def is_ndnsim(text: str) -> bool:
    return all(re.search(rf"^[ \t]*{section}[ \t]*$", text, re.MULTILINE) for section in ("router", "link"))


def read_ndnsim(text: str, options: Namespace) -> Graph:
    places: dict[str, Place] = {}
    links = []
    section = ""
    for number, line in enumerate(text.split("\n"), 1):
        fields = line.split("#")[0].split()
        if len(fields) == 1 and fields[0] in ("router", "link"):
            section = fields[0]
        elif fields and section == "router":
            places[fields[0]] = Place(fields[0])
        elif fields and section == "link":
            if len(fields) < 2 or not set(fields[:2]) <= places.keys():
                raise Refusal(f"{line.strip()!r}, expected a link between two of the routers", number)
            with at_line(number):
                links.append(_link(fields, options))
    return Graph(places, in_both_directions(links))


def _link(fields: list[str], options: Namespace) -> Link:
    """Reads from, to, bandwidth, metric, delay, queue and error; all but the first two may be missing."""
    start, end, bandwidth, _, delay, _, error = (fields + [""] * 7)[:7]
    lost = re.search(r"ErrorRate=([\d.]+)", error)
    if error and not (lost and "ERROR_UNIT_PACKET" in error):
        note("error models are left out, except for RateErrorModel with ERROR_UNIT_PACKET")
        lost = None
    return Link(start, end,
                delay=latency(delay, options.unit, Numbers()) if delay else None,
                rate=rate(bandwidth, options.rate_unit) if bandwidth else None,
                loss=Decimal(lost[1]) if lost else Decimal(0))
