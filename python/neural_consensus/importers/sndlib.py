"""Networks of SNDlib, in its native format and as XML."""

import re
from argparse import Namespace
from xml.etree import ElementTree

from .graph import Graph, Link, Place, in_both_directions
from ..messages import Refusal, at_line
from .values import position, rate

NODE = re.compile(r"(\S+)(?:\s*\(\s*(\S+)\s+(\S+)\s*\))?")
LINK = re.compile(r"(\S+)\s*\(\s*(\S+)\s+(\S+)\s*\)\s*(\S+).*")
UNITS = {"KBITPERSEC": "kbps", "MBITPERSEC": "Mbps", "GBITPERSEC": "Gbps"}


def is_native(text: str) -> bool:
    return text.lstrip().startswith("?SNDlib native format")


def read_native(text: str, options: Namespace) -> Graph:
    unit = re.search(r"^[ \t]*unit\s*=\s*(\w+)", text, re.MULTILINE)
    places: dict[str, Place] = {}
    links = []
    section = ""
    for number, line in enumerate(text.split("\n"), 1):
        line = line.split("#")[0].strip()
        if not section or line == ")":
            section = line.rstrip(" (") if line.endswith("(") else ""
        elif section == "NODES" and line:
            node = NODE.fullmatch(line)
            if not node:
                raise Refusal(f"{line!r}, expected a node such as Berlin ( 13.48 52.52 )", number)
            with at_line(number):  # the longitude comes first
                places[node[1]] = Place(node[1], position(node[3], node[2]) if node[2] else None)
        elif section == "LINKS" and line:
            link = LINK.fullmatch(line)
            if not link or not {link[2], link[3]} <= places.keys():
                raise Refusal(f"{line!r}, expected a link between two of the nodes", number)
            with at_line(number):
                links.append(_link(link[2], link[3], link[4], unit[1] if unit else None, options))
    return Graph(places, in_both_directions(links))


def is_xml(text: str) -> bool:
    return re.search(r"<networkStructure\b", text) is not None


def read_xml(text: str, options: Namespace) -> Graph:
    try:
        root = ElementTree.fromstring(re.sub(r"^\s*<\?xml.*?\?>", "", text, flags=re.DOTALL))
    except ElementTree.ParseError as error:
        raise Refusal(f"{error}, expected a network of SNDlib in XML", error.position[0]) from None
    unit = root.findtext(".//{*}unit")
    has_positions = root.find(".//{*}nodes[@coordinatesType='geographical']") is not None
    places = {}
    for node in root.iterfind(".//{*}node"):
        x, y = node.findtext(".//{*}x"), node.findtext(".//{*}y")
        name = node.get("id", "")
        places[name] = Place(name, position(y, x) if has_positions and x and y else None)
    links = []
    for link in root.iterfind(".//{*}link"):
        start, end = link.findtext("{*}source", ""), link.findtext("{*}target", "")
        if not {start, end} <= places.keys():
            raise Refusal(f"the link {link.get('id')} from {start!r} to {end!r}, expected two of the nodes")
        capacity = link.findtext("{*}preInstalledModule/{*}capacity", "0")
        links.append(_link(start, end, capacity, unit, options))
    return Graph(places, in_both_directions(links))


def _link(start: str, end: str, capacity: str, unit: str | None, options: Namespace) -> Link:
    """Capacities that can be bought are no rates, only those that are installed."""
    if not capacity.strip("0."):
        return Link(start, end)
    return Link(start, end, rate=rate(capacity, UNITS.get(unit or "", options.rate_unit)))
