"""GML and GraphML: the Internet Topology Zoo, graphs for Shadow, and others.

networkx takes long to load, so only the functions that use it import it."""

import re
import warnings
from argparse import Namespace
from decimal import Decimal
from typing import Any
from xml.etree.ElementTree import ParseError

from .columns import LOSS, RATE, column_of, listed, without_traffic
from .graph import Graph, Link, Place, in_both_directions
from .losses import refuse_count
from ..messages import Refusal, note
from .records import parsed
from .values import Numbers, kind_in, latency, loss, position, rate, rate_unit_in, unit_in

# Names that come first; others that contain such a word count where these are missing.
DELAYS = ["latency", "delay"]
LOSSES = ["packet_loss", "packetloss", "loss"]
RATES = ["LinkSpeedRaw", "bandwidth", "rate", "capacity"]
UPLOADS = ["host_bandwidth_up", "bandwidth_up", "bandwidthup"]
LINK_ENDS = ("source", "target", "key", "id")  # in JSON, beside the attributes of a link
DOWNLOADS = ["host_bandwidth_down", "bandwidth_down", "bandwidthdown"]


def is_gml(text: str) -> bool:
    return re.search(r"^[ \t]*graph\s*\[", text, re.MULTILINE | re.IGNORECASE) is not None


def _with_small_keys(text: str) -> str:
    """Writes the keys that networkx needs in small letters, but nothing in quotes."""
    return re.sub(r'"[^"]*"|\b(?:graph|node|edge|id|source|target|directed|multigraph)(?=\s*\[|\s+[\d"-])',
                  lambda found: found[0] if found[0].startswith('"') else found[0].lower(), text,
                  flags=re.IGNORECASE)


def read_gml(text: str, options: Namespace) -> Graph:
    import networkx

    if not all(re.search(rf"\b{key}\s*\[", text) for key in ("graph", "node")):
        text = _with_small_keys(text)
    # networkx refuses parallel links unless the file announces them.
    if not re.search(r"^[ \t]*multigraph\s", text, re.MULTILINE):
        text = re.sub(r"^([ \t]*graph\s*\[)", r"\1 multigraph 1", text, count=1, flags=re.MULTILINE)
    try:
        graph = networkx.parse_gml(text.split("\n"), label="id")
    except networkx.NetworkXError as error:
        line = re.search(r" at \((\d+), \d+\)", str(error))
        raise Refusal(f"{error}, expected a graph in GML", int(line[1]) if line else None) from None
    except TypeError:  # a list instead of a value
        raise Refusal("a place or link with two ids, sources or targets, expected one of each") from None
    return _graph(graph, options)


def is_node_link(text: str) -> bool:
    return (text.lstrip().startswith("{") and re.search(r'"nodes"\s*:\s*\[', text) is not None
            and re.search(r'"(links|edges)"\s*:\s*\[', text) is not None)


def read_node_link(text: str, options: Namespace) -> Graph:
    """JSON of networkx and D3. Links name nodes by their id, or else by their place in the list."""
    import networkx

    data = parsed(text, "nodes and links in JSON")
    graph = networkx.MultiDiGraph() if data.get("directed") in (True, "1") else networkx.MultiGraph()
    try:
        for place, node in enumerate(data["nodes"]):
            graph.add_node(str(node.get("id", place)))
            graph.nodes[str(node.get("id", place))].update(node)
        for link in data.get("links") or data["edges"]:
            start, end = str(link["source"]), str(link["target"])
            if not {start, end} <= graph.nodes.keys():
                raise Refusal(f"a link from {start!r} to {end!r}, expected two of the nodes")
            values = {name: value for name, value in link.items() if name not in LINK_ENDS}
            graph.edges[start, end, graph.add_edge(start, end)].update(values)
    except (AttributeError, LookupError, TypeError):
        raise Refusal("nodes or links in another form, expected links with source and target, as networkx "
                      "and D3 have them") from None
    return _graph(graph, options)


def is_graphml(text: str) -> bool:
    return re.search(r"<graphml\b", text) is not None


