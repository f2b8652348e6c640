"""Makes a network for consensus-scenario --topology=FILE of one in another form."""

import re
from argparse import Namespace
from collections.abc import Callable
from typing import Protocol, TextIO

from neural_consensus.importers import (adjacency, atlas, brite, mtr, ndnsim, nested_json, network_graphs,
                                        p2psim, ping, prometheus, repetita, sndlib, topology_read,
                                        web_tables)
from neural_consensus.importers.columns import known_names
from neural_consensus.importers.graph import Graph
from neural_consensus.importers.latency_tables import read_latencies
from neural_consensus.importers.output import converted
from neural_consensus.messages import Refusal, prepare_output, refusing
from neural_consensus.importers.records import rows_of_list
from neural_consensus.importers.table import read_rows
from neural_consensus.importers.text import read_log_or_text
from neural_consensus.importers.unread_forms import refuse_unread
from neural_consensus.importers.values import Numbers, latency
from neural_consensus.usage.import_network import parser


class Network(Protocol):
    def write(self, out: TextIO) -> None: ...


def read_table(text: str, options: Namespace) -> Network:
    if re.match(r"\s*\[\s*\{", text):
        return read_latencies(list(rows_of_list(text)), ",", options)
    if text.lstrip().startswith(("<", "[")):
        raise Refusal("no known form of a network, expected one of those that --help lists")
    separator, rows = read_rows(text.splitlines(keepends=True), known_names(options))
    return read_latencies(list(rows), separator, options)


def read_markdown(text: str, options: Namespace) -> Network:
    return read_latencies(web_tables.read_markdown(text, options.table), "", options)


def read_html(text: str, options: Namespace) -> Network:
    return read_latencies(web_tables.read_html(text, options.table), "", options)


FORMS: list[tuple[Callable[[str], bool], Callable[[str, Namespace], Network]]] = [
    (mtr.is_mtr, mtr.read_mtr),
    (network_graphs.is_graphml, network_graphs.read_graphml),
    (sndlib.is_xml, sndlib.read_xml),
    (web_tables.is_html, read_html),
    (prometheus.is_prometheus, prometheus.read_prometheus),
    (atlas.is_atlas, atlas.read_atlas),
    (network_graphs.is_gml, network_graphs.read_gml),
    (network_graphs.is_node_link, network_graphs.read_node_link),
    (nested_json.is_nested, nested_json.read_nested),
    (sndlib.is_native, sndlib.read_native),
    (brite.is_brite, brite.read_brite),
    (repetita.is_repetita, repetita.read_repetita),
    (ndnsim.is_ndnsim, ndnsim.read_ndnsim),
    (p2psim.is_p2psim, p2psim.read_p2psim),
    (adjacency.is_adjacency, adjacency.read_adjacency),
    (topology_read.is_map, topology_read.read_map),
    (topology_read.is_inet, topology_read.read_inet),
    (topology_read.is_list, topology_read.read_list),
    (web_tables.is_markdown, read_markdown),
    (lambda text: True, read_table),
]


def read(content: ping.Log | str, options: Namespace) -> Network:
    if isinstance(content, ping.Log):
        return ping.PingTrace(content, options)
    refuse_unread(content)
    return next(reader for matches, reader in FORMS if matches(content))(content, options)


def parsed_options() -> Namespace:
    usage = parser()
    options = usage.parse_args()
    try:
        options.delay = latency(options.delay, None, Numbers()) if options.delay else None
    except Refusal:
        usage.error(f"--delay={options.delay}, expected a time such as 5ms")
    return options


def main() -> None:
    options = parsed_options()
    with refusing(options.file), converted(options.out, options.file) as out:
        content = read_log_or_text(options.file, lambda start: ping.is_ping(start) and not mtr.is_mtr(start))
        network = read(content, options)
        if isinstance(network, Graph):
            network.default_delay = options.delay
        network.write(out)


if __name__ == "__main__":
    prepare_output()
    main()
