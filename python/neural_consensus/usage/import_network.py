# SPDX-License-Identifier: MIT
"""The help and the options of import-network."""

from neural_consensus.importers.options import LATENCY_UNITS, TIME_UNITS, Parser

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
  mtr, as CSV or JSON                    import-network --source=Paris mtr.csv
  mtr, as a report                       import-network --last-hop-is-target mtr.txt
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


def parser() -> Parser:
    usage = Parser(DESCRIPTION, EXAMPLES)
    add = usage.add_argument
    add("--unit", choices=(*LATENCY_UNITS, "km"), help="unit of latencies that have none")
    add("--kind", choices=["rtt", "one-way"], help="whether latencies are round trips")
    add("--delay", metavar="TIME", help="one delay, such as 5ms, for all links without delay and coordinates")
    add("--rate-unit", metavar="UNIT", help="unit of bare rates, such as Mbps; none leaves them out")
    add("--time-unit", choices=TIME_UNITS, help="unit of times that are numbers")
    usage.add_options_of_pings()
    add("--source", metavar="NAME", help="host that sent all pings")
    add("--host-columns", action="store_true", help="each column beside the time has latencies to a host")
    add("--last-hop-is-target", action="store_true", help="each report of mtr as text has reached its target")
    add("--table", metavar="N", type=int, help="which table with numbers to read from a web page, from 1")
    add = usage.add_argument_group("columns of a list, or attributes of links in GML and GraphML, where "
                                   "their names do not tell them").add_argument
    add("--from", metavar="COLUMN", dest="start", help="place that sent")
    add("--to", metavar="COLUMN", dest="end", help="place that received")
    add("--latency", metavar="COLUMN", help="latency")
    add("--time", metavar="COLUMN", help="time of the measurement, in seconds or as a date")
    add("--loss", metavar="COLUMN", help="share of lost packets, or their count beside a column such as sent")
    add("--rate", metavar="COLUMN", help="rate of the link")
    return usage
