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
from neural_consensus.importers.options import Parser
from neural_consensus.importers.output import converted
from neural_consensus.importers.program import Refusal, prepare_output, refusing
from neural_consensus.importers.records import rows_of_list
from neural_consensus.importers.table import read_rows
from neural_consensus.importers.text import read_log_or_text
from neural_consensus.importers.unread_forms import refuse_unread
from neural_consensus.importers.values import MS_PER, MS_PER_TIME, Numbers, latency

DESCRIPTION = """\
Reads a network in another form and prints it for consensus-scenario --topology=FILE: as an
edge list, a latency matrix or a trace (doc/reference/topologies.md). The content of FILE tells its
form. A file that can be read in two ways is refused, with the option that decides. Notes on stderr
say what was left out or added."""

EXAMPLES = """\
forms, with an example each for neural-consensus; all print to stdout, so add > network.csv:
  GML, GraphML: Topology Zoo, Shadow     import-network Abilene.gml
  JSON with nodes and links: networkx    import-network graph.json
  SNDlib, native or XML                  import-network --rate-unit=Mbps abilene.txt
  ndnSIM                                 import-network topo-abilene.txt
  BRITE, Repetita                        import-network topology.brite
  ns-3 topology-read: Inet, Orbis,
    Rocketfuel (maps, weights)           import-network --delay=5ms inet.txt
  adjacency matrix of 0 and 1, as in
    ns-3's example matrix-topology       import-network --delay=2ms adjacency_matrix.txt
  Rocketfuel with latencies as weights   import-network --unit=ms latencies.intra
  p2psim, such as the King data set      import-network --unit=us --kind=rtt king.txt
  list of pairs, as CSV or JSON          import-network --kind=rtt pairs.csv
  the same with unusual column names     import-network --from=a --to=b --latency=t --unit=ms \\
                                           --kind=rtt pairs.csv
  a row for each time, a column for
    each host, as Grafana exports them   import-network --source=Paris --kind=rtt grafana.csv
  matrix, as CSV or nested JSON          import-network --unit=ms --kind=rtt matrix.csv
  table of a web page, Markdown or HTML  import-network --kind=rtt page.html
  list of pings from one host, as CSV    import-network --source=Paris --kind=rtt pings.csv
  output of ping (any system) or fping   import-network --source=Paris ping.log
  output of ns-3's Ping or V4Ping        import-network --source=Paris ns3.log
  mtr, as a report, CSV or JSON          import-network --source=Paris mtr.csv
  output of irtt                         import-network --source=Paris --interval=1 irtt.log
  one path over time, as a dish has it   import-network --source=dish --to=pop --kind=rtt \\
                                           --loss-unit=share history.csv
  answer of Prometheus' API, as JSON     import-network --source=Paris query-range.json
  RIPE Atlas, ping results as JSON       import-network results.json

The delay of a link without one is that of light in fibre along the great circle between its
ends, at two thirds of the speed of light, as glass has a refractive index of 1.5. Real
cables are longer. --unit=km takes distances for latencies, at the same speed.

Exit status: 0, or 2 after an error
"""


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
    return read_latencies(web_tables.read_markdown(text), "", options)


def read_html(text: str, options: Namespace) -> Network:
    return read_latencies(web_tables.read_html(text), "", options)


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
    parser = Parser(DESCRIPTION, EXAMPLES)
    add = parser.add_argument
    add("--unit", choices=MS_PER, help="unit of latencies that have none")
    add("--kind", choices=["rtt", "one-way"], help="whether latencies are round trips")
    add("--delay", metavar="TIME", help="one delay, such as 5ms, for all links without delay and coordinates")
    add("--rate-unit", metavar="UNIT", help="unit of bare rates, such as Mbps; none leaves them out")
    add("--time-unit", choices=MS_PER_TIME, help="unit of times that are numbers")
    parser.add_options_of_pings()
    add("--source", metavar="NAME", help="host that sent all pings")
    add = parser.add_argument_group("columns of a list, or attributes of links in GML and GraphML, where "
                                    "their names do not tell them").add_argument
    add("--from", metavar="COLUMN", dest="start", help="place that sent")
    add("--to", metavar="COLUMN", dest="end", help="place that received")
    add("--latency", metavar="COLUMN", help="latency")
    add("--time", metavar="COLUMN", help="time of the measurement, in seconds or as a date")
    add("--loss", metavar="COLUMN", help="share of lost packets, or their count beside a column such as sent")
    add("--rate", metavar="COLUMN", help="rate of the link")
    options = parser.parse_args()
    try:
        options.delay = latency(options.delay, None, Numbers()) if options.delay else None
    except Refusal:
        parser.error(f"--delay={options.delay}, expected a time such as 5ms")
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