def read_graphml(text: str, options: Namespace) -> Graph:
    import networkx

    # The text may still declare the encoding that the file had.
    text = re.sub(r"^\s*<\?xml.*?\?>", "", text, flags=re.DOTALL)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # keys without a type
            graph = networkx.parse_graphml(text)  # a multigraph if it has parallel edges
    except ParseError as error:
        raise Refusal(f"{error}, expected a graph in GraphML", error.position[0]) from None
    except (networkx.NetworkXError, KeyError, ValueError) as error:
        raise Refusal(f"{error}, expected a graph in GraphML") from None
    return _graph(graph, options)


def _graph(found: Any, options: Namespace) -> Graph:
    nodes = {str(node): data for node, data in found.nodes(data=True)}
    places = {node: Place(_value(data, ["label", "name"])[1] or node, _position(data))
              for node, data in nodes.items()}
    edges = list(found.edges(data=True))
    uploads, downloads = ({node: _host_rate(data, names, options) for node, data in nodes.items()}
                          for names in (UPLOADS, DOWNLOADS))
    named = {names: _attributes(names, options) for names in {tuple(data) for *_, data in edges}}
    links = [_link(str(start), str(end), data, named[tuple(data)], options) for start, end, data in edges]
    _check_choice([name for names in named for name in names], options)
    if any(re.search("[1-9]", _value(data, ["jitter"])[1]) for *_, data in edges):
        note("the jitter of links is left out; --jitter of consensus-scenario sets one")
    links = links if found.is_directed() else in_both_directions(links)
    for link in links:
        rates = [rate for rate in (link.rate, uploads[link.start], downloads[link.end]) if rate]
        link.rate = min(rates, default=None)
    return Graph(places, links)


def _value(data: dict[str, Any], names: list[str]) -> tuple[str, str]:
    """Returns the first of these attributes that a place or a link has: its name and its value."""
    named = {key.lower(): (key, str(value).strip()) for key, value in data.items()}
    return next((named[name.lower()] for name in names if name.lower() in named), ("", ""))


def _position(data: dict[str, Any]) -> tuple[float, float] | None:
    latitude, longitude = (_value(data, names)[1] for names in (["latitude", "lat"], ["longitude", "lon"]))
    return position(latitude, longitude) if latitude and longitude else None


def _check_choice(names: list[str], options: Namespace) -> None:
    for option in ("latency", "rate", "loss"):
        chosen = getattr(options, option)
        if chosen and chosen.lower() not in map(str.lower, names):
            raise Refusal(f"no link has {chosen!r}, expected --{option} to name one of "
                          f"{listed(sorted(set(names)))}")


def _attributes(names: tuple[str, ...], options: Namespace) -> list[str]:
    """Which attributes of a link are its loss, its delay and its rate; nothing for those that it lacks."""
    found: list[str] = []
    for known, words, option in ((LOSSES, LOSS, "loss"), (DELAYS, [*DELAYS, "rtt", "ping"], "latency"),
                                 (RATES, RATE, "rate")):
        chosen = getattr(options, option)
        name = _value(dict.fromkeys(names), [chosen] if chosen else known)[0]
        if not name and not chosen:
            others = [other for other in names if other not in found]
            others = without_traffic(others, options) if option == "rate" else others
            column = column_of(others, words, None, f"--{option}")
            name = "" if column is None else others[column]
        found.append(name)
    return found


def _link(start: str, end: str, data: dict[str, Any], attributes: list[str], options: Namespace) -> Link:
    """The delay of a link is that of one way, unless its name or the user says otherwise."""
    lost, delay, speed = (str(data.get(name, "")).strip() for name in attributes)
    loss_name, delay_name, rate_name = attributes
    ways = 2 if (options.kind or kind_in(delay_name)) == "rtt" else 1
    unit = "bps" if rate_name == "LinkSpeedRaw" else rate_unit_in(rate_name) or options.rate_unit
    loss_unit = options.loss_unit or ("share" if loss_name == "packet_loss" else None)  # as Shadow has it
    if not loss_unit:
        refuse_count(loss_name, lost)
    bits = rate(speed, unit) if speed else None
    return Link(start, end,
                latency(delay, unit_in(delay_name) or options.unit, Numbers()) / ways if delay else None,
                bits, loss(lost, loss_name, loss_unit) if lost else Decimal(0))


def _host_rate(data: dict[str, Any], names: list[str], options: Namespace) -> int | None:
    text = _value(data, names)[1]
    return rate(text, options.rate_unit) if text else None
